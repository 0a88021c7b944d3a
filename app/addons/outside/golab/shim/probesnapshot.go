// SPDX-License-Identifier: MIT

//go:build faketime
// +build faketime

// Follows a snapshot's bytes by their checksum: to the persister, to other nodes, to applyCh and through a restart.

package labrpc

import (
	"hash/crc32"
	"reflect"
	"strconv"
	"strings"
)

func init() {
	if probesAreOn {
		tapSawSnapshot = probeSawSnapshot
	}
}

// probeSawSnapshot leaves out a stage that repeats itself, and an empty persister. It also notes what each
// write of the persister could have saved.
func probeSawSnapshot(stage string, owner interface{}, index int, data []byte) {
	line := tapLine{What: "snapshot-bytes", Index: index, Count: len(data),
		Text: stage + " " + strconv.FormatUint(uint64(crc32.ChecksumIEEE(data)), 16)}
	topic, content := "snapshot "+stage, line.Text+" "+strconv.Itoa(index)
	if stage == "persist" || stage == "restore" {
		topic, content = "snapshot on disk", line.Text[len(stage):]
	}
	tapMutex.Lock()
	node := tapOwners[owner]
	if owner == nil {
		node = tapCurrentNode()
	}
	isNews := node != nil && node.latest[topic] != content && (index > 0 || len(data) > 0 || node.latest[topic] != "")
	if isNews {
		node.latest[topic] = content
	}
	tapMutex.Unlock()
	probeUnseen(func() {
		probeResume()
		for _, w := range probeWatches {
			if stage == "persist" && w.node == node {
				w.saved = w.persistent()
			}
		}
		if isNews && (stage == "persist" || stage == "send") {
			line.Detail = probeCurrent.text(false)
		}
		if isNews {
			probeReports = append(probeReports, probeReport{node, line})
		}
	})
}

// ProbeSnapshot is called at the start of the student's Snapshot().
func ProbeSnapshot(raft interface{}, index int, data []byte) {
	if !probesAreOn {
		return
	}
	probeUnseen(func() {
		if w := probeWatchOf(raft); w != nil {
			w.given = index
		}
	})
	probeSawSnapshot("give", nil, index, data)
}

func probeSending(method string, args interface{}) {
	request := reflect.Indirect(reflect.ValueOf(args))
	if !strings.Contains(method, "Snap") || request.Kind() != reflect.Struct {
		return
	}
	index := probeNumberField(request.Type(), "index")
	for k := 0; k < request.NumField() && index >= 0; k++ {
		if data := request.Field(k); data.Kind() == reflect.Slice && data.Type().Elem().Kind() == reflect.Uint8 {
			probeSawSnapshot("send", nil, probeNumber(request.Field(index)), data.Bytes())
			return
		}
	}
}
