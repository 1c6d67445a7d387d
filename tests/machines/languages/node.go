package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"math/rand"
	"net"
	"os"
	"strings"
	"sync"
	"time"
)

type message struct {
	Src  string
	Body struct {
		Type     string
		ID       int      `json:"msg_id"`
		Me       string   `json:"node_id"`
		All      []string `json:"node_ids"`
		Message  *int
		Messages []int
	}
}

func beNode() {
	var values sync.Map
	var me string
	send := func(to string, body map[string]any, hasValues bool) {
		list := []int{}
		values.Range(func(value, _ any) bool { list = append(list, value.(int)); return true })
		if hasValues {
			body["messages"] = list
		}
		line, _ := json.Marshal(map[string]any{"src": me, "dest": to, "body": body})
		fmt.Println(string(line))
	}
	for lines := json.NewDecoder(os.Stdin); ; {
		var m message
		if err := lines.Decode(&m); err != nil {
			panic(err)
		}
		go func() {
			if m.Body.Message != nil {
				values.Store(*m.Body.Message, true)
			}
			for _, value := range m.Body.Messages {
				values.Store(value, true)
			}
			if m.Body.Type == "init" {
				me = m.Body.Me
			}
			if m.Body.Type != "gossip" {
				send(m.Src, map[string]any{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.ID}, m.Body.Type == "read")
			}
			for m.Body.Type == "init" {
				time.Sleep(200 * time.Millisecond)
				for _, other := range m.Body.All {
					send(other, map[string]any{"type": "gossip"}, true)
				}
			}
		}()
	}
}

func ask(name string) {
	connection, err := net.DialTimeout("tcp", name+":7000", 500*time.Millisecond)
	if err != nil {
		return
	}
	defer connection.Close()
	connection.SetDeadline(time.Now().Add(500 * time.Millisecond))
	question := fmt.Sprintln(rand.Int())
	io.WriteString(connection, question)
	if answer, _ := bufio.NewReader(connection).ReadString('\n'); answer == question {
		fmt.Println("heard", name)
	}
}

func main() {
	if len(os.Args) == 1 {
		beNode()
	}
	listener, err := net.Listen("tcp", ":7000")
	if err != nil {
		panic(err)
	}
	go func() {
		for range time.Tick(200 * time.Millisecond) {
			for _, name := range strings.Split(os.Args[1], ",") {
				go ask(name)
			}
		}
	}()
	for {
		if connection, err := listener.Accept(); err == nil {
			go func() { io.Copy(connection, connection); connection.Close() }()
		}
	}
}
