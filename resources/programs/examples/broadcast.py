#!/usr/bin/env python3
"""A broadcast that survives partitions: each node resends a value to a neighbour until that neighbour confirms it.

    quorate test --bin ./broadcast.py --workload broadcast --node-count 5 --nemesis partition
"""
import json
import sys
import threading
import time

RESEND_SECONDS = 0.2

# The main thread and the resending thread share the state and stdout.
lock = threading.Lock()
node_id = None
seen = set()
unconfirmed = {}  # the values that each neighbour may still lack


def send(dest, body):
    # Without the flush, the line would stay in Python's buffer.
    print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


def reply(request, **fields):
    body = request["body"]
    send(request["src"], {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id"), **fields})


def gossip(neighbour, values):
    if values:
        send(neighbour, {"type": "gossip", "values": sorted(values)})


def learn(values, source):
    fresh = set(values) - seen
    seen.update(fresh)
    for neighbour, pending in unconfirmed.items():
        if neighbour != source:
            pending.update(fresh)
            gossip(neighbour, fresh)


def handle(message):
    global node_id
    body, source = message["body"], message["src"]
    if body["type"] == "init":
        node_id = body["node_id"]
        reply(message)
    elif body["type"] == "topology":
        unconfirmed.update({neighbour: set(seen) for neighbour in body["topology"][node_id]})
        print("neighbours:", *unconfirmed, file=sys.stderr)
        reply(message)
    elif body["type"] == "broadcast":
        learn([body["message"]], source)
        reply(message)
    elif body["type"] == "read":
        reply(message, messages=sorted(seen))
    elif body["type"] == "gossip":
        learn(body["values"], source)
        send(source, {"type": "confirm", "values": body["values"]})
    elif body["type"] == "confirm":
        unconfirmed[source].difference_update(body["values"])


def resend():
    while True:
        time.sleep(RESEND_SECONDS)
        with lock:
            for neighbour, pending in unconfirmed.items():
                gossip(neighbour, pending)


threading.Thread(target=resend, daemon=True).start()
for line in sys.stdin:
    with lock:
        handle(json.loads(line))
