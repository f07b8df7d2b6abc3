# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: github-2012
title: "GitHub 2012: a split brain"
shows: The network freezes. A standby file server takes over, but its order to switch off the active one is lost.
topic: real-outages
place: 4
duration: 10s

incident:
  happened: >-
    On 22 December 2012, work on a switch froze GitHub's network for 90 seconds. Standby file servers missed the
    heartbeats of their partners, sent orders to switch them off, and began to take over. Some of these orders were lost,
    so both servers of a pair believed that they were active. When the network returned, they switched each other off.
    The repair took more than five hours.
  fix: >-
    GitHub decided to put the file servers into maintenance mode before any work on its switches. They then keep
    working, but never take over automatically.
  simplified: >-
    There is one pair, and two links are cut for 4 seconds. A shared database stands for the mirrored disk, and orders
    stand for changes to files. Here both servers go on to write, which GitHub's report names only as the danger. They
    do not switch each other off afterwards. A timeout of one hour stands for the maintenance mode.
  source: https://github.com/blog/1364-downtime-last-saturday

parameters:
  - name: takeoverAfter
    title: Silence before a takeover; 1h is the maintenance mode
    type: choice
    choices: [600ms, 1h]
    default: 600ms

nodes:
  - name: server-{n}
    count: 2
    role: server
    positions: { from: [0.35, 0.15], to: [0.35, 0.85] }
    services:
      - { service: pair, config: { guard: stonith, timeout: "${takeoverAfter}" } }
      - service: power-supply
  - name: board-{n}
    count: 2
    role: power
    positions: { from: [1, 0], to: [1, 1] }
    services:
      - service: bmc
  - name: power
    role: power
    position: [0.85, 0.5]
    services:
      - { service: power-switch, config: { noAnswer: "off" } }
  - name: disk
    role: database
    position: [0, 0.5]
    services:
      - { service: pair-database, config: { tokens: ignored } }
  - name: ann
    role: client
    position: [0, 0]
    services:
      - { service: pair-customer, config: { prefers: 1, think: 200ms } }
  - name: bob
    role: client
    position: [0, 1]
    services:
      - { service: pair-customer, config: { prefers: 2, think: 200ms } }

links:
  - { between: [server-1, server-2], latency: 1ms }
  - { between: [server-*, [disk, power]], latency: 2ms, jitter: uniform 1ms }
  - { between: [power, board-*], latency: 2ms }
  - { between: [board-1, server-1], latency: 500us }
  - { between: [board-2, server-2], latency: 500us }
  - { between: [[ann, bob], server-*], latency: 8ms, jitter: uniform 4ms }

scenario:
  - 3s cut server-1 server-2 for 4s
  - 3s cut power board-1 for 4s

checks:
  - id: one-writer
    expression: holds pair.oneWriter
    shows: After a takeover, the old server no longer writes.

freePlay:
  experiment: Cut the link between power and board-1, and then the link between the two servers.

card:
  experiment:
    - text: >-
        Cut the link between power and board-1, and then the link between the two servers. Both become active, and write
        to the same disk.
      steps: [cut power board-1, cut server-1 server-2]

variants:
  - id: maintenance-mode
    title: "GitHub's fix: no automatic takeover during the work"
    fixes: one-writer
    parameters: { takeoverAfter: 1h }
  - id: no-faults
    title: No planned faults
    scenario: []

drawing:
  columns: [[ann, bob], server-*, [board-1, disk, board-2], power]
