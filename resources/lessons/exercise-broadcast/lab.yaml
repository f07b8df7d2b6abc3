# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: exercise-broadcast
title: Broadcast across partitions
shows: Three nodes share the messages of their clients. A partition may delay a message, but must not lose it.
duration: 24s

nodes:
  - name: client
    role: client
    services:
      - service: exercise-broadcast-judge
        config: { nodes: [n1, n2, n3], losses: also-by-value, runs: also-extremes }
      - service: exercise-plain-values
        config: { nodes: [n1, n2, n3] }
  - name: n{n}
    count: 3
    role: server
    services:
      - service: ./broadcast.js

links:
  - between: [client, n*]
    latency: 5ms
  - between: [n*, n*]
    latency: 10ms
    jitter: uniform 10ms
    duplicate: 5%

# The judge draws the faults from the seed, and these lines carry them out.
scenario:
  - whenever facts exercise.fault with action=isolate with target=n1 >= 1 then partition {n1} {n2 n3}
  - whenever facts exercise.fault with action=isolate with target=n2 >= 1 then partition {n2} {n1 n3}
  - whenever facts exercise.fault with action=isolate with target=n3 >= 1 then partition {n3} {n1 n2}
  - whenever facts exercise.fault with action=mute with target=n1 >= 1 then cut n1 -> n*
  - whenever facts exercise.fault with action=mute with target=n2 >= 1 then cut n2 -> n*
  - whenever facts exercise.fault with action=mute with target=n3 >= 1 then cut n3 -> n*
  - whenever facts exercise.fault with action=filter with target=n1 >= 1 then set link n* -> n1 filter latest exercise.fault value
  - whenever facts exercise.fault with action=filter with target=n2 >= 1 then set link n* -> n2 filter latest exercise.fault value
  - whenever facts exercise.fault with action=filter with target=n3 >= 1 then set link n* -> n3 filter latest exercise.fault value
  - whenever facts exercise.fault with action=filter with target=all >= 1 then set link n* n* filter latest exercise.fault value
  - whenever facts exercise.fault with action=heal >= 1 then heal all

checks:
  - id: valid-replies
    expression: holds maelstrom.validReplies
    shows: Every reply has the right fields.
  - id: answered
    expression: holds broadcast.answered
    shows: Every request is answered within 200 ms, also during a partition.
  - id: nothing-lost
    expression: holds broadcast.delivered
    shows: Nodes that are connected for 3 s have each other's acknowledged messages, and no node makes one up.
  - id: plain-values
    expression: holds exercise.plainValues
    shows: The nodes send the client's values as they are.

search:
  seeds: 200
  faults: [partition, isolate]
  spare: [role:client]
  faultsMax: 3
  faultDuration: 6s
  faultsUntil: 8s
  eventsMax: 60000
