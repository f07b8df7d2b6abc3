# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: exercise-lamport-clocks
title: Lamport clocks
shows: Three nodes give timestamps to their events. A cause must get a lower timestamp than its effect.
duration: 6s

nodes:
  - name: judge
    role: client
    services:
      - service: exercise-lamport-judge
        config: { nodes: [n1, n2, n3], rules: strict, until: 2200ms, streak: 180 }
  - name: n1
    role: server
    disk: { read: 1ms, sync: 6ms, cacheLoss: 75% }
    clock: { offset: 3s, walk: { step: 300000ppm, limit: 300000ppm, every: 300ms } }
    services:
      - service: ./lamport-clocks.js
  - name: n2
    role: server
    disk: { read: 1ms, sync: 6ms, cacheLoss: 75% }
    clock: { walk: { step: 300000ppm, limit: 300000ppm, every: 300ms } }
    services:
      - service: ./lamport-clocks.js
  - name: n3
    role: server
    disk: { read: 1ms, sync: 6ms, cacheLoss: 75% }
    clock: { offset: 1s, walk: { step: 300000ppm, limit: 300000ppm, every: 300ms } }
    services:
      - service: ./lamport-clocks.js

links:
  - between: [judge, n*]
    latency: 2ms
  - between: [n*, n*]
    latency: 10ms
    jitter: uniform 30ms

# Otherwise a node could do without its disk, and continue from the time of its restart.
scenario:
  - whenever crashes of n1 >= 1 then clock n1 -1s
  - whenever crashes of n2 >= 1 then clock n2 -1s
  - whenever crashes of n3 >= 1 then clock n3 -1s
  # A restart just after a report, before a sync could end. No margin can replace a timestamp that another node chose.
  - when facts lamport.stamped with kind=receive with node=n1 >= 4 then restart n1
  - when facts lamport.stamped with kind=receive with node=n2 >= 4 then restart n2
  - when facts lamport.stamped with kind=receive with node=n3 >= 4 then restart n3
  # Nor can the node fetch that timestamp from its peers.
  - when facts lamport.stamped with kind=receive with node=n1 >= 4 then partition {n1} {n2 n3} for 250ms
  - when facts lamport.stamped with kind=receive with node=n2 >= 4 then partition {n2} {n1 n3} for 250ms
  - when facts lamport.stamped with kind=receive with node=n3 >= 4 then partition {n3} {n1 n2} for 250ms
  # Only a streak has so many events. The second restart follows the first answer after the boot.
  - when facts lamport.stamped >= 110 after 2600ms wait 15ms then restart n*
  - when facts lamport.stamped >= 112 after 2600ms then restart n*

checks:
  - id: answered
    expression: holds lamport.answered
    shows: A running node gives each event a timestamp, also during a partition.
  - id: clock-condition
    expression: holds lamport.clockCondition
    shows: If one event happened before another, it has the lower timestamp.

search:
  seeds: 100
  faults: [crash, power-cut, partition, clock, delay, drop]
  spare: [judge]
  faultDuration: 300ms
  faultsUntil: 2400ms
  eventsMax: 6000
