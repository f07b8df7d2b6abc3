# yaml-language-server: $schema=../../../lab.schema.json
format: 1
id: tickets-program
title: Ticket server
shows: A program keeps its promise across a crash only if it syncs before it replies.
duration: 5s

nodes:
  - name: server
    role: server
    services:
      - service: ./server.ts
  - name: client
    role: client
    services:
      - service: ./judge.ts
        judge: true
        config: { server: server, ticketsNeeded: 10 }

links:
  - between: [client, server]
    latency: 10ms

story:
  - 2s crash server
  - 2.5s restart server

checks:
  - id: no-ticket-twice
    expression: holds program.judge
    shows: The client gets enough tickets, and no number twice.

search:
  seeds: 100
  faults: [crash, loss]
