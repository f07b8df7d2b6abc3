# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: paxos
title: Paxos
shows: >
  Two proposers want different values, and three acceptors choose one. The first proposer and an acceptor crash, but the
  second proposer finds the chosen value and keeps it.
topic: who-decides
place: 7
duration: 12s

parameters:
  - name: acceptors
    title: Acceptors
    type: integer
    min: 3
    max: 9
    default: 3
  - name: proposes
    title: When the proposers begin
    type: choice
    choices: [repeatedly, once, on-request]
    default: repeatedly
  - name: pause
    title: Pause between a proposer's two phases
    type: duration
    min: 0s
    max: 2s
    default: 0s
  - name: backoff
    title: Longest random wait before a retry
    type: duration
    min: 0s
    max: 10s
    default: 500ms
  - name: promises
    title: Where the acceptors keep their promises
    type: choice
    choices: [disk, memory]
    default: disk
  - name: mistake
    title: Error in the proposers
    type: choice
    choices: [none, own-value]
    default: none

nodes:
  - name: ann
    role: member
    position: [0.15, 0.25]
    services:
      - service: paxos-proposer
        config: { value: pizza, start: 1s, proposes: "${proposes}", pause: "${pause}", backoff: "${backoff}", mistake: "${mistake}" }
  - name: bob
    role: member
    position: [0.15, 0.75]
    services:
      - service: paxos-proposer
        config: { value: sushi, start: 1600ms, proposes: "${proposes}", pause: "${pause}", backoff: "${backoff}", mistake: "${mistake}" }
  - name: acceptor-{n}
    count: ${acceptors}
    role: server
    positions: { from: [0.85, 0.1], to: [0.85, 0.9] }
    services:
      - service: paxos-acceptor
        config: { promises: "${promises}" }

# Without jitter, proposers that interrupt each other keep their rhythm.
links:
  - { between: [ann, acceptor-*], latency: 50ms }
  - { between: [bob, acceptor-*], latency: 50ms }

story:
  - 1400ms crash ann
  - 1400ms crash acceptor-1
  - 6s restart acceptor-1
  - 7s restart ann

checks:
  - id: one-value
    expression: holds paxos.agreement
    shows: Only one value is ever chosen.
  - id: decides
    expression: throughput of paxos.proposal > 0
    shows: A proposer learns which value is chosen.

freePlay:
  experiment: Can you get sushi chosen too? Crashes alone will not do it. Wipe the disks of acceptors while they are down.
  speed: 0.2
  actions:
    - { title: Ann proposes, nodes: ann, ask: propose }
    - { title: Bob proposes, nodes: bob, ask: propose }
  keepChecks: [one-value]

card:
  parameters: { proposes: on-request }
  experiment:
    - text: >-
        Let Ann propose pizza. When it is chosen, crash Ann and one acceptor, and let Bob propose. He wants sushi, but
        which value does he get?
      steps: [crash ann, crash any 1 of acceptor-*]

variants:
  - id: own-value
    title: Proposers ignore the values in the promises
    breaks: one-value
    parameters: { mistake: own-value }
  - id: forgotten-promise
    title: An acceptor forgets its promise
    breaks: one-value
    parameters: { promises: memory, pause: 1s, proposes: once }
    # acceptor-2 restarts after both prepares, and before both accepts.
    story:
      - 500ms cut bob acceptor-1
      - 1800ms crash acceptor-2
      - 1900ms restart acceptor-2
  - id: duel
    title: The proposers keep interrupting each other
    breaks: decides
    parameters: { pause: 1s, backoff: 0s, proposes: once }
    story: []
  - id: no-faults
    title: No planned faults
    story: []

drawing:
  columns: [[ann, bob], acceptor-*]
