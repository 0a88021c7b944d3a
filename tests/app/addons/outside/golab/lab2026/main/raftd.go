// SPDX-License-Identifier: MIT

// A stand-in for the server that a lab's Makefile builds.
package main

import "fmt"

func main() {
	fmt.Println("server built from the code")
}
