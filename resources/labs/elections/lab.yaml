# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: elections
title: Bully and ring elections
shows: Five nodes elect a new leader after a crash.
topic: who-decides
place: 4
duration: 12s

parameters:
  - name: members
    title: Nodes
    type: integer
    min: 5
    max: 32
    default: 5
  - name: algorithm
    title: Election algorithm
    type: choice
    choices: [bully, ring]
    default: bully
  - name: answerTimeout
    title: Timeout for an answer
    type: duration
    min: 1ms
    max: 2s
    default: 100ms
  - name: latency
    title: Link latency
    type: duration
    min: 1us
    max: 1s
    default: 5ms
  - name: mistake
    title: Program error
    type: choice
    choices: [none, impatient, same-identity]
    default: none

nodes:
  - name: node-{n}
    count: ${members}
    role: member
    positions: { from: [0.1, 0.5], to: [0.9, 0.5] }
    services:
      - service: elections
        config: { algorithm: "${algorithm}", answerTimeout: "${answerTimeout}", mistake: "${mistake}" }

links:
  - between: [node-*, node-*]
    latency: ${latency}
    jitter: uniform 5ms

story:
  - 4s crash node-5
  - 8s restart node-5

checks:
  - id: one-leader-a-round
    expression: holds election.oneLeaderARound
    shows: Each election has at most one winner.
  - id: messages
    expression: holds election.messagesAsInTheBook
    shows: Every election needs at most the expected number of messages.
  - id: taken-over
    expression: highest election.leader of node-1 >= 4 between crash node-5 and crash node-5 + 2s
    shows: Within two seconds of node-5's crash, node-1 follows node-4 or a higher node.

freePlay:
  experiment: Crash the leader and watch the election. Then restart it, and it takes over again.
  speed: 0.1
  parameters: { latency: 30ms }
  services:
    - { nodes: node-*, service: elections, config: { coordinatorTimeout: 3s } }
  keepChecks: [one-leader-a-round, messages]

card:
  experiment:
    - text: Crash the leader and watch the election. Then restart it, and it takes over again.
      steps: [crash leader of node-*]

variants:
  - id: impatient
    title: Candidates do not wait for answers
    breaks: one-leader-a-round
    parameters: { mistake: impatient }
  - id: too-far-away
    title: Latency longer than the timeout (bully)
    breaks: one-leader-a-round
    parameters: { latency: 80ms }
  - id: same-identity
    title: Two nodes with the same id (ring)
    breaks: one-leader-a-round
    parameters: { algorithm: ring, mistake: same-identity }
  - id: cut-in-two
    title: Partition with an election on each side
    breaks: one-leader-a-round
    story:
      - 4s partition {node-1 node-2} {node-3 node-4 node-5}
      - 6s crash node-5
  - id: no-faults
    title: No planned faults
    story: []
