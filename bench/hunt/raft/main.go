// node NAME NAME,NAME,...: registers on seaweedfs/raft. Reads go through the log, and SIGUSR1 takes a snapshot.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/seaweedfs/raft"
)

type store struct {
	sync.Mutex
	values map[string]string
}

func (s *store) Save() ([]byte, error) {
	s.Lock()
	defer s.Unlock()
	return json.Marshal(s.values)
}

func (s *store) Recovery(saved []byte) error {
	s.Lock()
	defer s.Unlock()
	clear(s.values)
	return json.Unmarshal(saved, &s.values)
}

type command struct{ Key, Value string } // a read has no value

func (*command) CommandName() string { return "register" }

func (c *command) Apply(context raft.Context) (any, error) {
	s := context.Server().StateMachine().(*store)
	s.Lock()
	defer s.Unlock()
	if c.Value != "" {
		s.values[c.Key] = c.Value
	}
	return s.values[c.Key], nil
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func address(name string) string { return "http://" + name + ":8000" }

func main() {
	const timeout = 200 * time.Millisecond
	name, members := os.Args[1], strings.Split(os.Args[2], ",")
	raft.RegisterCommand(&command{})
	transport := raft.NewHTTPTransporter("/raft", timeout)
	node, err := raft.NewServer(name, ".", transport, &store{values: map[string]string{}}, nil, address(name))
	check(err)
	node.SetElectionTimeout(timeout)
	node.SetHeartbeatInterval(timeout / 10)
	node.AddEventListener(raft.StateChangeEventType, func(e raft.Event) { log.Print("is now ", e.Value()) })
	transport.Install(node, http.DefaultServeMux)
	if snapshots, _ := os.ReadDir("snapshot"); len(snapshots) > 0 {
		check(node.LoadSnapshot())
	}
	check(node.Start())
	if name == members[0] && node.IsLogEmpty() {
		go func() {
			for _, member := range members {
				_, err := node.Do(&raft.DefaultJoinCommand{Name: member, ConnectionString: address(member)})
				check(err)
			}
		}()
	}
	snapshots := make(chan os.Signal, 1)
	signal.Notify(snapshots, syscall.SIGUSR1)
	check(os.WriteFile("/run/node.pid", fmt.Append(nil, os.Getpid()), 0o644))
	go func() {
		for range snapshots {
			log.Print("took a snapshot: ", node.TakeSnapshot())
		}
	}()
	http.HandleFunc("/kv/{key}", func(w http.ResponseWriter, request *http.Request) {
		if node.State() != raft.Leader || node.MemberCount() < len(members) {
			http.Error(w, "not the leader", 421)
			return
		}
		value, _ := io.ReadAll(request.Body)
		if result, err := node.Do(&command{request.PathValue("key"), string(value)}); err != nil {
			http.Error(w, err.Error(), 500)
		} else if result == "" {
			http.NotFound(w, request)
		} else {
			fmt.Fprint(w, result)
		}
	})
	check(http.ListenAndServe(":8000", nil))
}
