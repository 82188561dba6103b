package main

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"sync"

	"github.com/hashicorp/raft"
)

const (
	keyBytes    = 8
	recordBytes = 1000
	bufferBytes = 1 << 20
)

// machine is the key-value state machine of ../chronik-machine.ts.
type machine struct {
	lock         sync.Mutex
	values       map[string][]byte
	appliedIndex uint64
	restores     int
}

// Apply executes a write, which is a key of digits followed by its value, or a fill command, which is JSON.
func (m *machine) Apply(entry *raft.Log) any {
	m.lock.Lock()
	defer m.lock.Unlock()
	m.appliedIndex = entry.Index
	if entry.Data[0] != '{' {
		m.values[string(entry.Data[:keyBytes])] = bytes.Clone(entry.Data[keyBytes:])
		return nil
	}
	var fill struct{ First, Count uint32 }
	if err := json.Unmarshal(entry.Data, &fill); err != nil {
		panic(err)
	}
	var seed [32]byte
	binary.BigEndian.PutUint32(seed[:], fill.First)
	padding := rand.NewChaCha8(seed)
	for number := fill.First; number < fill.First+fill.Count; number++ {
		value := make([]byte, recordBytes-keyBytes)
		padding.Read(value)
		m.values[fmt.Sprintf("f%07x", number)] = value
	}
	return nil
}

func (m *machine) get(key string) []byte {
	m.lock.Lock()
	defer m.lock.Unlock()
	return m.values[key]
}

// Snapshot captures the state with a shallow copy. The library persists it in the background.
func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	m.lock.Lock()
	defer m.lock.Unlock()
	return snapshot(maps.Clone(m.values)), nil
}

func (m *machine) Restore(source io.ReadCloser) error {
	reader := bufio.NewReaderSize(source, bufferBytes)
	values := map[string][]byte{}
	var header [4 + keyBytes]byte
	for {
		if _, err := io.ReadFull(reader, header[:]); err == io.EOF {
			break
		} else if err != nil {
			return err
		}
		value := make([]byte, binary.BigEndian.Uint32(header[:]))
		if _, err := io.ReadFull(reader, value); err != nil {
			return err
		}
		values[string(header[4:])] = value
	}
	m.lock.Lock()
	defer m.lock.Unlock()
	m.values = values
	m.restores++
	return nil
}

type snapshot map[string][]byte

// Persist writes the length of the value, the key and the value of each record.
func (s snapshot) Persist(sink raft.SnapshotSink) error {
	writer := bufio.NewWriterSize(sink, bufferBytes)
	var length [4]byte
	for key, value := range s {
		binary.BigEndian.PutUint32(length[:], uint32(len(value)))
		// Flush returns the first error of these writes.
		writer.Write(length[:])
		writer.WriteString(key)
		writer.Write(value)
	}
	return writer.Flush()
}

func (snapshot) Release() {}
