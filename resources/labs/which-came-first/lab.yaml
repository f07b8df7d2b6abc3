# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: which-came-first
title: Physical and logical clocks
shows: A fast clock makes the newer write lose; logical clocks prevent it.
topic: time-and-order
place: 1
duration: 10s

parameters:
  - name: stamp
    title: Clock that orders the writes
    type: choice
    choices: [hybrid, lamport, wall]
    default: hybrid
  - name: offset
    title: Clock skew of node B
    type: duration
    min: 0us
    max: 1min
    default: 2s
  - name: writes
    title: Further writes per node in the scenario
    type: integer
    min: 0
    max: 1000
    default: 10
  - name: period
    title: Time between two writes of a node (mean)
    type: duration
    min: 10ms
    max: 1min
    default: 400ms

nodes:
  - name: A
    role: member
    position: [0.2, 0.5]
    services: [{ service: logical-clocks, config: { stamp: "${stamp}", writes: "${writes}", period: "${period}" } }]
  - name: B
    role: member
    position: [0.8, 0.3]
    clock: { offset: "${offset}" }
    services: [{ service: logical-clocks, config: { stamp: "${stamp}", writes: "${writes}", period: "${period}" } }]
  - name: C
    role: member
    position: [0.5, 0.8]
    clock: { offset: -500ms, drift: -200ppm }
    services: [{ service: logical-clocks, config: { stamp: "${stamp}", writes: "${writes}", period: "${period}" } }]

links:
  - between: [[A, B, C], [A, B, C]]
    latency: 10ms
    jitter: uniform 30ms

story:
  - 500ms ask B write question
  - 1s ask A write answer

checks:
  - id: no-update-lost
    expression: holds clock.noUpdateLost
    shows: A write is replaced only by a newer one.
  - id: effects-after-causes
    expression: holds clock.stampsFollowCauses
    shows: Every write has a later timestamp than the writes that its node had seen.
  - id: lamport
    expression: holds clock.lamportCondition
    shows: An earlier write that influenced a later one has the smaller Lamport time.
  - id: vectors
    expression: holds clock.vectorsExact
    shows: Vector clocks show for any two writes whether one came first.
  - id: close-to-the-wall
    expression: highest clock.hybridAheadUs <= 3000000
    shows: Hybrid time is at most 3 seconds ahead of a node's clock.

freePlay:
  experiment: Write the note at B, whose clock is fast, and then at A. Then let the wall clock order the writes.
  speed: 0.2
  parameters: { period: 3s }
  links:
    - { between: [[A, B, C], [A, B, C]], latency: 60ms }
  keepChecks: [no-update-lost, effects-after-causes, lamport, vectors, close-to-the-wall]

card:
  parameters: { stamp: wall, offset: 30s, period: 1min }
  experiment:
    - text: >-
        B's clock is 30 seconds ahead. Select B and write the note, then do the same at A. A's write is newer, but it is
        lost. Then use Clock to set B right.
      steps: [ask B "*", ask A "*", clock B -30s]
    - text: Write the note at A again. Even if all clocks are right, it is lost until the time on B's write has come.
      steps: [ask A "*"]

variants:
  - id: wall-clock
    title: Node clocks decide which write wins
    breaks: no-update-lost
    parameters: { stamp: wall }
  - id: wall-clock-order
    title: Node clocks order the writes
    breaks: effects-after-causes
    parameters: { stamp: wall, writes: 0 }
  - id: very-fast
    title: Clock of node B 10 seconds fast
    breaks: close-to-the-wall
    parameters: { offset: 10s }

drawing:
  rows: [[A, B, C]]
