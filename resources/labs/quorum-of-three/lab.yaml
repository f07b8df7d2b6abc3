# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: quorum-of-three
title: Majority with a witness
shows: A third node that only votes prevents two leaders.
topic: who-decides
place: 3
duration: 34s

parameters:
  - name: guard
    title: Condition for a takeover, besides silence
    type: choice
    choices: [none, quorum]
    default: quorum
  - name: tokens
    title: Fencing tokens in the database
    type: choice
    choices: [checked, ignored]
    default: ignored
  - name: think
    title: Pause between a customer's orders (mean)
    type: duration
    min: 20ms
    max: 10s
    default: 200ms

nodes:
  - name: server-{n}
    count: 2
    role: server
    positions: { from: [0.5, 0.2], to: [0.5, 0.8] }
    services:
      - service: pair
        config: { guard: "${guard}", timeout: 600ms }
  - name: database
    role: database
    position: [0.85, 0.5]
    services:
      - service: pair-database
        config: { tokens: "${tokens}" }
  - name: witness
    role: witness
    position: [0.65, 0.5]
    services:
      - service: pair-witness
  - name: ann-{n}
    count: 2
    role: client
    positions: { from: [0.1, 0.1], to: [0.1, 0.3] }
    services:
      - service: pair-customer
        config: { prefers: 1, think: "${think}", lasts: 33s }
  - name: bob-{n}
    count: 2
    role: client
    positions: { from: [0.1, 0.7], to: [0.1, 0.9] }
    services:
      - service: pair-customer
        config: { prefers: 2, think: "${think}", lasts: 33s }

links:
  - { between: [server-1, server-2], latency: 1ms }
  - { between: [server-*, database], latency: 2ms, jitter: uniform 1ms }
  - { between: [server-*, witness], latency: 2ms, jitter: uniform 1ms }
  - { between: [[ann-*, bob-*], server-*], latency: 8ms, jitter: uniform 4ms }

story:
  - 5s cut server-1 server-2
  - 9s cut server-1 witness
  - 14s heal all
  - 18s crash server-2
  - 22s restart server-2
  - 25s crash witness
  - 28s restart witness

checks:
  - id: no-order-lost
    expression: holds pair.noLostOrder
    shows: Every confirmed order stays in the database.
  - id: one-writer
    expression: holds pair.oneWriter
    shows: After a new leader has written, the old one can no longer write.
  - id: one-leader
    expression: holds pair.oneLeader
    shows: Each term has at most one leader.
  - id: served-when-cut
    expression: throughput of pair-customer.order >= 8 between 6s and 9s
    shows: While the link between the servers is cut, at least 8 orders per second succeed on average.
  - id: served-without-one
    expression: throughput of pair-customer.order >= 8 between 20s and 22s
    shows: While one server is down, at least 8 orders per second succeed on average.
  - id: served
    expression: throughput of pair-customer.order >= 8 after 30s
    shows: After 30 seconds, at least 8 orders per second succeed on average.

freePlay:
  experiment: Cut the link between the two servers, and then the link from the active one to the witness.
  speed: 0.2
  parameters: { think: 2s }
  services:
    - { nodes: server-*, service: pair, config: { period: 200ms } }
    - { nodes: ann-*, service: pair-customer, config: { timeout: 600ms } }
    - { nodes: bob-*, service: pair-customer, config: { timeout: 600ms } }
  links:
    - { between: [server-1, server-2], latency: 60ms }
    - { between: [server-*, [database, witness]], latency: 60ms, jitter: uniform 5ms }
    - { between: [[ann-*, bob-*], server-*], latency: 60ms, jitter: uniform 5ms }
  checks:
    - id: confirmed
      expression: errors of pair-customer.order == 0
      shows: Every order is confirmed.

card:
  experiment:
    - text: Cut the link between the two servers, and server-1 stays active.
      steps: [cut server-1 server-2]
    - text: Cut the link from server-1 to the witness too. Now server-2 gets the majority, and takes over.
      steps: [cut server-1 witness]
      needs: [cut server-1 server-2]
    - text: Crash the witness. Neither server has a majority now, so no order is confirmed.
      steps: [crash witness]
      needs: [cut server-1 server-2]
  keywords: [quorum]

variants:
  - id: no-third-vote
    title: No votes
    breaks: no-order-lost
    parameters: { guard: none }
  - id: one-vote-is-enough
    title: One vote is enough
    breaks: no-order-lost
    services:
      - { nodes: server-*, service: pair, config: { votes: 1 } }
  - id: forgetful-witness
    title: Witness forgets its vote in a crash
    breaks: one-leader
    services:
      - { nodes: witness, service: pair-witness, config: { mistake: forgets } }
    story:
      - 5s cut server-1 server-2
      - 5s cut server-1 witness
      - 8s cut server-2 witness
      - 8s crash witness
      - 8200ms restart witness
      - 8300ms heal server-1 witness
      - 14s heal all
  - id: sleeper
    title: Leader paused until another one is elected
    breaks: no-order-lost
    parameters: { think: 50ms }
    story:
      - 5s pause server-1
      - 8s resume server-1
  - id: no-faults
    title: No planned faults
    story: []
  - id: open-all-day
    title: No planned faults, and customers keep ordering
    services:
      - { nodes: ann-*, service: pair-customer, config: { lasts: 24h } }
      - { nodes: bob-*, service: pair-customer, config: { lasts: 24h } }
    story: []

drawing:
  columns: [[ann-*, bob-*], server-*, [database, witness]]
