// SPDX-License-Identifier: MIT

// This file takes the place of runtime/time_fake.go, and tool/patches.go makes the runtime call it. The program then
// has one processor, no preemption and a virtual clock, and a seed picks the goroutine that runs next.
//
// Whatever a debug print does must not change the run. So reading the clock is free, the runtime's general random
// source has no state, and a garbage collection happens "alone": while the clock and all other goroutines stand still.

package runtime

import "unsafe"

const (
	simEpoch  = 1257894000e9 // as in Go's playground
	simNever  = 1 << 62
	simSecond = 1e9

	// The mean cost of a goroutine switch. Without a cost, a loop of requests and replies would never end. With this
	// one, a busy cluster makes about as many RPCs as in real time.
	simSwitchCost = 50e3
	simLockCost   = 1e3 // keeps apart the nodes that seed their random numbers from the clock

	// A loop that goes round this often without blocking waits for something, and takes naps from then on.
	simSpinLimit = 1 << 15
	simNap       = 1e6
)

var faketime int64 // stays 0, which keeps the playground's own logic off

var simNow int64 = simEpoch

var sim struct {
	isOn                   bool
	seed                   uint64
	order, selects, random uint64   // streams of random numbers
	maxDelay               int64    // before a Lock
	forkAt, forkSeed       int64    // from this time on, the streams come from another seed
	hasForked              bool     // and SimOnFork has not been called yet
	alone                  guintptr // while it is set, only this goroutine runs
	pilot                  guintptr // waits in SimRun
	until                  int64
	mustStop               bool
	processes              int32
	isDead, isPaused       [1 << 16]bool // by process
	ready, paused          simList
	output                 [1 << 16]byte
	outputSize             int
	flushAt                int64
}

type simList struct {
	size  int
	items [1 << 20]guintptr
}

func (list *simList) add(gp *g) {
	if list.size == len(list.items) {
		throw("too many goroutines")
	}
	list.items[list.size].set(gp)
	list.size++
}

func (list *simList) take(i int) *g {
	gp := list.items[i].ptr()
	list.size--
	list.items[i] = list.items[list.size]
	return gp
}

// simState is a field of each goroutine.
type simState struct {
	owner            uint64 // the goroutine that the rest belongs to, because the runtime reuses its records
	isSystem         bool
	isYielding       bool // it waits because we told it to, and not because its code blocks
	process          int32
	spins, spinLimit int32
	local            [2]int32
}

//go:linkname nanotime
//go:nosplit
func nanotime() int64 { return simNow }

//go:linkname time_now time.now
func time_now() (sec int64, nsec int32, mono int64) {
	return simNow / simSecond, int32(simNow % simSecond), simNow
}

//go:nosplit
func write(fd uintptr, p unsafe.Pointer, n int32) int32 { return write1(fd, p, n) }

// simMix and simNext are the generator SplitMix64.
//
//go:nosplit
func simMix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

//go:nosplit
func simNext(stream *uint64) uint64 {
	*stream += 0x9e3779b97f4a7c15
	return simMix(*stream)
}

// simNoise decides the order of maps.
//
//go:nosplit
func simNoise() uint64 { return simMix(sim.seed ^ uint64(simNow)) }

func simSelect(n uint32) uint32 { return uint32(simNext(&sim.selects) % uint64(n)) }

// SimRandom feeds math/rand and crypto/rand.
//
//go:linkname SimRandom
func SimRandom() uint64 { return simNext(&sim.random) }

var simNames uint64

// simTempName is really random, because two runs of one seed must not use the same temporary file.
//
//go:linkname simTempName
func simTempName() uint64 {
	simNames += uint64(nanotime1())
	return simNext(&simNames)
}

func simSetting(name string, otherwise int64) (value int64) {
	text := gogetenv("RAFTARIUM_" + name)
	if text == "" {
		return otherwise
	}
	for i := 0; i < len(text); i++ {
		value = value*10 + int64(text[i]-'0')
	}
	return value
}

func simSeedStreams(seed uint64) {
	sim.order, sim.selects, sim.random = simMix(seed+1), simMix(seed+2), simMix(seed+3)
}

func simStart() {
	sim.seed = simMix(uint64(simSetting("SEED", 1)) + 1)
	simSeedStreams(sim.seed)
	sim.maxDelay = simSetting("DELAY", 0) * 1000
	sim.forkAt, sim.forkSeed = simEpoch+simSetting("FORK_AT", simNever/1000)*1000, simSetting("FORK_SEED", 0)
	sim.flushAt = simEpoch + simSecond
	debug.gcshrinkstackoff = 1 // It would soon grow again.
	sim.isOn = true
}

