# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: mutual-exclusion
title: Mutual exclusion
shows: Seven nodes share one resource; compare four algorithms.
topic: working-together
place: 1
duration: 10s

parameters:
  - name: members
    title: Nodes
    type: integer
    min: 2
    max: 57
    default: 7
  - name: algorithm
    title: Algorithm
    type: choice
    choices: [ricart-agrawala, central, token-ring, maekawa]
    default: ricart-agrawala
  - name: think
    title: Pause between two uses (mean)
    type: duration
    min: 0us
    max: 10s
    default: 100ms
  - name: hold
    title: Duration of one use
    type: duration
    min: 1us
    max: 1s
    default: 10ms
  - name: entries
    title: Uses per node in the scenario
    type: integer
    min: 0
    max: 1000
    default: 20
  - name: mistake
    title: Program error
    type: choice
    choices: [none, never-defer, split-quorums, no-inquiry, two-tokens]
    default: none

nodes:
  - name: node-{n}
    count: ${members}
    role: member
    positions: { from: [0.1, 0.5], to: [0.9, 0.5] }
    services:
      - service: mutual-exclusion
        config: { algorithm: "${algorithm}", think: "${think}", hold: "${hold}", entries: "${entries}", mistake: "${mistake}" }

links:
  - between: [node-*, node-*]
    latency: 1ms
    jitter: uniform 2ms

checks:
  - id: one-at-a-time
    expression: holds mutex.oneAtATime
    shows: At most one node uses the resource at a time.
  - id: everyone-enters
    expression: holds mutex.everyoneEnters
    shows: Every node that requests the resource gets it, unless that node crashes.
  - id: messages
    expression: holds mutex.messagesAsInTheBook
    shows: Every use needs the expected number of messages.

freePlay:
  experiment: Crash any node. The others cannot enter without its permission, until you restart it.
  speed: 0.1
  parameters: { think: 3s, hold: 80ms }
  links:
    - { between: [node-*, node-*], latency: 25ms, jitter: uniform 10ms }
  keepChecks: [one-at-a-time, messages]
  checks:
    - id: enters-in-time
      expression: answered 100% of mutex.wait within 10s
      shows: Every node that requests the resource gets it within 10 seconds.

card:
  experiment:
    - text: Crash any node. The others cannot enter without its permission, until you restart it.
      steps: [crash any 1 of node-*]

variants:
  - id: never-defer
    title: Every request is granted immediately
    breaks: one-at-a-time
    parameters: { mistake: never-defer }
  - id: split-quorums
    title: Quorums without a common node
    breaks: one-at-a-time
    parameters: { algorithm: maekawa, mistake: split-quorums }
  - id: two-tokens
    title: Two tokens
    breaks: one-at-a-time
    parameters: { algorithm: token-ring, mistake: two-tokens, think: 1ms }
  - id: no-inquiry
    title: Votes cannot be taken back
    breaks: everyone-enters
    parameters: { algorithm: maekawa, mistake: no-inquiry, think: 1ms }
  - id: silent-member
    title: Crash of a node whose permission is needed
    breaks: everyone-enters
    addStory:
      - 500ms crash node-2
