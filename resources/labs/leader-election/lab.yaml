# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: leader-election
title: Consensus with Raft
shows: Five servers keep one database consistent through crashes and partitions.
topic: who-decides
place: 5
duration: 30s

parameters:
  - name: electionTimeout
    title: Election timeout (minimum)
    type: duration
    min: 50ms
    max: 5s
    default: 150ms
  - name: heartbeat
    title: Heartbeat interval
    type: duration
    min: 10ms
    max: 1s
    default: 50ms
  - name: think
    title: Pause between a client's requests (mean)
    type: duration
    min: 1ms
    max: 10s
    default: 50ms
  - name: servers
    title: Servers
    type: integer
    min: 3
    max: 9
    default: 5

nodes:
  - name: server-{n}
    count: ${servers}
    role: server
    positions: { from: [0.75, 0.1], to: [0.75, 0.9] }
    services:
      - service: store
        config: { electionTimeout: "${electionTimeout}", heartbeat: "${heartbeat}" }
  - name: clients-{n}
    count: 2
    role: client
    positions: { from: [0.2, 0.3], to: [0.2, 0.7] }
    services:
      - service: store-load
        config: { clients: 3, keys: 4, think: "${think}", patience: 5s, lasts: 29s, requests: 1000000 }

links:
  - between: [server-*, server-*]
    latency: 2ms
    jitter: uniform 1ms
  - between: [clients-*, server-*]
    latency: 5ms
    jitter: uniform 1ms

story:
  - 4s crash server-1
  - 8s restart server-1
  - 10s crash server-2
  - 10s crash server-3
  - 14s restart server-2
  - 14s restart server-3
  - 16s partition {server-1 server-2} {server-3 server-4 server-5 clients-1 clients-2}
  - 20s heal all
  - 22s pause server-4
  - 24s resume server-4
  - 25s partition {server-5} {server-1 server-2 server-3 server-4 clients-1 clients-2}
  - 28s heal all

checks:
  - id: one-leader
    expression: holds raft.electionSafety
    shows: Each term has at most one leader.
  - id: logs-match
    expression: holds raft.logMatching
    shows: Two logs with an entry of the same index and term are equal up to it.
  - id: leader-has-all
    expression: holds raft.leaderCompleteness
    shows: Every new leader has all committed entries.
  - id: same-history
    expression: holds raft.stateMachineSafety
    shows: All servers apply the same entries in the same order.
  - id: no-write-lost
    expression: holds store.linearizable
    shows: Every read returns the latest acknowledged write.
  - id: answered
    expression: errors of store-load.request == 0
    shows: No request fails.
  - id: soon
    expression: answered 100% of store-load.request within 3s
    shows: Every request is answered within 3 seconds.
  - id: calm
    expression: highest raft.term <= 15
    shows: There are at most 15 terms.

freePlay:
  experiment: Crash the leader, and watch the others elect a new one.
  speed: 0.2
  parameters: { electionTimeout: 600ms, heartbeat: 200ms, think: 1s }
  services:
    - { nodes: server-*, service: store, config: { compactEntries: 100 } }
    - { nodes: clients-*, service: store-load, config: { clients: 1, keys: 2, readRatio: 0.3, swapRatio: 0, patience: 8s } }
  links:
    - { between: [server-*, server-*], latency: 60ms, jitter: uniform 10ms }
    - { between: [clients-*, server-*], latency: 60ms, jitter: uniform 5ms }
  keepChecks: [one-leader, logs-match, leader-has-all, same-history, no-write-lost, answered]

card:
  parameters: { servers: 5 }
  experiment:
    - text: Crash the leader, and watch the others elect a new one.
      steps: [crash leader of server-*]
    - text: >-
        When there is a new leader, crash it too. Three of five servers are still a majority, so they elect another one.
      steps: [crash leader of server-*]
      needs: [crash any 1 of server-*]
    - text: >-
        Crash a third server. Two of five cannot elect a leader or commit a write, until you restart one of the others.
      steps: [crash any 1 of server-*]
      needs: [crash any 2 of server-*]

