// SPDX-License-Identifier: MIT

// A server that repeats what it reads from a Unix socket, and prints a line each second.
package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"time"
)

func tick() {
	fmt.Println("tick")
	time.AfterFunc(time.Second, tick)
}

func main() {
	listener, err := net.Listen("unix", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	tick()
	for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
		go io.Copy(conn, conn)
	}
}
