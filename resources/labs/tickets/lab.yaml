# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: tickets
title: No ticket twice
shows: >
  Three clients take numbered tickets from one server. The server crashes and starts again. It goes on with the next
  number, because it saves its count on disk before it answers.
topic: the-lab-itself
place: 3
duration: 10s

parameters:
  - name: storage
    title: Where the server saves its count
    type: choice
    choices: [disk, memory]
    default: disk
  - name: period
    title: Time between two tickets of a client
    type: duration
    min: 10ms
    max: 10s
    default: 500ms
  - name: clients
    title: Clients
    type: integer
    min: 1
    max: 12
    default: 3

nodes:
  - name: client-{n}
    count: ${clients}
    role: client
    positions: { from: [0.2, 0.2], to: [0.2, 0.8] }
    services:
      - service: ticket-client
        config: { server: server, period: "${period}" }
  - name: server
    role: server
    position: [0.8, 0.5]
    services:
      - service: ticket-server
        config: { storage: "${storage}" }

links:
  - between: [client-*, server]
    latency: 5ms
    jitter: uniform 2ms

story:
  - 4s crash server
  - 5s restart server

checks:
  - id: no-ticket-twice
    expression: holds tickets.unique
    shows: No ticket is given twice.
  - id: goes-on
    expression: errors of ticket == 0 after restart server + 1s
    shows: From one second after the restart, no request for a ticket fails.

freePlay:
  experiment: Crash the server and restart it. It continues with the next number.
  speed: 0.2
  parameters: { period: 1s }
  links:
    - { between: [client-*, server], latency: 60ms, jitter: uniform 40ms }
  keepChecks: [no-ticket-twice]

card:
  parameters: { storage: memory }
  experiment:
    - text: The server keeps its count only in memory. Crash it and repair it, and it hands out the same tickets again.
      steps: [crash server]

variants:
  - id: in-memory
    title: The server keeps its count only in memory
    breaks: no-ticket-twice
    parameters: { storage: memory }
  - id: no-faults
    title: No planned faults
    story: []

drawing:
  columns: [client-*, server]