variants:
  - id: no-sync
    title: Answers sent before data is synced, and a power failure
    breaks: no-write-lost
    services:
      - { nodes: server-*, service: store, config: { sync: "off" } }
    story:
      - 10s crash server-*
      - 11s restart server-*
  - id: no-quorum
    title: One vote is enough
    breaks: same-history
    services:
      - { nodes: server-*, service: store, config: { quorum: 1 } }
  - id: no-pre-vote
    title: No pre-vote before an election
    breaks: calm
    services:
      - { nodes: server-*, service: store, config: { preVote: "off" } }
  # Raft thesis, figure 3.7, step by step. The long latency leaves time for a fault between two steps. A server that
  # was paused longer than its election timeout becomes a candidate as soon as it is resumed.
  - id: older-term
    title: Entries of older terms committed by counting replicas
    breaks: same-history
    parameters: { electionTimeout: 500ms, heartbeat: 125ms, think: 20ms }
    services:
      - { nodes: server-*, service: store, config: { commitOldTerms: "yes", preVote: "off", batchEntries: 1 } }
    links:
      - { between: [server-*, server-*], latency: 50ms, jitter: none }
    story:
      - 4s ask server-2 "transfer server-1"
      - 4s ask server-3 "transfer server-1"
      - 4s ask server-4 "transfer server-1"
      - 4s ask server-5 "transfer server-1"
      - 5s ask server-2 "transfer server-1"
      - 5s ask server-3 "transfer server-1"
      - 5s ask server-4 "transfer server-1"
      - 5s ask server-5 "transfer server-1"
      - 6s crash server-2
      - 6300ms cut server-1 server-3
      - 6300ms cut server-1 server-4
      - 6300ms cut server-1 server-5
      - 6420ms pause server-3 server-4 server-5
      - 6500ms crash server-1
      - 8s resume server-5
      - 8100ms pause server-5
      - 9300ms resume server-5
      - 9375ms resume server-3 server-4
      - 9455ms cut server-5 server-3
      - 9455ms cut server-5 server-4
      - 9500ms crash server-5
      - 9600ms pause server-3 server-4
      - 9600ms heal server-1 server-3
      - 9600ms heal server-1 server-4
      - 9600ms restart server-1
      - 14s pause server-1
      - 15400ms resume server-1
      - 15475ms resume server-3 server-4
      - 15765ms cut server-1 server-3
      - 15765ms cut server-1 server-4
      - 15770ms crash server-1
      - 15900ms heal all
      - 15900ms restart server-5
      - 22s restart server-1 server-2
  - id: stale-reads
    title: Leader answers reads without a check that it still leads
    breaks: no-write-lost
    parameters: { think: 5ms }
    services:
      - { nodes: server-*, service: store, config: { reads: unchecked } }
      - { nodes: clients-1, service: store-load, config: { readRatio: 1 } }
    story:
      - 6s ask server-2 "transfer server-1"
      - 6s ask server-3 "transfer server-1"
      - 6s ask server-4 "transfer server-1"
      - 6s ask server-5 "transfer server-1"
      - 7s ask server-2 "transfer server-1"
      - 7s ask server-3 "transfer server-1"
      - 7s ask server-4 "transfer server-1"
      - 7s ask server-5 "transfer server-1"
      - 9s drift server-1 -800000ppm
      - 10s partition {server-1 clients-1} {server-2 server-3 server-4 server-5 clients-2}
      - 14s heal all
  - id: lease-and-drift
    title: Leader lease with a slow clock
    breaks: no-write-lost
    parameters: { think: 5ms }
    services:
      - { nodes: server-*, service: store, config: { reads: lease } }
      - { nodes: clients-1, service: store-load, config: { readRatio: 1 } }
    story:
      - 6s ask server-2 "transfer server-1"
      - 6s ask server-3 "transfer server-1"
      - 6s ask server-4 "transfer server-1"
      - 6s ask server-5 "transfer server-1"
      - 7s ask server-2 "transfer server-1"
      - 7s ask server-3 "transfer server-1"
      - 7s ask server-4 "transfer server-1"
      - 7s ask server-5 "transfer server-1"
      - 9s drift server-1 -800000ppm
      - 10s partition {server-1 clients-1} {server-2 server-3 server-4 server-5 clients-2}
      - 14s heal all
  - id: no-faults
    title: No planned faults
    story: []
  - id: few-writes
    title: Server-1 leads, about one write per second, no planned faults
    services:
      - { nodes: clients-*, service: store-load, config: { clients: 1, think: 1500ms, readRatio: 0, swapRatio: 0, patience: 2s } }
    story:
      - 1s ask server-2 "transfer server-1"
      - 1s ask server-3 "transfer server-1"
      - 1s ask server-4 "transfer server-1"
      - 1s ask server-5 "transfer server-1"
  - id: open-all-day
    title: Server-1 leads, and a few clients keep writing
    services:
      - { nodes: clients-*, service: store-load, config: { clients: 1, think: 1500ms, readRatio: 0, swapRatio: 0, patience: 2s, lasts: 24h } }
    story:
      - 1s ask server-2 "transfer server-1"
      - 1s ask server-3 "transfer server-1"
      - 1s ask server-4 "transfer server-1"
      - 1s ask server-5 "transfer server-1"

drawing:
  rows: [clients-*, server-*]
  groups: { Clients: clients-* }
