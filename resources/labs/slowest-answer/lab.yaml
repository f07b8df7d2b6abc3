# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: slowest-answer
title: Search on many servers
shows: A search needs an answer from each of 100 servers. Sending late requests again makes it fast.
topic: sharing-load
place: 3
duration: 12s

parameters:
  - name: servers
    title: Servers, with a part of the index each
    type: integer
    min: 1
    max: 200
    default: 100
  - name: repeatAfter
    title: When a request is sent again (percentile of the usual duration)
    type: choice
    choices: ["off", p50, p90, p95, p99]
    default: p95
  - name: slowRatio
    title: Ratio of slow answers of each server
    type: number
    min: 0
    max: 1
    default: 0.01

nodes:
  - name: search
    role: front
    position: [0.15, 0.5]
    services:
      - service: search
        config: { servers: server-*, queries: 200, period: 50ms, repeatAfter: "${repeatAfter}" }
  - name: server-{n}
    count: ${servers}
    role: server
    positions: { from: [0.85, 0.05], to: [0.85, 0.95] }
    services:
      - service: search-server
        config: { usual: 10ms, slow: 1s, slowRatio: "${slowRatio}" }

links:
  - between: [search, server-*]
    latency: 500us
    jitter: uniform 100us

checks:
  - id: fast
    expression: answered 95% of query within 100ms
    shows: At least 95% of the queries are answered within 100 ms.
  - id: complete
    expression: holds search.complete
    shows: Every answer has the pages of all parts of the index.
  - id: no-errors
    expression: errors of query == 0
    shows: No query fails.

freePlay:
  experiment: Crash a server, and the next one answers for it. Then crash that one too.
  speed: 0.2
  services:
    - { nodes: search, service: search, config: { period: 1s, timeout: 2s } }
    - { nodes: server-*, service: search-server, config: { slow: 700ms } }
  links:
    - { between: [search, server-*], latency: 60ms }
  keepChecks: [complete, no-errors]
  checks:
    - id: mostly-fast
      expression: answered 75% of query within 400ms before 20s
      shows: In the first 20 seconds, at least 75% of the queries are answered within 400 ms.

card:
  experiment:
    - text: Crash server-1, and server-2 answers for it.
      steps: [crash server-1]
    - text: Crash server-2 as well. One part is now missing, so every search fails.
      steps: [crash server-2]
      needs: [crash server-1]
    - text: >-
        Restart both servers. Then crash server-1 and server-3. They are not neighbours, so the searches still succeed.
      steps: [restart server-1 server-2, crash server-1 server-3]
      needs: [crash server-1 server-2]

variants:
  - id: no-second-request
    title: No request is sent again
    breaks: fast
    parameters: { repeatAfter: "off" }
