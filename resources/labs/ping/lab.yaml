# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: ping
title: Ping
shows: Two nodes exchange messages over one link.
topic: the-lab-itself
place: 1
duration: 10s

parameters:
  - name: latency
    title: Link latency, one way
    type: duration
    min: 1us
    max: 10s
    default: 10ms
  - name: loss
    title: Share of messages lost
    type: number
    min: 0
    max: 1
    default: 0
  - name: period
    title: Ping interval
    type: duration
    min: 1ms
    max: 1min
    default: 1s
  - name: timeout
    title: Time until a ping counts as lost
    type: duration
    min: 1ms
    max: 1min
    default: 500ms

nodes:
  - name: client-1
    role: client
    position: [0.2, 0.5]
    services:
      - service: ping
        config: { peer: server-1, period: "${period}", timeout: "${timeout}" }
  - name: server-1
    role: server
    position: [0.8, 0.5]
    services:
      - service: echo

links:
  - between: [client-1, server-1]
    latency: ${latency}
    jitter: uniform 2ms
    loss: ${loss}

checks:
  - id: every-ping-answered
    expression: errors of ping == 0
    shows: No ping fails.
  - id: round-trip
    expression: answered 99% of ping within 25ms
    shows: At least 99% of the pings are answered within 25 ms.

freePlay:
  experiment: Cut the link, and later crash the server instead. The client cannot tell the difference.
  speed: 0.1
  parameters: { latency: 40ms, period: 300ms, timeout: 250ms }
  keepChecks: [every-ping-answered]
  checks:
    - id: quick
      expression: answered 100% of ping within 100ms
      shows: Every ping is answered within 100 ms.

card:
  experiment:
    - text: >-
        Cut the link, and the pings fail. Repair it, and crash the server instead. The client cannot tell the
        difference.
      steps: [cut client-1 server-1, crash server-1]

variants:
  - id: lossy
    title: Link with 20% message loss
    breaks: every-ping-answered
    parameters: { loss: 0.2, period: 100ms }
  - id: far-away
    title: Server on another continent
    breaks: round-trip
    parameters: { latency: 80ms }
  - id: cut
    title: Link cut for 2 seconds
    breaks: every-ping-answered
    story:
      - 3s cut client-1 server-1
      - 5s heal client-1 server-1

drawing:
  columns: [client-*, server-*]
