# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: gossip
title: Gossip protocol
shows: Random calls spread a rumour to all nodes despite crashes and losses.
topic: working-together
place: 3
duration: 5s

parameters:
  - name: members
    title: Nodes
    type: integer
    min: 5
    max: 200
    default: 32
  - name: mode
    title: Direction of the exchange
    type: choice
    choices: [push-pull, push, pull]
    default: push-pull
  - name: interest
    title: "Useless calls until a node stops (0: never)"
    type: integer
    min: 0
    max: 100
    default: 0
  - name: loss
    title: Share of calls lost
    type: number
    min: 0
    max: 1
    default: 0.05
  - name: roundTime
    title: Interval between calls
    type: duration
    min: 1ms
    max: 10s
    default: 100ms

nodes:
  - name: node-{n}
    count: ${members}
    role: member
    positions: { from: [0.05, 0.5], to: [0.95, 0.5] }
    services:
      - service: gossip
        config: { mode: "${mode}", interest: "${interest}", round: "${roundTime}", rounds: 45 }

switches:
  - name: hub

links:
  - between: [hub, node-*]
    latency: 2ms
    jitter: uniform 2ms
    loss: ${loss}

story:
  - 250ms crash node-3
  - 2s restart node-3

checks:
  - id: everyone-learns
    expression: holds gossip.everyoneLearns
    shows: Every node learns the rumour.
  - id: soon
    expression: highest gossip.learnedInRound <= 26
    shows: No node learns the rumour later than round 26.

freePlay:
  experiment: Crash a few nodes, then spread a rumour. It still reaches all the others.
  parameters: { roundTime: 1s }
  links:
    - { between: [hub, node-*], latency: 150ms, jitter: uniform 50ms }
  keepChecks: []
  checks:
    - id: spreads-in-time
      expression: holds gossip.spreadsInTime
      shows: Every running node learns each rumour within 30 rounds.

card:
  experiment:
    - text: >-
        Use Partition to separate node-7 and node-8 from the rest, then spread a rumour. It reaches all the others.
        Repair the fault, and those two catch up.
      steps: ["partition {node-7 node-8} {*}"]

variants:
  - id: lost-interest
    title: Nodes stop after one useless call
    breaks: everyone-learns
    parameters: { mode: push, interest: 1 }
  - id: bad-lines
    title: Most calls are lost
    breaks: soon
    parameters: { mode: push, loss: 0.65 }
  - id: no-faults
    title: No planned faults
    story: []
  - id: many-rounds
    title: No planned faults, and nodes keep calling
    services:
      - { nodes: node-*, service: gossip, config: { rounds: 10000 } }
    story: []
