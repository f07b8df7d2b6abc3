// Challenge 6c: each node answers from its own memory, and repeats a transaction's writes until its peers have them. It
// replaces main.go of the Go example.
package main

import (
	"sync"
	"time"
)

// The benchmark sets this to true for its failing program, which is not available during a partition.
const refusesWhenCutOff = false

const errorTemporarilyUnavailable = 11

var (
	node     = NewNode()
	mutex    sync.Mutex
	values   = map[int]int{}
	isCutOff bool
)

func replicate(peer string, writes map[int]int) {
	for {
		_, err := node.Call(peer, Body{"type": "replicate", "writes": writes}, time.Second)
		mutex.Lock()
		isCutOff = err != nil
		mutex.Unlock()
		if err == nil {
			return
		}
	}
}

func transact(request Message) Body {
	var body struct {
		Txn [][3]any `json:"txn"`
	}
	request.Decode(&body)
	mutex.Lock()
	defer mutex.Unlock()
	if refusesWhenCutOff && isCutOff {
		return Body{"type": "error", "code": errorTemporarilyUnavailable, "text": "a peer does not answer"}
	}
	writes := map[int]int{}
	for index, step := range body.Txn {
		key := int(step[1].(float64))
		if step[0] == "w" {
			values[key] = int(step[2].(float64))
			writes[key] = values[key]
		} else if value, isKnown := values[key]; isKnown {
			body.Txn[index][2] = value
		}
	}
	if len(writes) > 0 {
		for _, peer := range node.Peers {
			go replicate(peer, writes)
		}
	}
	return Body{"txn": body.Txn}
}

func main() {
	node.Handle("txn", transact)
	node.Handle("replicate", func(request Message) Body {
		var body struct {
			Writes map[int]int `json:"writes"`
		}
		request.Decode(&body)
		mutex.Lock()
		defer mutex.Unlock()
		for key, value := range body.Writes {
			values[key] = value
		}
		return nil
	})
	node.Run()
}
