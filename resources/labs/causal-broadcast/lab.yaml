# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: causal-broadcast
title: Causal message order
shows: Each node receives a question before its answer.
topic: time-and-order
place: 3
duration: 15s

parameters:
  - name: members
    title: Nodes
    type: integer
    min: 3
    max: 32
    default: 4
  - name: order
    title: Message order
    type: choice
    choices: [causal, fifo, plain]
    default: causal
  - name: answerRatio
    title: Probability that a node answers a question
    type: number
    min: 0
    max: 1
    default: 0.5
  - name: loss
    title: Share of messages lost
    type: number
    min: 0
    max: 1
    default: 0

nodes:
  - name: node-{n}
    count: ${members}
    role: member
    positions: { from: [0.1, 0.5], to: [0.9, 0.5] }
    services:
      - service: broadcast
        config: { order: "${order}", answerRatio: "${answerRatio}", posts: 20 }

links:
  - between: [node-*, node-*]
    latency: 1ms
    jitter: exponential 20ms
    fifo: false
    loss: ${loss}

checks:
  - id: causal-order
    expression: holds broadcast.causalOrder
    shows: Every node delivers causes before their effects.
  - id: everyone-is-told
    expression: holds broadcast.everyoneIsTold
    shows: Every node delivers every message once.

freePlay:
  experiment: Cut a link and post a question. Answers are held back until you heal the link and the question arrives.
  speed: 0.2
  services:
    - { nodes: node-*, service: broadcast, config: { period: 3s } }
  links:
    - { between: [node-*, node-*], latency: 30ms, jitter: exponential 60ms }
  keepChecks: [causal-order]
  checks:
    - id: few-held-back
      expression: highest broadcast.heldBack <= 30
      shows: No node has to hold back more than 30 messages.

card:
  parameters: { answerRatio: 1 }
  experiment:
    - text: >-
        Cut the link between node-1 and node-2, then post a question. node-2 misses it, and holds back the posts that
        follow it until you repair the link.
      steps: [cut node-1 node-2]

variants:
  - id: plain
    title: No message order
    breaks: causal-order
    parameters: { order: plain }
  - id: fifo
    title: Only the order of each sender
    breaks: causal-order
    parameters: { order: fifo }
  - id: lossy
    title: Lost messages that are not sent again
    breaks: everyone-is-told
    parameters: { loss: 0.02 }
    services:
      - { nodes: node-*, service: broadcast, config: { resend: "off" } }
  - id: one-question
    title: One question and one answer; a slow link
    parameters: { members: 3, answerRatio: 0 }
    services:
      - { nodes: node-*, service: broadcast, config: { posts: 0 } }
    links:
      - { between: [node-1, node-3], latency: 1s, jitter: none }
    story:
      - 1s ask node-1 "Where do we meet?"
      - 1500ms ask node-2 "At the cinema!"
