package main

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"log"
	"sync"
	"sync/atomic"
	"time"
)

const (
	writeBytes = 128
	keys       = 10_000
)

type loadOptions struct {
	Clients   int
	PerSecond float64
}

type loadResult struct {
	Writes         int     `json:"writes"`
	Failures       int     `json:"failures"`
	Seconds        float64 `json:"seconds"`
	LongestPauseMs float64 `json:"longestPauseMs"`
}

// load runs the clients of ../chronik-load.ts.
type load struct {
	submit    func([]byte) error
	template  [writeBytes]byte
	start     time.Time
	sent      atomic.Int64
	isStopped atomic.Bool
	running   sync.WaitGroup

	// lock guards the fields below.
	lock         sync.Mutex
	acknowledged time.Time
	result       loadResult
}

func startLoad(options loadOptions, submit func([]byte) error) *load {
	l := &load{submit: submit, start: time.Now(), acknowledged: time.Now()}
	rand.Read(l.template[:])
	for range options.Clients {
		l.running.Go(func() {
			for !l.isStopped.Load() {
				l.write()
			}
		})
	}
	if options.PerSecond > 0 {
		l.running.Go(func() { l.runAtRate(options.PerSecond) })
	}
	return l
}

func (l *load) runAtRate(perSecond float64) {
	for started := 0.0; !l.isStopped.Load(); time.Sleep(time.Millisecond) {
		for ; started < time.Since(l.start).Seconds()*perSecond; started++ {
			l.running.Go(l.write)
		}
	}
}

func (l *load) write() {
	command := bytes.Clone(l.template[:])
	copy(command, fmt.Sprintf("%08d", l.sent.Add(1)%keys))
	err := l.submit(command)
	l.lock.Lock()
	defer l.lock.Unlock()
	if err != nil {
		if l.result.Failures++; l.result.Failures == 1 {
			log.Print(err)
		}
		return
	}
	now := time.Now()
	l.result.Writes++
	l.result.LongestPauseMs = max(l.result.LongestPauseMs, 1000*now.Sub(l.acknowledged).Seconds())
	l.acknowledged = now
}

// stop waits for the writes in flight.
func (l *load) stop() loadResult {
	l.isStopped.Store(true)
	l.running.Wait()
	l.result.Seconds = time.Since(l.start).Seconds()
	return l.result
}
