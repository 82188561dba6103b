package main

import (
	"encoding/json"
	"maps"
	"math"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
)

const timeout = 10 * time.Second

type node struct {
	raft       *raft.Raft
	snapshots  raft.SnapshotStore
	machine    machine
	load       *load
	forwarding forwarding
}

type openOptions struct {
	ID                 int
	Directory          string
	Listen             string
	Address            string
	Bootstrap          map[raft.ServerID]raft.ServerAddress
	AutomaticSnapshots bool
}

type member struct {
	ID      int
	Address raft.ServerAddress
}

// open starts the node. Settings that differ from the defaults favor throughput, and every write is still synced.
func (n *node) open(options openOptions) error {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(strconv.Itoa(options.ID))
	config.LogLevel = "INFO"
	config.NoLegacyTelemetry = true
	// Lets the writes of all clients share one sync.
	config.BatchApplyCh = true
	config.MaxAppendEntries = 512
	if !options.AutomaticSnapshots {
		config.SnapshotThreshold = math.MaxUint64
	}

	snapshots, err := raft.NewFileSnapshotStore(options.Directory, 1, os.Stderr)
	if err != nil {
		return err
	}
	store, err := raftboltdb.New(raftboltdb.Options{
		Path: filepath.Join(options.Directory, "raft.db"),
		// Otherwise every commit writes the list of free pages, which is long after a truncation.
		BoltOptions: &bbolt.Options{NoFreelistSync: true, FreelistType: bbolt.FreelistMapType},
	})
	if err != nil {
		return err
	}
	logs, err := raft.NewLogCache(4096, store)
	if err != nil {
		return err
	}
	advertised, err := net.ResolveTCPAddr("tcp", options.Address)
	if err != nil {
		return err
	}
	transport, err := raft.NewTCPTransport(options.Listen, advertised, 3, timeout, os.Stderr)
	if err != nil {
		return err
	}

	if err := n.forwarding.listen(n.write); err != nil {
		return err
	}

	n.snapshots = snapshots
	n.machine.values = map[string][]byte{}
	n.raft, err = raft.NewRaft(config, &n.machine, logs, store, snapshots, transport)
	if err != nil || options.Bootstrap == nil {
		return err
	}
	// The first log entry must be identical on all nodes.
	var servers []raft.Server
	for _, id := range slices.Sorted(maps.Keys(options.Bootstrap)) {
		servers = append(servers, raft.Server{ID: id, Address: options.Bootstrap[id]})
	}
	return n.raft.BootstrapCluster(raft.Configuration{Servers: servers}).Error()
}

func (n *node) status() map[string]any {
	n.machine.lock.Lock()
	defer n.machine.lock.Unlock()
	return map[string]any{
		"isLeader":          n.raft.State() == raft.Leader,
		"term":              n.raft.CurrentTerm(),
		"appliedIndex":      n.machine.appliedIndex,
		"records":           len(n.machine.values),
		"restores":          n.machine.restores,
		"forwardingAddress": n.forwarding.address,
	}
}

func (n *node) write(record []byte) error {
	if n.forwarding.leader != nil {
		return n.forwarding.write(record)
	}
	return n.raft.Apply(record, timeout).Error()
}

// read builds a linearizable read from the library's parts, without a log entry (thesis, section 6.4). It requires that
// the leader has committed an entry in its term. AppliedIndex counts entries that are still queued for the state
// machine, which makes no difference while nothing is written.
func (n *node) read(key string) ([]byte, error) {
	readIndex := n.raft.CommitIndex()
	if err := n.raft.VerifyLeader().Error(); err != nil {
		return nil, err
	}
	for n.raft.AppliedIndex() < readIndex {
		runtime.Gosched()
	}
	return n.machine.get(key), nil
}

func (n *node) fill(command json.RawMessage) error {
	return n.write(command)
}

func (n *node) startLoad(options loadOptions) error {
	if err := n.forwarding.connect(options.ForwardTo); err != nil {
		return err
	}
	n.load = startLoad(options, n)
	return nil
}

// snapshot takes a snapshot and returns its size in bytes.
func (n *node) snapshot() (int64, error) {
	if err := n.raft.Snapshot().Error(); err != nil {
		return 0, err
	}
	// Opening the snapshot would read the whole file to verify its checksum.
	list, err := n.snapshots.List()
	if err != nil {
		return 0, err
	}
	return list[0].Size, nil
}

func (n *node) add(m member) error {
	return n.raft.AddVoter(raft.ServerID(strconv.Itoa(m.ID)), m.Address, 0, timeout).Error()
}
