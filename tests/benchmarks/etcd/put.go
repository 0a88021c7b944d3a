// SPDX-License-Identifier: MIT

// Prints how many puts a second etcd's leader commits through the gRPC client. With "large", it puts
// 30,000 values of 7 kB instead, and prints the longest wait in milliseconds. With "relay", it
// is the client of one member, and carries out the commands that failover.py describes.
//
// usage: put OUTSTANDING SECONDS|large PORT PORT PORT [BYTES leader|follower]
// or:    put relay REQUEST_MS PORT
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.uber.org/zap"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func connect(port string) *clientv3.Client {
	logging := zap.NewProductionConfig()
	logging.Level.SetLevel(zap.ErrorLevel) // The client would print a warning for each failed put.
	return must(clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:" + port}, LogConfig: &logging}))
}

func member(ports []string, leads bool) *clientv3.Client {
	limit, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	for k := 0; ; k++ {
		client := connect(ports[k%len(ports)])
		if status := must(client.Status(limit, client.Endpoints()[0])); status.Leader != 0 && (status.Leader == status.Header.MemberId) == leads {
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

// The gRPC client repeats a put only if it had no connection to send it on, so the member gets it at most once.
func putOnce(client *clientv3.Client, value string, timeout time.Duration) {
	limit, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if _, err := client.Put(limit, "key", value); err != nil {
		fmt.Println("failed", value, err)
	} else {
		fmt.Println("accepted", value)
	}
}

func printStatus(client *clientv3.Client) {
	status := must(client.Status(context.Background(), client.Endpoints()[0]))
	fmt.Println("status", status.Header.MemberId, status.Leader, status.RaftIndex)
}

func relay(client *clientv3.Client, timeout time.Duration) {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		switch verb, value, _ := strings.Cut(lines.Text(), " "); verb {
		case "write":
			go putOnce(client, value, timeout)
		case "status":
			go printStatus(client)
		default:
			log.Fatal("unknown command: ", verb)
		}
	}
}

func main() {
	if os.Args[1] == "relay" {
		relay(connect(os.Args[3]), time.Duration(must(strconv.Atoi(os.Args[2])))*time.Millisecond)
		return
	}
	outstanding := must(strconv.Atoi(os.Args[1]))
	bytes, leads, warmUp := 16, true, time.Second
	if len(os.Args) > 6 {
		bytes, leads, warmUp = must(strconv.Atoi(os.Args[6])), os.Args[7] == "leader", 2*time.Second
	}
	client := member(os.Args[3:6], leads)
	if os.Args[2] == "large" {
		fillLargeState(client, outstanding)
		return
	}
	seconds := must(strconv.Atoi(os.Args[2]))
	value := strings.Repeat("v", bytes)
	var sent, committed atomic.Int64
	for k := 0; k < outstanding; k++ {
		go func() {
			for {
				if _, err := client.Put(context.Background(), fmt.Sprint("key", sent.Add(1)%1000), value); err == nil {
					committed.Add(1)
				}
			}
		}()
	}
	time.Sleep(warmUp)
	committed.Store(0)
	began := time.Now()
	time.Sleep(time.Duration(seconds) * time.Second)
	fmt.Println(float64(committed.Load()) / time.Since(began).Seconds())
}
