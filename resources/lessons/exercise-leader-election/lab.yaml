# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: exercise-leader-election
title: Leader election without split-brain
shows: Three nodes elect a leader. When it is cut off, it must step down before another one takes over.
duration: 14s

nodes:
  - name: judge
    role: client
    services:
      - service: exercise-election-judge
        config: { nodes: [n1, n2, n3], polls: also-after-cuts, runs: also-races }
  - name: n{n}
    count: 3
    role: server
    # Shorter than a lease, so that a restart does not outlast a promise.
    bootDelay: 10ms
    disk: { cacheLoss: 75% }
    services:
      - service: ./leader-election.js

links:
  - between: [judge, n*]
    latency: 2ms
  - between: [n*, n*]
    latency: 2ms
    jitter: uniform 2ms

# The judge draws the faults from the seed, and these lines carry them out.
scenario:
  - whenever facts exercise.fault with action=isolate with target=n1 >= 1 then partition {n1} {n2 n3}
  - whenever facts exercise.fault with action=isolate with target=n2 >= 1 then partition {n2} {n1 n3}
  - whenever facts exercise.fault with action=isolate with target=n3 >= 1 then partition {n3} {n1 n2}
  - whenever facts exercise.fault with action=cut with target=n1-n2 >= 1 then cut n1 n2
  - whenever facts exercise.fault with action=cut with target=n1-n3 >= 1 then cut n1 n3
  - whenever facts exercise.fault with action=cut with target=n2-n3 >= 1 then cut n2 n3
  - whenever facts exercise.fault with action=heal >= 1 then heal all
  - whenever facts exercise.fault with action=mute with target=n1 >= 1 then cut n1 -> n*
  - whenever facts exercise.fault with action=mute with target=n2 >= 1 then cut n2 -> n*
  - whenever facts exercise.fault with action=mute with target=n3 >= 1 then cut n3 -> n*
  - whenever facts exercise.fault with action=lag with target=n1 >= 1 then set link n* -> n1 floorUs latest exercise.fault value
  - whenever facts exercise.fault with action=lag with target=n2 >= 1 then set link n* -> n2 floorUs latest exercise.fault value
  - whenever facts exercise.fault with action=lag with target=n3 >= 1 then set link n* -> n3 floorUs latest exercise.fault value
  - whenever facts exercise.fault with action=filter with target=n1 >= 1 then set link n* -> n1 filter latest exercise.fault value
  - whenever facts exercise.fault with action=filter with target=n2 >= 1 then set link n* -> n2 filter latest exercise.fault value
  - whenever facts exercise.fault with action=filter with target=n3 >= 1 then set link n* -> n3 filter latest exercise.fault value
  - whenever facts exercise.fault with action=delay >= 1 then set link n* n* floorUs 40ms
  - whenever count diskWritten of n1 >= 1 between fact exercise.fault with action=stall-at-write with target=n1 with value=1 and heal then slow disk n1 10000x for 3s
  - whenever count diskWritten of n2 >= 1 between fact exercise.fault with action=stall-at-write with target=n2 with value=1 and heal then slow disk n2 10000x for 3s
  - whenever count diskWritten of n3 >= 1 between fact exercise.fault with action=stall-at-write with target=n3 with value=1 and heal then slow disk n3 10000x for 3s
  - whenever count diskWritten of n1 >= 2 between fact exercise.fault with action=stall-at-write with target=n1 with value=2 and heal then slow disk n1 10000x for 3s
  - whenever count diskWritten of n2 >= 2 between fact exercise.fault with action=stall-at-write with target=n2 with value=2 and heal then slow disk n2 10000x for 3s
  - whenever count diskWritten of n3 >= 2 between fact exercise.fault with action=stall-at-write with target=n3 with value=2 and heal then slow disk n3 10000x for 3s
  - whenever facts exercise.fault with action=slow-sync >= 1 then slow disk n* 20x for 1200ms
  - whenever facts exercise.fault with action=crash with target=n1 >= 1 then crash n1
  - whenever facts exercise.fault with action=crash with target=n2 >= 1 then crash n2
  - whenever facts exercise.fault with action=crash with target=n3 >= 1 then crash n3
  - whenever facts exercise.fault with action=pause with target=n1 >= 1 then pause n1
  - whenever facts exercise.fault with action=pause with target=n2 >= 1 then pause n2
  - whenever facts exercise.fault with action=pause with target=n3 >= 1 then pause n3
  - whenever facts exercise.fault with action=resume with target=n1 >= 1 then resume n1
  - whenever facts exercise.fault with action=resume with target=n2 >= 1 then resume n2
  - whenever facts exercise.fault with action=resume with target=n3 >= 1 then resume n3
  - whenever facts exercise.fault with action=restart with target=n1 >= 1 then restart n1
  - whenever facts exercise.fault with action=restart with target=n2 >= 1 then restart n2
  - whenever facts exercise.fault with action=restart with target=n3 >= 1 then restart n3
  - whenever facts exercise.fault with action=restart with target=all >= 1 then restart n*
  # More than the time for an election, so that no node can wait until its clock has caught up.
  - whenever facts exercise.fault with action=clock with size=small >= 1 then clock n* -5s
  - whenever facts exercise.fault with action=clock with size=large >= 1 then clock n* -12700ms

checks:
  - id: no-split-brain
    expression: holds leadership.noSplitBrain
    shows: Each term has at most one leader, and no leader acts after a later one.
  - id: elected
    expression: holds leadership.stable
    shows: Between faults, a majority of the nodes has one leader, which stays.

search:
  seeds: 120
  faults: [crash, power-cut, pause, partition, isolate, cut, one-way, hold, delay, drop]
  spare: [judge]
  faultDuration: 2s
  faultsUntil: 9s
  eventsMax: 85000
