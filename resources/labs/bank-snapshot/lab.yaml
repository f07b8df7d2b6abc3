# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: bank-snapshot
title: Distributed snapshots
shows: A snapshot finds the correct total while money is being transferred.
topic: time-and-order
place: 4
duration: 6s

parameters:
  - name: branches
    title: Bank branches
    type: integer
    min: 2
    max: 32
    default: 5
  - name: latency
    title: Link latency
    type: duration
    min: 1us
    max: 1s
    default: 20ms
  - name: mistake
    title: Program error
    type: choice
    choices: [none, no-markers, forget-channels]
    default: none

nodes:
  - name: branch-{n}
    count: ${branches}
    role: branch
    positions: { from: [0.1, 0.5], to: [0.9, 0.5] }
    services:
      - service: snapshot
        config: { balance: 1000, transfers: 250, transferPeriod: 20ms, snapshots: 5, snapshotPeriod: 700ms, mistake: "${mistake}" }

links:
  - between: [branch-*, branch-*]
    latency: ${latency}
    jitter: exponential 20ms

checks:
  - id: total-constant
    expression: holds snapshot.totalConstant
    shows: Every snapshot shows the correct total.
  - id: all-finish
    expression: holds snapshot.allFinish
    shows: Every snapshot finishes.
  - id: messages
    expression: holds snapshot.markersAsInTheBook
    shows: Every snapshot needs one marker per link and direction.

freePlay:
  experiment: Take a snapshot and follow its markers. Then cut a link and take another one.
  speed: 0.2
  parameters: { latency: 50ms }
  services:
    - { nodes: branch-*, service: snapshot, config: { transferPeriod: 300ms, snapshotPeriod: 2s } }
  actions:
    - { title: Take a snapshot, nodes: branch-1, ask: snapshot }
  keepChecks: [total-constant, messages]
  checks:
    - id: finishes-in-time
      expression: answered 100% of snapshot within 5s
      shows: Every snapshot finishes within 5 seconds.

card:
  experiment:
    - text: >-
        Cut the link between branch-1 and branch-2, then take a snapshot. A marker is lost, so the snapshot never
        finishes.
      steps: [cut branch-1 branch-2]

variants:
  - id: no-markers
    title: No markers
    breaks: total-constant
    parameters: { mistake: no-markers }
  - id: forget-channels
    title: Money in transit not counted
    breaks: total-constant
    parameters: { mistake: forget-channels }
  - id: overtaking
    title: Links that change the message order
    breaks: total-constant
    links:
      - { between: [branch-*, branch-*], fifo: false }
  - id: lost-marker
    title: Link cut while a marker is in transit
    breaks: all-finish
    story:
      - 690ms cut branch-1 branch-2
  - id: many-snapshots
    title: Transfers and snapshots keep going
    services:
      - { nodes: branch-*, service: snapshot, config: { transfers: 100000, snapshots: 1000 } }
