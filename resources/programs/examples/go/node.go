// Maelstrom's protocol: one JSON message on each line of stdin and stdout.

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"sync"
	"time"
)

// Body is the body of a message that this node sends.
type Body map[string]any

// Message is a message that this node has received.
type Message struct {
	Src  string          `json:"src"`
	Body json.RawMessage `json:"body"`
}

// Decode reads the message's body into a struct.
func (message Message) Decode(target any) {
	if err := json.Unmarshal(message.Body, target); err != nil {
		panic(err)
	}
}

// Handler returns the fields of the reply. Each request runs in a goroutine of its own.
type Handler func(request Message) Body

// ErrTimeout means that no reply came in time. The request may still have arrived.
var ErrTimeout = errors.New("no reply in time")

const errorNotSupported = 10

type header struct {
	Type      string `json:"type"`
	MsgID     *int   `json:"msg_id"`
	InReplyTo *int   `json:"in_reply_to"`
}

// Node sends and receives the messages of one node.
type Node struct {
	ID string
	// Peers are all other nodes that run this program.
	Peers []string

	handlers map[string]Handler
	mutex    sync.Mutex
	lastID   int
	pending  map[int]chan Message
}

// NewNode returns a node that answers init.
func NewNode() *Node {
	node := &Node{handlers: map[string]Handler{}, pending: map[int]chan Message{}}
	node.Handle("init", node.initialise)
	return node
}

// Handle sets the handler for one type of request. Call it before Run.
func (node *Node) Handle(requestType string, handler Handler) {
	node.handlers[requestType] = handler
}

// Send sends a message and expects no reply.
func (node *Node) Send(dest string, body Body) {
	line, err := json.Marshal(map[string]any{"src": node.ID, "dest": dest, "body": body})
	if err != nil {
		panic(err)
	}
	node.mutex.Lock()
	defer node.mutex.Unlock()
	fmt.Printf("%s\n", line)
}

// Call sends a request and waits for its reply. It adds msg_id to the body.
func (node *Node) Call(dest string, body Body, timeout time.Duration) (Message, error) {
	replies := make(chan Message, 1)
	node.mutex.Lock()
	node.lastID++
	id := node.lastID
	node.pending[id] = replies
	node.mutex.Unlock()

	body["msg_id"] = id
	node.Send(dest, body)
	select {
	case reply := <-replies:
		return reply, nil
	case <-time.After(timeout):
		node.takePending(id)
		return Message{}, ErrTimeout
	}
}

// Run handles messages until stdin ends.
func (node *Node) Run() {
	log.SetFlags(0)
	decoder := json.NewDecoder(os.Stdin)
	for {
		var message Message
		if err := decoder.Decode(&message); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		var head header
		message.Decode(&head)
		if head.InReplyTo == nil {
			go node.answer(message, head)
		} else if replies, isPending := node.takePending(*head.InReplyTo); isPending {
			replies <- message
		}
	}
}

func (node *Node) initialise(request Message) Body {
	var body struct {
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
	}
	request.Decode(&body)
	node.ID = body.NodeID
	for _, id := range body.NodeIDs {
		if id != node.ID {
			node.Peers = append(node.Peers, id)
		}
	}
	return nil
}

func (node *Node) answer(request Message, head header) {
	reply := Body{"type": head.Type + "_ok"}
	if handler, isKnown := node.handlers[head.Type]; isKnown {
		for field, value := range handler(request) {
			reply[field] = value
		}
	} else {
		reply = Body{"type": "error", "code": errorNotSupported, "text": "unknown type " + head.Type}
	}
	if head.MsgID != nil {
		reply["in_reply_to"] = *head.MsgID
		node.Send(request.Src, reply)
	}
}

func (node *Node) takePending(id int) (chan Message, bool) {
	node.mutex.Lock()
	defer node.mutex.Unlock()
	replies, isPending := node.pending[id]
	delete(node.pending, id)
	return replies, isPending
}
