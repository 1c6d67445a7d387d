// node NAME NAME,NAME,...: a key-value store on hashicorp/raft, with its log in memory.
//
// Each command carries the proposer's hash of its applied log, and each replica asserts that it had the same hash at that
// index. At SIGUSR1, a leader hands over its leadership.
package main

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

type command struct {
	Key, Value  string // a read has no value
	Index, Hash uint64
}

type state struct {
	Values      map[string]string
	Hashes      map[uint64]uint64
	Index, Hash uint64
}

type store struct {
	sync.Mutex
	state
	restores int // since the last applied entry
}

func (s *store) Apply(entry *raft.Log) any {
	s.Lock()
	defer s.Unlock()
	var c command
	json.Unmarshal(entry.Data, &c)
	if own, known := s.Hashes[c.Index]; known && own != c.Hash {
		log.Print("faultline-mark unreachable [replicas have applied different logs]")
	}
	hash := fnv.New64a()
	fmt.Fprint(hash, s.Hash, entry.Index, entry.Data)
	s.Index, s.Hash, s.restores = entry.Index, hash.Sum64(), 0
	s.Hashes[s.Index] = s.Hash
	delete(s.Hashes, s.Index-64)
	if c.Value != "" {
		s.Values[c.Key] = c.Value
	}
	return s.Values[c.Key]
}

type snapshot []byte

func (snapshot) Release() {}
func (b snapshot) Persist(sink raft.SnapshotSink) error {
	sink.Write(b)
	return sink.Close()
}

func (s *store) Snapshot() (raft.FSMSnapshot, error) {
	s.Lock()
	defer s.Unlock()
	bytes, err := json.Marshal(s.state)
	return snapshot(bytes), err
}

func (s *store) Restore(from io.ReadCloser) error {
	s.Lock()
	defer s.Unlock()
	before := s.Index
	s.state = state{}
	err := json.NewDecoder(from).Decode(&s.state)
	if s.restores++; s.Index != before {
		s.restores = 0
	} else if s.restores == 20 {
		log.Print("faultline-mark unreachable [a replica installs the same snapshot again and again]")
	}
	return err
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	const timeout = 200 * time.Millisecond
	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel = raft.ServerID(os.Args[1]), "INFO"
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
	if os.Getenv("SNAPSHOTS") != "" {
		config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = timeout, 4, 2
	}
	address := func(name string) *net.TCPAddr { return must(net.ResolveTCPAddr("tcp", name+":7000")) }
	var members raft.Configuration
	for _, name := range strings.Split(os.Args[2], ",") {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(address(name).String())})
	}
	s := &store{state: state{Values: map[string]string{}, Hashes: map[uint64]uint64{}}}
	logs := raft.NewInmemStore()
	transport := must(raft.NewTCPTransport(":7000", address(os.Args[1]), 3, 2*timeout, os.Stderr))
	node := must(raft.NewRaft(config, s, logs, logs, raft.NewInmemSnapshotStore(), transport))
	node.BootstrapCluster(members)
	transfers := make(chan os.Signal, 1)
	signal.Notify(transfers, syscall.SIGUSR1)
	if err := os.WriteFile("/run/node.pid", fmt.Append(nil, os.Getpid()), 0o644); err != nil {
		log.Fatal(err)
	}
	go func() {
		for range transfers {
			node.LeadershipTransfer()
		}
	}()
	http.HandleFunc("/kv/{key}", func(w http.ResponseWriter, request *http.Request) {
		if node.State() != raft.Leader {
			http.Error(w, "not the leader", 421)
			return
		}
		value, _ := io.ReadAll(request.Body)
		s.Lock()
		c := command{request.PathValue("key"), string(value), s.Index, s.Hash}
		s.Unlock()
		if done := node.Apply(must(json.Marshal(c)), timeout); done.Error() != nil {
			http.Error(w, done.Error().Error(), 500)
		} else if done.Response() == "" {
			http.NotFound(w, request)
		} else {
			fmt.Fprint(w, done.Response())
		}
	})
	log.Fatal(http.ListenAndServe(":8000", nil))
}
