// Challenge 5a: logs in the memory of one node. It replaces main.go of the Go example.
package main

import "sync"

var (
	node      = NewNode()
	mutex     sync.Mutex
	logs      = map[string][]int{}
	committed = map[string]int{}
)

type request struct {
	Key     string         `json:"key"`
	Msg     int            `json:"msg"`
	Offsets map[string]int `json:"offsets"`
	Keys    []string       `json:"keys"`
}

func handle(requestType string, handler func(body request) Body) {
	node.Handle(requestType, func(message Message) Body {
		var body request
		message.Decode(&body)
		mutex.Lock()
		defer mutex.Unlock()
		return handler(body)
	})
}

func main() {
	handle("send", func(body request) Body {
		logs[body.Key] = append(logs[body.Key], body.Msg)
		return Body{"offset": len(logs[body.Key]) - 1}
	})
	handle("poll", func(body request) Body {
		msgs := map[string][][2]int{}
		for key, from := range body.Offsets {
			for offset := from; offset < len(logs[key]); offset++ {
				msgs[key] = append(msgs[key], [2]int{offset, logs[key][offset]})
			}
		}
		return Body{"msgs": msgs}
	})
	handle("commit_offsets", func(body request) Body {
		for key, offset := range body.Offsets {
			committed[key] = max(committed[key], offset)
		}
		return nil
	})
	handle("list_committed_offsets", func(body request) Body {
		offsets := map[string]int{}
		for _, key := range body.Keys {
			if offset, isKnown := committed[key]; isKnown {
				offsets[key] = offset
			}
		}
		return Body{"offsets": offsets}
	})
	node.Run()
}
