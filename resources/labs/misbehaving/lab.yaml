# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: misbehaving
title: Isolating faulty programs
shows: A program hangs or uses all memory; only its node stops.
topic: the-lab-itself
place: 2
duration: 10s

parameters:
  - name: habit
    title: Program error
    type: choice
    choices: [none, loop, allocate, throw, oversize]
    default: none
  - name: after
    title: Time from the first start to the error
    type: duration
    min: 0s
    max: 4s
    default: 3s

nodes:
  - name: watcher
    role: client
    position: [0.2, 0.5]
    services:
      - service: ping
        config: { peer: good, period: 100ms, timeout: 50ms }
  - name: good
    role: server
    position: [0.8, 0.3]
    services:
      - service: echo
  - name: bad
    role: server
    position: [0.8, 0.7]
    services:
      - service: echo
      - service: misbehaving
        config: { habit: "${habit}", after: "${after}", peer: watcher }

links:
  - between: [watcher, [good, bad]]
    latency: 1ms
    jitter: uniform 200us

story:
  - 6s restart bad

checks:
  - id: nobody-is-stopped
    expression: crashes of * == 0 before 5s
    shows: No node stops before the planned restart.
  - id: nobody-else-notices
    expression: errors of ping at watcher == 0
    shows: No ping from the watcher fails.
  # This lab expects program errors on one node. This check replaces the check for program errors that every run has.
  - id: the-others-go-on
    expression: programErrors of watcher good == 0
    shows: No program fails on the other nodes.

freePlay:
  experiment: Hang the program. Only its node stops, and the pings between the others continue.
  speed: 0.1
  parameters: { after: 500ms }
  services:
    - { nodes: watcher, service: ping, config: { period: 300ms, timeout: 250ms } }
  links:
    - { between: [watcher, [good, bad]], latency: 40ms }
  actions:
    - { title: Hang the program, nodes: bad, ask: loop }
    - { title: Use all memory, nodes: bad, ask: allocate }
    - { title: Throw an error, nodes: bad, ask: throw }
  keepChecks: [nobody-else-notices, the-others-go-on]
  checks:
    - id: no-node-stops
      expression: crashes of * == 0
      shows: No node stops.

card:
  experiment:
    - text: >-
        Let the program on bad throw an error. Only that node stops, and the pings go on. They fail only when you crash
        good too.
      steps: [ask bad "throw", crash good]

variants:
  - id: loops
    title: Endless loop
    breaks: nobody-is-stopped
    parameters: { habit: loop }
  - id: allocates
    title: Use of all memory
    breaks: nobody-is-stopped
    parameters: { habit: allocate }
  - id: throws
    title: Uncaught exception
    breaks: nobody-is-stopped
    parameters: { habit: throw }
  - id: no-faults
    title: No planned faults
    story: []

drawing:
  columns: [watcher, [good, bad]]
