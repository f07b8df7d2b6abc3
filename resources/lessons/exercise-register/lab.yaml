# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: exercise-register
title: A linearizable replicated register
shows: Three replicas behave like a single copy, and keep working while any one of them is down.
duration: 15s

nodes:
  - name: client
    role: client
    services:
      - service: exercise-register-judge
        config: { nodes: [n1, n2, n3], opening: patient, losses: also-by-value, disks: stalling, runs: also-races }
      - service: exercise-plain-values
        config: { nodes: [n1, n2, n3] }
  - name: n{n}
    count: 3
    role: server
    # Longer than a reply takes, so that a crash can follow an acknowledgement that did not wait for the disk.
    disk: { sync: 6ms, cacheLoss: 75% }
    # No clock can order the writes of different nodes, not even if a program undoes its jumps.
    clock: { walk: { step: 50000ppm, limit: 50000ppm, every: 2s } }
    services:
      - service: ./register.js

links:
  - between: [client, n*]
    latency: 1ms
  - between: [n*, n*]
    latency: 1ms
    jitter: uniform 1ms
    # A write that is still on its way to both other nodes lets two reads disagree.
    reorder: { ratio: 35%, by: 70ms }

# The judge draws the faults from the seed, and these lines carry them out.
scenario:
  - whenever facts exercise.fault with action=isolate with target=n1 >= 1 then partition {n1} {n2 n3}
  - whenever facts exercise.fault with action=isolate with target=n2 >= 1 then partition {n2} {n1 n3}
  - whenever facts exercise.fault with action=isolate with target=n3 >= 1 then partition {n3} {n1 n2}
  - whenever facts exercise.fault with action=cut with target=n1-n2 >= 1 then cut n1 n2
  - whenever facts exercise.fault with action=cut with target=n1-n3 >= 1 then cut n1 n3
  - whenever facts exercise.fault with action=cut with target=n2-n3 >= 1 then cut n2 n3
  - whenever facts exercise.fault with action=mute with target=n1 >= 1 then cut n1 -> n*
  - whenever facts exercise.fault with action=mute with target=n2 >= 1 then cut n2 -> n*
  - whenever facts exercise.fault with action=mute with target=n3 >= 1 then cut n3 -> n*
  - whenever facts exercise.fault with action=lag with target=n1 >= 1 then set link n* -> n1 floorUs latest exercise.fault value
  - whenever facts exercise.fault with action=lag with target=n2 >= 1 then set link n* -> n2 floorUs latest exercise.fault value
  - whenever facts exercise.fault with action=lag with target=n3 >= 1 then set link n* -> n3 floorUs latest exercise.fault value
  - whenever facts exercise.fault with action=delay with target=n1 >= 1 then set link n1 -> n* floorUs 60ms
  - whenever facts exercise.fault with action=delay with target=n2 >= 1 then set link n2 -> n* floorUs 60ms
  - whenever facts exercise.fault with action=delay with target=n3 >= 1 then set link n3 -> n* floorUs 60ms
  - whenever facts exercise.fault with action=filter with target=n1 >= 1 then set link n* -> n1 filter latest exercise.fault value
  - whenever facts exercise.fault with action=filter with target=n2 >= 1 then set link n* -> n2 filter latest exercise.fault value
  - whenever facts exercise.fault with action=filter with target=n3 >= 1 then set link n* -> n3 filter latest exercise.fault value
  - whenever facts exercise.fault with action=filter with target=all >= 1 then set link n* n* filter latest exercise.fault value
  - whenever facts exercise.fault with action=heal >= 1 then heal all
  - whenever facts exercise.fault with action=stall with target=n1 >= 1 then slow disk n1 1000x for 1200ms
  - whenever facts exercise.fault with action=stall with target=n2 >= 1 then slow disk n2 1000x for 1200ms
  - whenever facts exercise.fault with action=stall with target=n3 >= 1 then slow disk n3 1000x for 1200ms
  - whenever facts exercise.fault with action=short-stall with target=n1 >= 1 then slow disk n1 1000x for 150ms
  - whenever facts exercise.fault with action=short-stall with target=n2 >= 1 then slow disk n2 1000x for 150ms
  - whenever facts exercise.fault with action=short-stall with target=n3 >= 1 then slow disk n3 1000x for 150ms
  - whenever facts exercise.fault with action=crash with target=n1 >= 1 then crash n1
  - whenever facts exercise.fault with action=crash with target=n2 >= 1 then crash n2
  - whenever facts exercise.fault with action=crash with target=n3 >= 1 then crash n3
  - whenever facts exercise.fault with action=restart with target=n1 >= 1 then restart n1
  - whenever facts exercise.fault with action=restart with target=n2 >= 1 then restart n2
  - whenever facts exercise.fault with action=restart with target=n3 >= 1 then restart n3
  - whenever facts exercise.fault with action=restart with target=all >= 1 then restart n*
  - whenever facts exercise.fault with action=clock with target=n1 >= 1 then clock n1 -3s
  - whenever facts exercise.fault with action=clock with target=n2 >= 1 then clock n2 -3s
  - whenever facts exercise.fault with action=clock with target=n3 >= 1 then clock n3 -3s
  - whenever facts exercise.fault with action=clock with target=all >= 1 then clock n* -3s

checks:
  - id: valid-replies
    expression: holds maelstrom.validReplies
    shows: Every reply has the right fields.
  - id: linearizable
    expression: holds register.linearizable
    shows: The replicas behave like a single copy.
  - id: answered
    expression: holds register.available
    shows: Between faults, a majority of the nodes serves every read and write.
  - id: plain-values
    expression: holds exercise.plainValues
    shows: The nodes send the client's values as they are.

search:
  seeds: 120
  faults: [crash, partition, one-way, hold, delay, drop, pause, clock]
  spare: [role:client]
  faultDuration: 1s
  faultsUntil: 10s
  eventsMax: 100000
