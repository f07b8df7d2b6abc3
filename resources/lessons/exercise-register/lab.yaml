# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: exercise-register
title: A linearizable replicated register
shows: Three replicas behave like a single copy, and keep working while any one of them is down.
duration: 15s

nodes:
  - name: client-{n}
    count: 5
    role: client
    services:
      - service: maelstrom-client
        config: { workload: lin-kv, operations: read-write, keys: 1, servers: n*, routing: any, finalAnswers: every, rate: 300, startAfter: 100ms, timeLimit: 500ms, recovery: 11400ms, timeout: 500ms }
  - name: probe
    role: client
    services:
      - service: exercise-register-probe
        config: { nodes: [n1, n2, n3], from: 3500ms, period: 3s }
  - name: n{n}
    count: 3
    role: server
    services:
      - service: ./register.js

links:
  - between: [[client-*, probe], n*]
    latency: 1ms
  - between: [n*, n*]
    latency: 1ms
    jitter: uniform 1ms
    # A write that is still on its way to both other nodes lets two reads disagree.
    reorder: { ratio: 35%, by: 70ms }

scenario:
  - 2s crash n1 for 2500ms
  - 5s crash n2 for 2500ms
  - 8s crash n3 for 2500ms

checks:
  - id: valid-replies
    expression: holds maelstrom.validReplies
    shows: Every reply has the right fields.
  - id: linearizable
    expression: holds maelstrom.consistent
    shows: The replicas behave like a single copy.
  - id: survives-one-crash
    expression: holds register.survivesOneCrash
    shows: While any one node is down, the others serve reads and writes.
  - id: answered
    expression: holds maelstrom.progress
    shows: In the end, every node serves reads and writes.

search:
  seeds: 60
  faults: [crash, partition, one-way, hold, delay, drop]
  spare: [role:client]
  faultDuration: 400ms
  faultsUntil: 700ms
  eventsMax: 100000
