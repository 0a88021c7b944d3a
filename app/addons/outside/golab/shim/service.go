// SPDX-License-Identifier: MIT

package labrpc

import (
	"reflect"
	"strconv"
)

// A tapService is the state machine of one life of a node, in an exam or with snapshots. It asks of a Raft what the
// course's tester asks. Its whole state is the last index that it has applied, and that number is its snapshot.
type tapService struct {
	number, last int
	earlier      int  // the highest index that the node's earlier lives have applied
	interval     int  // it takes a snapshot at each multiple of this index, or never if it is 0
	isLost       bool // it was restarted from a snapshot that it cannot read, so last is unknown
	channel      reflect.Value
	raft         interface{}
	made         chan struct{} // closed when raft is set
}

// The lab of 2021 lets the Raft refuse its own snapshot, and its service skips what a snapshot has covered.
type tapInstaller interface {
	CondInstallSnapshot(term, index int, data []byte) bool
}

// Until 2020, each student chose how a Raft and its service exchange snapshots, so we cannot know what a message means.
func tapHasSnapshots(raft, message reflect.Type) bool {
	if _, has := raft.MethodByName("Snapshot"); !has {
		return false
	}
	_, has := message.FieldByName("SnapshotValid")
	return has
}

// fail ends the attempt, unless the node has been killed.
func (s *tapService) fail(format string, arguments ...interface{}) {
	tapMutex.Lock()
	isAlive := tapOwners[s.channel.Pointer()] != nil
	tapMutex.Unlock()
	if isAlive {
		TapFailf("apply error: server %d "+format, append([]interface{}{s.number}, arguments...)...)
	}
}

func (s *tapService) restore(snapshot []byte) {
	last, err := strconv.Atoi(string(snapshot))
	s.last, s.isLost = last, len(snapshot) > 0 && err != nil
}

func (s *tapService) take(line tapLine, message reflect.Value) {
	if line.What == "apply-snapshot" {
		s.install(line.Index, message)
		return
	}
	interval := s.interval
	if line.Detail == "invalid" || line.Index == 0 {
		return
	}
	// Without snapshots, the course's tester remembers what a node has applied, so a new life may go on from there.
	if s.last == 0 && interval == 0 && line.Index <= s.earlier+1 {
		s.last = line.Index - 1
	}
	if line.Index != s.last+1 {
		<-s.made
		_, isOf2021 := s.raft.(tapInstaller)
		// That year's tester never reads the persister's snapshot, so a Raft may save it inside a struct of its own.
		if resumes := isOf2021 && s.isLost && interval > 0 && (line.Index-1)%interval == 0; !resumes {
			if !isOf2021 || line.Index > s.last {
				s.fail("apply out of order, expected index %d, got %d", s.last+1, line.Index)
			}
			return
		}
	}
	if s.last, s.isLost = line.Index, false; interval > 0 && s.last%interval == 0 {
		if <-s.made; tapSnapshotMethod(s.raft).IsValid() {
			TapRaft(s.raft).Snapshot(s.last, []byte(strconv.Itoa(s.last)))
		}
	}
}

func (s *tapService) install(index int, message reflect.Value) {
	data, _ := tapField(message, "Snapshot").([]byte)
	term, _ := tapField(message, "SnapshotTerm").(int)
	if index == s.last { // some Rafts repeat the saved snapshot while they are made
		return
	}
	<-s.made
	installer, asks := s.raft.(tapInstaller)
	if !asks && reflect.ValueOf(s.raft).MethodByName("CondInstallSnapshot").IsValid() {
		tapOtherSignature("CondInstallSnapshot")
	}
	isTaken := true
	if asks {
		tapInside(s.raft, func() { isTaken = installer.CondInstallSnapshot(term, index, data) })
	}
	switch {
	case !isTaken:
	case string(data) != strconv.Itoa(index):
		s.fail("got a snapshot whose bytes do not belong to index %d", index)
	case index < s.last:
		s.fail("went backward from index %d to a snapshot of index %d", s.last, index)
	default:
		s.last, s.isLost = index, false
	}
}
