# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: exercise-load-balancer
title: A load balancer with health checks
shows: A balancer shares requests among three backends, and avoids those that have crashed.
duration: 19s

nodes:
  - name: visitor
    role: client
    services:
      - service: exercise-balancing-judge
        config:
          balancer: balancer
          backends: [web-1, web-2, web-3]
          until: 4s
          burstGap: 3ms
          crashes: also-repeated
          outage: 12s
  - name: balancer
    role: balancer
    services:
      - service: ./load-balancer.js
        config: { backends: [web-1, web-2, web-3] }
  - name: web-{n}
    count: 3
    role: web
    services:
      - service: exercise-backend

links:
  - between: [[visitor, web-*], balancer]
    latency: 2ms
    jitter: uniform 1ms

# After 4 s the judge draws crashes from the seed, and these lines carry them out.
scenario:
  - whenever facts exercise.fault with action=crash with target=web-1 >= 1 then crash web-1
  - whenever facts exercise.fault with action=crash with target=web-2 >= 1 then crash web-2
  - whenever facts exercise.fault with action=crash with target=web-3 >= 1 then crash web-3
  - whenever delivered work to web-1 >= 1 between fact exercise.fault with action=crash-at-work with target=web-1 and restart web-1 then crash web-1
  - whenever delivered work to web-2 >= 1 between fact exercise.fault with action=crash-at-work with target=web-2 and restart web-2 then crash web-2
  - whenever delivered work to web-3 >= 1 between fact exercise.fault with action=crash-at-work with target=web-3 and restart web-3 then crash web-3
  - whenever facts exercise.fault with action=restart with target=web-1 >= 1 then restart web-1
  - whenever facts exercise.fault with action=restart with target=web-2 >= 1 then restart web-2
  - whenever facts exercise.fault with action=restart with target=web-3 >= 1 then restart web-3

checks:
  - id: answered
    expression: holds balancing.answered
    shows: While a backend is running, every request gets its result within 1 s.
  - id: avoids-crashed
    expression: holds balancing.avoidsCrashed
    shows: From 500 ms after a crash, no request waits for the crashed backend.
  - id: shared
    expression: holds balancing.shared
    shows: Running backends share the requests, and do each one once.

search:
  seeds: 100
  faults: [crash]
  nodes: [web-*]
  faultsMax: 8
  faultDuration: 1200ms
  faultsUntil: 3300ms
  # Only built-in backends crash, so the exact end of a crash shows nothing new.
  aimedRestarts: false
  eventsMax: 60000
