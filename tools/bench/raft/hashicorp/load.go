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

type keyValueStore interface {
	// write stores a record, which is a key followed by its value.
	write(record []byte) error
	// read reads linearizably.
	read(key string) ([]byte, error)
}

type loadOptions struct {
	Kind      string
	Bytes     int
	Keys      int64
	ForwardTo string
	Clients   int
	PerSecond float64
}

type loadResult struct {
	Successes      int     `json:"successes"`
	Failures       int     `json:"failures"`
	Seconds        float64 `json:"seconds"`
	LongestPauseMs float64 `json:"longestPauseMs"`
}

// load runs the clients of ../chronik-load.ts.
type load struct {
	options   loadOptions
	store     keyValueStore
	template  []byte
	start     time.Time
	sent      atomic.Int64
	isStopped atomic.Bool
	running   sync.WaitGroup

	// lock guards the fields below.
	lock         sync.Mutex
	acknowledged time.Time
	result       loadResult
}

func startLoad(options loadOptions, store keyValueStore) *load {
	l := &load{options: options, store: store, start: time.Now(), acknowledged: time.Now()}
	l.template = make([]byte, options.Bytes)
	rand.Read(l.template)
	for range options.Clients {
		l.running.Go(func() {
			for !l.isStopped.Load() {
				l.call()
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
			l.running.Go(l.call)
		}
	}
}

func (l *load) execute(key string) error {
	if l.options.Kind == "read" {
		_, err := l.store.read(key)
		return err
	}
	record := bytes.Clone(l.template)
	copy(record, key)
	return l.store.write(record)
}

func (l *load) call() {
	err := l.execute(fmt.Sprintf("%08d", l.sent.Add(1)%l.options.Keys))
	l.lock.Lock()
	defer l.lock.Unlock()
	if err != nil {
		if l.result.Failures++; l.result.Failures == 1 {
			log.Print(err)
		}
		return
	}
	now := time.Now()
	l.result.Successes++
	l.result.LongestPauseMs = max(l.result.LongestPauseMs, 1000*now.Sub(l.acknowledged).Seconds())
	l.acknowledged = now
}

// stop waits for the calls in flight.
func (l *load) stop() loadResult {
	l.isStopped.Store(true)
	l.running.Wait()
	l.result.Seconds = time.Since(l.start).Seconds()
	return l.result
}
