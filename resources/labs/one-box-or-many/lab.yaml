# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: one-box-or-many
title: Shared memory or messages
shows: Threads and separate nodes do the same work; compare speed and crashes.
topic: sharing-load
place: 3
duration: 8s

parameters:
  - name: increments
    title: Increments of the shared counter
    type: integer
    min: 1
    max: 5000
    default: 400
  - name: partWork
    title: Processor time per part
    type: duration
    min: 1ms
    max: 2s
    default: 200ms
  - name: cores
    title: Threads that share memory, one per core
    type: integer
    min: 2
    max: 64
    default: 4
  - name: workers
    title: Nodes that exchange messages
    type: integer
    min: 2
    max: 32
    default: 4
  - name: atomics
    title: Atomic increments of the threads
    type: choice
    choices: ["on", "off"]
    default: "on"
  - name: latency
    title: Latency between nodes, one way
    type: duration
    min: 1us
    max: 100ms
    default: 250us
  - name: loss
    title: Share of messages lost
    type: number
    min: 0
    max: 0.5
    default: 0.02

nodes:
  - name: box
    role: server
    cores: ${cores}
    position: [0.14, 0.5]
    services:
      - service: coupling-box
        config: { increments: "${increments}", partWork: "${partWork}", threads: "${cores}", atomics: "${atomics}" }
  - name: lead
    role: coordinator
    position: [0.5, 0.5]
    services:
      - service: coupling-lead
        config: { increments: "${increments}", partWork: "${partWork}" }
  - name: worker-{n}
    count: ${workers}
    role: worker
    positions: { from: [0.85, 0.1], to: [0.85, 0.9] }
    services:
      - service: coupling-worker
        config: { lead: lead }

links:
  - between: [lead, [worker-*, box]]
    latency: ${latency}
    jitter: uniform 100us
    loss: ${loss}

story:
  - 300ms crash box
  - 500ms restart box
  - 1200ms crash worker-2
  - 3s restart worker-2

checks:
  - id: right-answer
    expression: holds coupling.rightAnswer
    shows: Threads and nodes both compute the correct results.
  - id: finishes
    expression: holds coupling.finishes
    shows: All work finishes, even after crashes.
  - id: little-redone
    expression: holds coupling.littleRedone
    shows: After a crash, nodes repeat only the unfinished parts.
  - id: memory-is-quick
    expression: answered 100% of coupling.counter at box within 5ms
    shows: The threads finish the counter within 5 ms.
  - id: messages-are-slow
    expression: p50 of coupling.counter at lead >= 50ms
    shows: The nodes need at least 50 ms for the counter.

freePlay:
  experiment: Crash a worker during the sum, and the others take over. Then crash box, and all its work is lost.
  speed: 0.2
  parameters: { increments: 40, latency: 60ms, loss: 0 }
  services:
    - { nodes: lead, service: coupling-lead, config: { patience: 600ms } }
    - { nodes: worker-*, service: coupling-worker, config: { patience: 300ms } }
  keepChecks: [right-answer, little-redone]
  checks:
    - id: sum-finishes
      expression: answered 100% of coupling.sum at lead within 20s
      shows: The nodes finish every sum within 20 seconds.

card:
  parameters: { increments: 1 }
  experiment:
    - text: Crash worker-2, and the other workers take over its parts.
      steps: [crash worker-2]
    - text: Crash box. All its threads stop at once, and nothing takes over.
      steps: [crash box]
    - text: Crash lead. The other workers are still up, but they get no more parts, so no sum finishes.
      steps: [crash lead]

variants:
  - id: no-atomics
    title: No atomic increments
    breaks: right-answer
    parameters: { atomics: "off" }
  - id: counted-each-time
    title: Repeated requests counted again
    breaks: right-answer
    parameters: { loss: 0.05 }
    services:
      - { nodes: lead, service: coupling-lead, config: { steps: counted-each-time } }
  - id: nobody-takes-over
    title: Work of a crashed node not reassigned
    breaks: finishes
    services:
      - { nodes: lead, service: coupling-lead, config: { onSilence: wait } }
  - id: start-over
    title: All nodes start again after a crash
    breaks: little-redone
    services:
      - { nodes: lead, service: coupling-lead, config: { onSilence: start-over } }
  - id: box-stays-dead
    title: No restart of the node with threads
    breaks: finishes
    story:
      - 300ms crash box
  - id: no-faults
    title: No planned faults
    parameters: { loss: 0 }
    story: []

drawing:
  columns: [box, lead]
