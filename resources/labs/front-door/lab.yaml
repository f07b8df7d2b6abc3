# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: front-door
title: Load balancing
shows: A website stays available when one of five web servers crashes.
topic: sharing-load
place: 1
duration: 20s

parameters:
  - name: servers
    title: Web servers
    type: integer
    min: 3
    max: 50
    default: 5
  - name: visitors
    title: Maximum number of visitors
    type: integer
    min: 1
    max: 1000000
    default: 100000
  - name: ratePerSecond
    title: Visitors per second (mean)
    type: number
    min: 1
    max: 1000000
    default: 500
  - name: cores
    title: Cores per web server
    type: integer
    min: 1
    max: 64
    default: 1
  - name: meanWork
    title: Processor time per request (mean)
    type: duration
    min: 10us
    max: 1s
    default: 4ms
  - name: shape
    title: Arrival pattern of the visitors
    type: choice
    choices: [poisson, uniform, wave, burst]
    default: poisson
  - name: algorithm
    title: Load balancing algorithm
    type: choice
    choices: [round-robin, weighted, least-connections, power-of-two, consistent-hash]
    default: round-robin

nodes:
  - name: crowd
    role: client
    position: [0.1, 0.5]
    services:
      - service: crowd
        config:
          target: balancer
          visitors: ${visitors}
          ratePerSecond: ${ratePerSecond}
          shape: ${shape}
          timeout: 2s
  - name: balancer
    role: balancer
    position: [0.45, 0.5]
    services:
      - service: balancer
        config:
          servers: web-*
          algorithm: ${algorithm}
          healthPeriod: 200ms
          healthTimeout: 100ms
          healthFailures: 2
          tryTimeout: 300ms
          retries: 2
          maxUtilisation: 0.8
          slowStart: 4s
  - name: web-{n}
    count: ${servers}
    role: web
    cores: ${cores}
    positions: { from: [0.85, 0.1], to: [0.85, 0.9] }
    services:
      - service: web-server
        config:
          meanWork: ${meanWork}
          shape: exponential

links:
  - between: [crowd, balancer]
    latency: 20ms
    jitter: uniform 5ms
  - between: [balancer, web-*]
    latency: 1ms
    jitter: uniform 200us

story:
  - 6s crash web-3
  - 12s restart web-3

checks:
  - id: users-unaffected
    expression: errors of visit == 0
    shows: No visit fails, even while web-3 is down.
  - id: routed-around
    expression: requests http.request to web-3 == 0 between crash web-3 + 500ms and restart web-3
    shows: web-3 gets no requests from 500 ms after its crash until it restarts.
  - id: no-server-overloaded
    expression: maxUtilisation of web-* <= 0.8 over 1s
    shows: Every server is busy for at most 80% of any second.
  - id: eased-in
    expression: maxUtilisation of web-3 <= 0.3 over 500ms between restart web-3 and restart web-3 + 1200ms
    shows: Just after its restart, web-3 is busy for at most 30% of the time.
  - id: taken-back
    expression: requests http.request to web-3 >= 1 after restart web-3 + 1s
    shows: Requests are sent to web-3 again after its restart.

freePlay:
  experiment: Crash a web server, and watch where its requests go.
  speed: 0.1
  parameters: { ratePerSecond: 15, meanWork: 15ms }
  services:
    - { nodes: balancer, service: balancer, config: { healthPeriod: 400ms, healthTimeout: 250ms, slowStart: 1s } }
  links:
    - { between: [crowd, balancer], latency: 40ms }
    - { between: [balancer, web-*], latency: 30ms }
  actions:
    - { title: Send a rush of visitors, nodes: crowd, ask: rush 70 }
  keepChecks: [no-server-overloaded]
  checks:
    - { id: visits-succeed, expression: errors of visit == 0, shows: No visit fails. }

card:
  parameters: { ratePerSecond: 100, meanWork: 18ms }
  # The balancer keeps a reserve for the largest request and for a burst. With both small, it fills servers to its limit.
  services:
    - { nodes: balancer, service: balancer, config: { burst: 5ms, jitterAllowance: 1ms, expectedWork: 18ms } }
    - { nodes: web-*, service: web-server, config: { shape: constant } }
  speed: 0.5
  spares:
    - { nodes: web-*, count: 5 }
  experiment:
    - text: Click the crowd, and drag its slider all the way to the right. The queue fills, and visits fail.
      steps: [ask crowd "rate 300"]
    - text: Press “Add a server” until the queue is short again. Then crash a server.
      steps: [restart any 1 of web-*, crash any 1 of web-*]
      needs: [ask crowd "rate 300"]
    - text: Click the arrow from the crowd, and drag its slider all the way to the right. The visitors give up waiting.
      steps: [set link crowd balancer latency 2s]
  keywords: [balancer, load balancer]

variants:
  - id: no-health-checks
    title: No health checks
    breaks: routed-around
    services:
      - { nodes: balancer, service: balancer, config: { healthPeriod: 1h } }
  - id: no-retries
    title: No retries
    breaks: users-unaffected
    services:
      - { nodes: balancer, service: balancer, config: { retries: 0 } }
  - id: no-admission
    title: Twice as many visitors, and no limit on the load
    breaks: no-server-overloaded
    parameters: { ratePerSecond: 1000 }
    services:
      - { nodes: balancer, service: balancer, config: { maxUtilisation: "off" } }
  - id: no-slow-start
    title: No slow start after a restart
    breaks: eased-in
    services:
      - { nodes: balancer, service: balancer, config: { slowStart: 0s } }
  - id: no-faults
    title: No planned faults
    story: []
  - id: no-faults-no-retries
    title: No planned faults, and no request is sent again
    services:
      - { nodes: balancer, service: balancer, config: { retries: 0 } }
    story: []

drawing:
  columns: [crowd, balancer, web-*]