// simPut takes a goroutine that can run, unless it is the runtime's own. Those must not disturb the order.
func simPut(gp *g) bool {
	if !sim.isOn || sim.alone.ptr() == gp {
		return false
	}
	s := &gp.sim
	if s.owner != uint64(gp.goid) {
		*s = simState{owner: uint64(gp.goid), isSystem: isSystemGoroutine(gp, false), spinLimit: simSpinLimit}
		if parent := getg().m.curg; parent != nil {
			s.process = parent.sim.process
		}
	}
	if s.isSystem || sim.pilot.ptr() == gp {
		return !s.isSystem
	}
	if !s.isYielding {
		if s.spins = 0; s.spinLimit < simSpinLimit {
			s.spinLimit *= 2
		}
	}
	sim.ready.add(gp)
	return true
}

// simGet picks the goroutine that runs next.
func simGet() *g {
	if sim.alone != 0 {
		return nil
	}
	// The handover costs no time and draws no number, so it does not matter how often the pilot stops.
	if sim.pilot != 0 && (sim.mustStop || simNow >= sim.until) {
		sim.alone, sim.pilot = sim.pilot, 0
		return sim.alone.ptr()
	}
	if simNow >= sim.flushAt && sim.isOn && sim.pilot == 0 { // shows Raftarium that the clock moves
		sim.flushAt = simNow + simSecond
		SimWrite(simEmptyLine[:])
		SimFlush()
	}
	for sim.ready.size > 0 {
		if simNow >= sim.forkAt {
			simSeedStreams(simMix(sim.seed + uint64(sim.forkSeed)))
			sim.forkAt, sim.hasForked = simNever, true
		}
		choice := simNext(&sim.order)
		gp := sim.ready.take(int(choice>>33) % sim.ready.size)
		if process := gp.sim.process; sim.isDead[process] {
			continue
		} else if sim.isPaused[process] {
			sim.paused.add(gp)
			continue
		}
		simNow += simSwitchCost/2 + int64(uint32(choice))%simSwitchCost
		return gp
	}
	return nil
}

// simIdle jumps to the next timer, which is 0 if there is none. It tells whether the scheduler should look again.
func simIdle(next int64) bool {
	if sim.alone != 0 {
		return false
	}
	if sim.pilot != 0 && (next == 0 || next > sim.until) {
		next = sim.until
	}
	if next > simNow {
		simNow = next
	}
	return next != 0 || sim.ready.size > 0
}

// SimAlone runs f outside the simulation: no time passes and nothing else runs, even if f blocks.
func SimAlone(f func()) {
	if sim.alone != 0 {
		f()
		return
	}
	sim.alone.set(getg())
	defer simRejoin()
	f()
}

func simRejoin() { sim.alone = 0 }

// simCollect turns the start of a collection into a whole collection, where that is possible.
func simCollect(trigger gcTrigger) bool {
	if trigger.kind == gcTriggerCycle {
		return false
	}
	if gp := getg(); sim.alone == 0 && gp == gp.m.curg && gp.m.locks == 0 && gp.m.preemptoff == "" {
		GC()
	}
	return true
}

func simCollectAlone() bool {
	if sim.alone != 0 {
		return false
	}
	SimAlone(GC)
	return true
}

func simGosched() bool {
	if sim.alone != 0 || isSystemGoroutine(getg(), false) {
		return false
	}
	simYield()
	return true
}

func simYield() {
	getg().sim.isYielding = true
	goyield()
	getg().sim.isYielding = false
}

func simSleep(duration int64) {
	getg().sim.isYielding = true
	timeSleep(duration)
	getg().sim.isYielding = false
}

// SimLoop is called in each round of the lab's loops. A loop that counts may well be working, so it naps later.
// Naps come ever sooner, so that a busy wait costs little real time.
func SimLoop(isCounting bool) {
	const countingFactor, minSpinLimit = 32, 8
	s := &getg().sim
	if s.spins++; s.spins <= s.spinLimit || s.spinLimit == 0 || sim.alone != 0 {
		return
	}
	if isCounting && s.spins <= s.spinLimit*countingFactor {
		return
	}
	if s.spins = 0; s.spinLimit > minSpinLimit {
		s.spinLimit /= 2
	}
	simSleep(simNap)
}

// SimWork is called in each round of a long computation that has a time limit, which could not expire otherwise.
func SimWork() {
	const roundsPerNap = 2048
	s := &getg().sim
	if s.spins++; s.spins > roundsPerNap && sim.alone == 0 {
		s.spins = 0
		simSleep(simNap)
	}
}

