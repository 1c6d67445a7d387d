// counter BUG: a RESP counter with one of the bugs that tests/machines/saved_failures describes.
package main

import (
	"fmt"
	"net"
	"os"
	"sync/atomic"
	"time"
)

const FIXED = 0
const STARTUP_MS = 0

var mode = os.Args[1]
var file *os.File
var value, lockedAt atomic.Int64

func hasBug(name string) bool { return FIXED == 0 && mode == name }

func lock() {
	for !hasBug("race") {
		since, now := lockedAt.Load(), time.Now().UnixMilli()
		if (since == 0 || hasBug("lease") && now-since > 30) && lockedAt.CompareAndSwap(since, now) {
			return
		}
		time.Sleep(2 * time.Millisecond)
	}
}

func store(total int64) {
	if hasBug("truncate") {
		file.Truncate(0)
		file.Sync()
	}
	file.WriteAt([]byte(fmt.Sprintf("%8d", total)), 0)
	if !hasBug("unsynced") {
		file.Sync()
	}
}

func serve(peer net.Conn) {
	for request := make([]byte, 99); ; {
		size, err := peer.Read(request)
		if err != nil {
			return
		}
		lock()
		total := value.Load()
		if request[1] == '3' {
			total += int64(request[size-3] - '0')
		}
		file.Stat()
		if mode == "lease" {
			time.Sleep(time.Millisecond)
			time.Sleep(time.Millisecond)
		} else if hasBug("behind") {
			store(value.Load())
		} else if mode != "race" {
			store(total)
		}
		value.Store(total)
		lockedAt.Store(0)
		fmt.Fprintf(peer, ":%d\r\n", total)
	}
}

func main() {
	time.Sleep(STARTUP_MS * time.Millisecond)
	file, _ = os.OpenFile("counter", os.O_RDWR|os.O_CREATE, 0600)
	var stored int64
	fmt.Fscan(file, &stored)
	value.Store(stored)
	listener, err := net.Listen("tcp4", ":6379")
	if err != nil {
		panic(err)
	}
	for {
		if peer, err := listener.Accept(); err == nil {
			go serve(peer)
		}
	}
}
