// SPDX-License-Identifier: MIT

// Prints how many puts a second etcd's leader commits through the gRPC client.
//
// usage: put OUTSTANDING SECONDS PORT PORT PORT
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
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

func main() {
	outstanding, seconds := must(strconv.Atoi(os.Args[1])), must(strconv.Atoi(os.Args[2]))
	client := leader(os.Args[3:])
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