// The shim sets these. SimOnFork reseeds the generators that have a state of their own.
var (
	SimOnFork  func()
	SimOnDelay func(duration int64)
)

// SimPoint is called before each Lock of the lab. A site of the student's code has a number other than 0, which does
// not depend on its line. Each seed makes a quarter of the sites slow, each with its own probability.
func SimPoint(site uint32) {
	const octaves = 8 // below the longest delay
	if sim.alone != 0 {
		return
	}
	if sim.hasForked && SimOnFork != nil {
		sim.hasForked = false
		SimOnFork()
	}
	if simNow += simLockCost; site == 0 {
		return
	}
	choice, traits := simNext(&sim.order), simMix(sim.seed^uint64(site))
	if oneIn := uint64(2) << (traits >> 8 % 6); sim.maxDelay == 0 || traits%4 != 0 || choice>>8%oneIn != 0 {
		if choice%4 == 0 {
			simYield()
		}
		return
	}
	limit := sim.maxDelay >> (choice >> 16 % octaves)
	delay := limit/2 + int64(choice>>32)%(limit/2+1)
	if SimOnDelay != nil {
		SimOnDelay(delay)
	}
	simSleep(delay)
}

// SimSpend lets nanoseconds pass in which this goroutine keeps the processor.
func SimSpend(duration int64) { simNow += duration }

// SimNow returns the nanoseconds since the program began.
func SimNow() int64 { return simNow - simEpoch }

// SimLocal returns two numbers that belong to this goroutine.
func SimLocal() *[2]int32 { return &getg().sim.local }

// SimLabels identifies the profiler labels of this goroutine, which those that it starts inherit.
func SimLabels() uintptr { return uintptr(getg().labels) }

// SimSpawn moves this goroutine into a new process, to which its descendants and their timers belong too.
func SimSpawn() int {
	if sim.processes++; int(sim.processes) == len(sim.isDead) {
		throw("too many restarts")
	}
	SimAdopt(int(sim.processes))
	return SimProcess()
}

// SimAdopt moves this goroutine into a process. Process 0 is the test's own.
func SimAdopt(process int) { getg().sim.process = int32(process) }

// SimProcess returns the process of this goroutine.
func SimProcess() int { return int(getg().sim.process) }

// SimKill makes sure that no goroutine of a process is picked again.
func SimKill(process int) { sim.isDead[process] = true }

// SimPause holds or releases the goroutines of a process.
func SimPause(process int, isPaused bool) {
	sim.isPaused[process] = isPaused
	for i := sim.paused.size - 1; i >= 0; i-- {
		if !sim.isPaused[sim.paused.items[i].ptr().sim.process] {
			sim.ready.add(sim.paused.take(i))
		}
	}
}

// A SimAncestry is what the goroutine of a timer inherits from the one that set the timer.
type SimAncestry struct {
	process int
	labels  unsafe.Pointer
}

// SimBequeath returns the ancestry of this goroutine.
func SimBequeath() SimAncestry { return SimAncestry{SimProcess(), getg().labels} }

// SimInherit gives this goroutine an ancestry.
func SimInherit(ancestry SimAncestry) {
	getg().labels = ancestry.labels
	if SimAdopt(ancestry.process); sim.isDead[ancestry.process] || sim.isPaused[ancestry.process] {
		simYield()
	}
}

// SimRun must be called alone. It lets the program run until SimNow reaches the given time or SimStop is called, and
// then returns alone. A goroutine is stopped only at a switch, so the result can be a little later than asked for.
func SimRun(until int64) int64 {
	sim.pilot.set(getg())
	sim.until, sim.mustStop, sim.alone = simEpoch+until, false, 0
	goyield()
	return SimNow()
}

// SimStop ends SimRun at the next switch.
func SimStop() { sim.mustStop = true }

var simEmptyLine = [1]byte{'\n'}

// SimWrite writes to standard output, which is Raftarium's alone. The runtime holds the buffer, so that a panic does
// not lose it.
func SimWrite(data []byte) {
	for len(data) > 0 {
		size := copy(sim.output[sim.outputSize:], data)
		if data, sim.outputSize = data[size:], sim.outputSize+size; len(data) > 0 {
			SimFlush()
		}
	}
}

// SimFlush empties the buffer of SimWrite.
func SimFlush() {
	const interrupted = -4 // EINTR
	for done := 0; done < sim.outputSize; {
		size := write1(1, unsafe.Pointer(&sim.output[done]), int32(sim.outputSize-done))
		if size > 0 {
			done += int(size)
		} else if size != interrupted {
			break
		}
	}
	sim.outputSize = 0
}
