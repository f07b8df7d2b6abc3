# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: deadlock
title: Deadlock detection
shows: Nodes wait for each other in a cycle until a probe finds it.
topic: working-together
place: 2
duration: 30s

parameters:
  - name: members
    title: Nodes
    type: integer
    min: 2
    max: 32
    default: 5
  - name: detector
    title: Detection method
    type: choice
    choices: [probes, timeout, "off"]
    default: probes
  - name: lockOrder
    title: Order in which locks are taken
    type: choice
    choices: [random, ascending]
    default: random
  - name: patience
    title: Waiting time until a node starts detection
    type: duration
    min: 1ms
    max: 10s
    default: 100ms

nodes:
  - name: node-{n}
    count: ${members}
    role: member
    positions: { from: [0.1, 0.5], to: [0.9, 0.5] }
    services:
      - service: deadlock
        config: { detector: "${detector}", lockOrder: "${lockOrder}", patience: "${patience}", rounds: 20 }

links:
  - between: [node-*, node-*]
    latency: 1ms
    jitter: uniform 3ms

checks:
  - id: none-left
    expression: holds deadlock.noneLeft
    shows: No deadlock remains at the end.
  - id: none-imagined
    expression: holds deadlock.noneImagined
    shows: Every reported deadlock is real.
  - id: messages
    expression: holds deadlock.probesAsInTheBook
    shows: The probe that finds a cycle crosses each of its edges once.

freePlay:
  experiment: Let two nodes lock all resources at the same time, and watch a probe find the cycle.
  speed: 0.05
  services:
    - { nodes: node-*, service: deadlock, config: { think: 400ms } }
  links:
    - { between: [node-*, node-*], latency: 13ms, jitter: uniform 4ms }
  keepChecks: [none-imagined, messages]
  checks:
    - id: tasks-finish
      expression: answered 100% of deadlock.work within 20s
      shows: Every task finishes within 20 seconds.

card:
  parameters: { patience: 500ms }
  experiment:
    - text: >-
        Pause the run. Select three nodes in turn, and let each lock all resources. Press Play: they wait in a cycle,
        until a probe finds it.
      steps: [ask any 3 of node-* "lock*"]

variants:
  - id: nobody-looks
    title: No deadlock detection
    breaks: none-left
    parameters: { detector: "off" }
  - id: impatient
    title: Long waits reported as deadlocks
    breaks: none-imagined
    parameters: { detector: timeout, patience: 30ms }
