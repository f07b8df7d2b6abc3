# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: exercise-leader-election
title: Leader election without split-brain
shows: Three nodes elect a leader. When it is cut off, it must step down before another one takes over.
duration: 8500ms

nodes:
  - name: judge
    role: client
    services:
      - service: exercise-leader-judge
        config: { nodes: [n1, n2, n3], settled: 4500ms }
  - name: n{n}
    count: 3
    role: server
    services:
      - service: ./leader-election.js

links:
  - between: [judge, n*]
    latency: 2ms
  - between: [n*, n*]
    latency: 2ms
    jitter: uniform 2ms

# At 5 s the judge names the leader, which is then cut off from the other nodes.
scenario:
  - 4s when facts leadership.isolate with node=n1 >= 1 then partition {n1} {n2 n3}
  - 4s when facts leadership.isolate with node=n2 >= 1 then partition {n2} {n1 n3}
  - 4s when facts leadership.isolate with node=n3 >= 1 then partition {n3} {n1 n2}
  - 7500ms restart n*

checks:
  - id: no-split-brain
    expression: holds leadership.noSplitBrain
    shows: Each term has at most one leader, and no leader acts after a later one.
  - id: elected
    expression: holds leadership.elected
    shows: The nodes elect a stable leader, and replace it when it is cut off.

search:
  seeds: 60
  faults: [crash, power-cut, pause, partition, isolate, cut, one-way, hold, delay, drop]
  spare: [judge]
  faultDuration: 1s
  faultsUntil: 2500ms
  eventsMax: 50000
