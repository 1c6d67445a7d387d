// An adapter for list-append transactions on the store that the first argument names.
package main

import (
	"encoding/json"
	"log"
	"os"
)

type store interface {
	// get returns nil for a missing key.
	get(key string) ([]byte, error)
	// commit writes all values atomically, and syncs them.
	commit(values map[string][]byte) error
	maintain() error
}

// transact performs the steps, and fills in the results of the reads.
func transact(s store, steps [][3]any) error {
	written := map[string][]byte{}
	for i, step := range steps {
		key, list := step[1].(string), []any{}
		text, err := written[key], error(nil)
		if text == nil {
			if text, err = s.get(key); err != nil {
				return err
			}
		}
		if text != nil && json.Unmarshal(text, &list) != nil {
			list = []any{"damaged"}
		}
		if step[0] == "r" {
			steps[i][2] = list
		} else {
			written[key], _ = json.Marshal(append(list, step[2]))
		}
	}
	if len(written) == 0 {
		return nil
	}
	return s.commit(written)
}

func main() {
	s, err := map[string]func() (store, error){"bbolt": openBolt, "pebble": openPebble, "buntdb": openBunt}[os.Args[1]]()
	if err != nil {
		log.Fatal("cannot open the store: ", err)
	}
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	out.Encode(map[string]any{"type": "ready"})
	for {
		var request struct{ Value [][3]any }
		if in.Decode(&request) != nil {
			return
		}
		if os.Remove("/dev/shm/maintain") == nil {
			log.Print("maintenance: ", s.maintain())
		}
		if err := transact(s, request.Value); err != nil {
			log.Print(err)
			out.Encode(map[string]any{"type": "info", "error": err.Error()})
		} else {
			out.Encode(map[string]any{"type": "ok", "value": request.Value})
		}
	}
}
