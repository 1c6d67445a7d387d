// A shop: `api` takes orders, `worker` charges and books them, `bank` stands in for a payment provider, `audit` checks.
// BUG is retry (no idempotency key), lock (a lock that expires, no fencing), dual (no outbox) or none.
// Build it with: go build -o shop.out
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

var bug = os.Getenv("BUG")

type redis struct {
	sync.Mutex
	host string
	conn net.Conn
	in   *bufio.Reader
}

var db, queue = &redis{host: "db"}, &redis{host: "queue"}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// do panics on an error. It joins the elements of a list with commas.
func (r *redis) do(format string, arguments ...any) string {
	r.Lock()
	defer r.Unlock()
	if r.conn == nil {
		conn, err := net.DialTimeout("tcp", r.host+":6379", time.Second)
		must(err)
		r.conn, r.in = conn, bufio.NewReader(conn)
	}
	r.conn.SetDeadline(time.Now().Add(time.Second))
	fmt.Fprintf(r.conn, format+"\r\n", arguments...)
	return r.response()
}

func (r *redis) line() string {
	line, err := r.in.ReadString('\n')
	if err != nil {
		r.conn.Close()
		r.conn = nil
		panic(err)
	}
	return strings.TrimSpace(line)
}

func (r *redis) response() string {
	line := r.line()
	n, _ := strconv.Atoi(line[1:])
	switch {
	case line[0] == '-':
		panic(errors.New(line))
	case n < 0:
		return ""
	case line[0] == '$':
		return r.line()
	case line[0] == '*':
		parts := make([]string, n)
		for i := range parts {
			parts[i] = r.response()
		}
		return strings.Join(parts, ",")
	}
	return line[1:]
}

func list(text string) []string { return strings.Fields(strings.ReplaceAll(text, ",", " ")) }

func try(work func()) (ok bool) {
	defer func() {
		if err := recover(); err != nil {
			log.Print("failed: ", err)
		}
	}()
	work()
	return true
}

func api(w http.ResponseWriter, r *http.Request) {
	if !try(func() {
		if r.Method == "GET" {
			fmt.Fprintf(w, "[%s]", db.do("SMEMBERS orders"))
			return
		}
		db.do("SADD orders %s", r.URL.Path[1:])
		queue.do("RPUSH jobs %s", r.URL.Path[1:])
	}) {
		w.WriteHeader(500)
	}
}

var ledger struct {
	sync.Mutex
	charges []string
}

func count(all []string, one string) (n int) {
	for _, each := range all {
		if each == one {
			n++
		}
	}
	return n
}

func bank(w http.ResponseWriter, r *http.Request) {
	ledger.Lock()
	defer ledger.Unlock()
	if order := r.URL.Path[1:]; r.Method == "GET" {
		io.WriteString(w, strings.Join(ledger.charges, ","))
	} else if r.URL.RawQuery != "once" || count(ledger.charges, order) == 0 {
		ledger.charges = append(ledger.charges, order)
		log.Print("charged ", order)
	}
}

var web = http.Client{Timeout: 500 * time.Millisecond}

func charge(order string) {
	url := "http://bank:9000/" + order
	if bug != "retry" {
		url += "?once"
	}
	for !try(func() {
		response, err := web.Post(url, "", nil)
		must(err)
		response.Body.Close()
		if response.StatusCode != http.StatusOK {
			panic(response.Status)
		}
	}) {
		time.Sleep(100 * time.Millisecond)
	}
}

func book(order string) {
	me, _ := os.Hostname()
	for queue.do("SET lock %s NX PX 1000", me) != "OK" {
		time.Sleep(100 * time.Millisecond)
	}
	update := "redis.call('INCR','sold')"
	if sold, _ := strconv.Atoi(db.do("GET sold")); bug == "lock" {
		update = fmt.Sprintf("redis.call('SET','sold',%d)", sold+1)
	}
	db.do(`EVAL "if redis.call('SADD','paid',%s)==1 then %s end" 0`, order, update)
	queue.do(`EVAL "if redis.call('GET','lock')=='%s' then redis.call('DEL','lock') end" 0`, me)
}

func worker() {
	me, _ := os.Hostname()
	var unpaid []string
	for {
		if !try(func() {
			order := queue.do("LINDEX %s 0", me)
			if order == "" {
				order = queue.do("BLMOVE jobs %s LEFT LEFT 0.4", me)
			}
			if order != "" {
				if db.do("SISMEMBER paid %s", order) == "0" {
					charge(order)
					book(order)
					log.Print("paid ", order)
				}
				queue.do("LREM %s 1 %s", me, order)
			} else if bug != "dual" { // the orders are the outbox: those that stay unpaid get a new job
				before := unpaid
				unpaid = list(db.do("SDIFF orders paid"))
				for _, order := range unpaid {
					if count(before, order) > 0 {
						queue.do("RPUSH jobs %s", order)
					}
				}
			}
		}) {
			time.Sleep(100 * time.Millisecond)
		}
	}
}

func audit() {
	for i := 0; i < 8 && db.do("SDIFF orders paid") != ""; i++ {
		time.Sleep(200 * time.Millisecond)
	}
	response, err := web.Get("http://bank:9000/")
	must(err)
	charges, _ := io.ReadAll(response.Body)
	orders := list(db.do("SMEMBERS orders"))
	for _, order := range orders {
		if n := count(list(string(charges)), order); n != 1 {
			log.Fatalf("order %s was charged %d times", order, n)
		}
	}
	if sold, _ := strconv.Atoi(db.do("GET sold")); sold != len(orders) {
		log.Fatalf("%d orders, but %d sold", len(orders), sold)
	}
}

func main() {
	log.SetFlags(0)
	switch os.Args[1] {
	case "api":
		log.Fatal(http.ListenAndServe(":8000", http.HandlerFunc(api)))
	case "bank":
		log.Fatal(http.ListenAndServe(":9000", http.HandlerFunc(bank)))
	case "worker":
		worker()
	case "audit":
		audit()
	}
}
