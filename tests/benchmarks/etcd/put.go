// SPDX-License-Identifier: MIT

// Prints how many puts a second etcd's leader commits through the gRPC client. With "large", it puts
// 30,000 values of 7 kB instead, and prints the longest wait in milliseconds.
//
// usage: put OUTSTANDING SECONDS|large PORT PORT PORT
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/clientv3"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func leader(ports []string) *clientv3.Client {
	limit, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	for k := 0; ; k++ {
		endpoint := "127.0.0.1:" + ports[k%len(ports)]
		client := must(clientv3.New(clientv3.Config{Endpoints: []string{endpoint}}))
		if status := must(client.Status(limit, endpoint)); status.Leader == status.Header.MemberId {
			return client
		}
		client.Close()
		time.Sleep(50 * time.Millisecond)
	}
}

func fillLargeState(client *clientv3.Client, clients int) {
	var sent atomic.Int64
	value := strings.Repeat("v", 7000)
	waits := make(chan time.Duration, 30000)
	for k := 0; k < clients; k++ {
		go func() {
			for key := sent.Add(1); key <= int64(cap(waits)); key = sent.Add(1) {
				began := time.Now()
				must(client.Put(context.Background(), fmt.Sprint("key", key), value))
				waits <- time.Since(began)
			}
		}()
	}
	var longest time.Duration
	for k := 0; k < cap(waits); k++ {
		if wait := <-waits; wait > longest {
			longest = wait
		}
	}
	fmt.Println(longest.Seconds() * 1000)
}

func main() {
	outstanding := must(strconv.Atoi(os.Args[1]))
	client := leader(os.Args[3:])
	if os.Args[2] == "large" {
		fillLargeState(client, outstanding)
		return
	}
	seconds := must(strconv.Atoi(os.Args[2]))
	var sent, committed atomic.Int64
	for k := 0; k < outstanding; k++ {
		go func() {
			for {
				must(client.Put(context.Background(), fmt.Sprint("key", sent.Add(1)%1000), "0123456789abcdef"))
				committed.Add(1)
			}
		}()
	}
	time.Sleep(time.Second) // to warm up
	committed.Store(0)
	began := time.Now()
	time.Sleep(time.Duration(seconds) * time.Second)
	fmt.Println(float64(committed.Load()) / time.Since(began).Seconds())
}
