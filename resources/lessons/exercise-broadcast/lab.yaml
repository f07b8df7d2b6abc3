# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: exercise-broadcast
title: Broadcast across partitions
shows: Three nodes share the messages of their clients. A partition may delay a message, but must not lose it.
duration: 8s

nodes:
  - name: client-{n}
    count: 2
    role: client
    services:
      - service: maelstrom-client
        config: { workload: broadcast, servers: n*, topology: none, routing: any, availability: 1, rate: 5, startAfter: 100ms, timeLimit: 2900ms, recovery: 4s, timeout: 200ms }
  - name: n{n}
    count: 3
    role: server
    services:
      - service: ./broadcast.js

links:
  - between: [client-*, n*]
    latency: 5ms
  - between: [n*, n*]
    latency: 10ms
    jitter: uniform 10ms
    duplicate: 5%

checks:
  - id: valid-replies
    expression: holds maelstrom.validReplies
    shows: Every reply has the right fields.
  - id: answered
    expression: holds maelstrom.progress
    shows: Every request is answered within 200 ms, also during a partition.
  - id: nothing-lost
    expression: holds maelstrom.consistent
    shows: In the end, every node has every acknowledged message, and no other.

search:
  seeds: 200
  faults: [partition, isolate]
  spare: [role:client]
  faultDuration: 4s
  faultsUntil: 4s
  eventsMax: 30000
