// A broadcast for Maelstrom's workload of that name. It has a mistake, which a partition shows.
//
//	GOOS=wasip1 GOARCH=wasm go build -o node.wasm .
//	quorate test node.wasm --workload broadcast --time-limit 10 --nemesis partition
package main

import (
	"log"
	"slices"
	"sync"
	"time"
)

var (
	node  = NewNode()
	mutex sync.Mutex
	seen  = []int{}
)

// store adds the request's value to seen, and returns it.
func store(request Message) int {
	var body struct {
		Message int `json:"message"`
	}
	request.Decode(&body)
	mutex.Lock()
	defer mutex.Unlock()
	if !slices.Contains(seen, body.Message) {
		seen = append(seen, body.Message)
	}
	return body.Message
}

func forward(peer string, value int) {
	_, err := node.Call(peer, Body{"type": "gossip", "message": value}, time.Second)
	if err != nil {
		log.Printf("%s did not confirm %d", peer, value)
	}
}

func main() {
	node.Handle("topology", func(Message) Body { return nil })
	node.Handle("broadcast", func(request Message) Body {
		value := store(request)
		for _, peer := range node.Peers {
			go forward(peer, value)
		}
		return nil
	})
	node.Handle("gossip", func(request Message) Body {
		store(request)
		return nil
	})
	node.Handle("read", func(Message) Body {
		mutex.Lock()
		defer mutex.Unlock()
		return Body{"messages": slices.Clone(seen)}
	})
	node.Run()
}
