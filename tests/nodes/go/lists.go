// The workloads kafka, txn-list-append and txn-rw-register. All lists are one value in the service lin-kv.
package main

import (
	"fmt"
	"maps"
	"os"
)

// The last argument can name a mistake: "blind" writes without comparing, "skip" leaves a message out of a poll, "hang"
// answers no poll, "forget" shows a broadcast value only once, and "dead-key" rejects every request for the key 1.
var mistake = os.Args[len(os.Args)-1]

func needsKey(request Body, key string) bool {
	steps, _ := request["txn"].([]any)
	for _, step := range steps {
		if fmt.Sprint(step.([]any)[1]) == key {
			return true
		}
	}
	return request["key"] == key
}

// onLists lets `change` work on a copy of the lists, and stores the copy if no other node was faster.
func onLists(request Body, change func(request, lists Body) Body) Body {
	if mistake == "dead-key" && needsKey(request, "1") {
		return Body{"type": "error", "code": 11}
	}
	read := ask("lin-kv", Body{"type": "read", "key": "lists"})
	if read == nil {
		return nil
	}
	old, _ := read["value"].(map[string]any)
	lists := Body{}
	maps.Copy(lists, old)
	reply := change(request, lists)
	write := Body{"type": "cas", "key": "lists", "from": old, "to": lists, "create_if_not_exists": true}
	if mistake == "blind" {
		write = Body{"type": "write", "key": "lists", "value": lists}
	}
	if written := ask("lin-kv", write); written == nil || written["type"] == "error" {
		return written
	}
	return reply
}

func appendTo(lists Body, key string, value any) int {
	list, _ := lists[key].([]any)
	lists[key] = append(list, value)
	return len(list)
}

func transact(request, lists Body) Body {
	for _, each := range request["txn"].([]any) {
		step := each.([]any)
		switch key := fmt.Sprint(step[1]); step[0] {
		case "r":
			step[2] = lists[key]
		case "w":
			lists[key] = step[2]
		case "append":
			appendTo(lists, key, step[2])
		}
	}
	return Body{"txn": request["txn"]}
}

func kafka(request, lists Body) Body {
	switch request["type"] {
	case "send":
		return Body{"offset": appendTo(lists, request["key"].(string), request["msg"])}
	case "poll":
		if mistake == "hang" {
			return nil
		}
		logs := map[string][]any{}
		for key, from := range request["offsets"].(map[string]any) {
			list, _ := lists[key].([]any)
			for i := int(from.(float64)); i < len(list); i++ {
				if mistake != "skip" || i != 0 {
					logs[key] = append(logs[key], []any{i, list[i]})
				}
			}
		}
		return Body{"msgs": logs}
	case "commit_offsets":
		lists["committed"] = request["offsets"]
		return Body{}
	}
	if lists["committed"] == nil {
		return Body{"offsets": Body{}}
	}
	return Body{"offsets": lists["committed"]}
}
