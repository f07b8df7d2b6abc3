# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: clock-sync
title: Clock synchronisation
shows: Nodes set their clocks over a network with varying latency.
topic: time-and-order
place: 2
duration: 30s

parameters:
  - name: algorithm
    title: Synchronisation algorithm
    type: choice
    choices: [cristian, ntp, berkeley]
    default: cristian
  - name: minDelay
    title: Minimum latency, as assumed by the nodes
    type: duration
    min: 0us
    max: 1s
    default: 5ms
  - name: period
    title: Synchronisation interval
    type: duration
    min: 10ms
    max: 10s
    default: 1s
  - name: mistake
    title: Program error
    type: choice
    choices: [none, ignore-travel, no-filter, no-tolerance]
    default: none
  - name: limit
    title: Allowed difference between clocks
    type: duration
    min: 1us
    max: 1min
    default: 200ms

nodes:
  - name: server
    role: server
    position: [0.2, 0.5]
    services:
      - service: time-sync
        config: { algorithm: "${algorithm}", minDelay: "${minDelay}", period: "${period}", limit: "${limit}", mistake: "${mistake}", settle: 10s }
  - name: fast
    role: client
    position: [0.8, 0.2]
    clock: { offset: 400ms, drift: 50ppm }
    services: [{ service: time-sync, config: { algorithm: "${algorithm}", minDelay: "${minDelay}", period: "${period}", limit: "${limit}", mistake: "${mistake}", settle: 10s } }]
  - name: slow
    role: client
    position: [0.8, 0.5]
    clock: { offset: -300ms, drift: -100ppm }
    services: [{ service: time-sync, config: { algorithm: "${algorithm}", minDelay: "${minDelay}", period: "${period}", limit: "${limit}", mistake: "${mistake}", settle: 10s } }]
  - name: wandering
    role: client
    position: [0.8, 0.8]
    clock: { offset: 250ms, walk: { step: 20ppm, limit: 100ppm, every: 1s } }
    services: [{ service: time-sync, config: { algorithm: "${algorithm}", minDelay: "${minDelay}", period: "${period}", limit: "${limit}", mistake: "${mistake}", settle: 10s } }]

links:
  - between: [server, [fast, slow, wandering]]
    latency: 5ms
    jitter: exponential 15ms

checks:
  - id: bound-kept
    expression: holds time.boundKept
    shows: When a clock is set, it differs from the server's by at most the bound that its node computes.
  - id: together
    expression: holds time.skewLimited
    shows: After the first synchronisations, all clocks stay within the allowed difference.

freePlay:
  experiment: Set the clock of the node fast a second ahead, and watch the next synchronisation correct it.
  speed: 0.05
  parameters: { period: 250ms }
  services:
    - { nodes: "*", service: time-sync, config: { settle: 2s } }
  actions:
    - { title: Synchronise a clock, nodes: fast, ask: sync }

card:
  experiment:
    - text: >-
        Cut the link to the node fast. Then choose Clock, and set that node 2 s ahead. It stays wrong until you repair
        the link.
      steps: [cut server fast, clock fast +2s]

variants:
  - id: ignore-travel
    title: Latency ignored
    breaks: bound-kept
    parameters: { mistake: ignore-travel }
  - id: wrong-minimum
    title: Assumed minimum latency too long
    breaks: bound-kept
    parameters: { minDelay: 14ms }
  - id: no-filter
    title: Slow answers not filtered out
    breaks: together
    parameters: { algorithm: ntp, mistake: no-filter, limit: 25ms }

drawing:
  columns: [server, [fast, slow, wandering]]
