# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: fifty-servers
title: Fifty servers
shows: A crowd of 8,750 visitors a second needs 50 web servers. With them, nobody notices the crash of one.
topic: sharing-load
place: 2
duration: 10s

parameters:
  - name: servers
    title: Web servers
    type: integer
    min: 1
    max: 60
    default: 50
  - name: ratePerSecond
    title: Visitors per second (mean)
    type: number
    min: 1
    max: 20000
    default: 8750
  - name: meanWork
    title: Processor time per request (mean)
    type: duration
    min: 100us
    max: 100ms
    default: 4ms

nodes:
  - name: crowd
    role: client
    position: [0.1, 0.5]
    services:
      - service: crowd
        config:
          target: balancer
          visitors: 87500
          ratePerSecond: ${ratePerSecond}
          shape: poisson
          timeout: 2s
  - name: balancer
    role: balancer
    position: [0.45, 0.5]
    services:
      - service: balancer
        config:
          servers: web-*
          healthPeriod: 200ms
          healthTimeout: 100ms
          healthFailures: 2
          tryTimeout: 300ms
          retries: 2
          maxUtilisation: 0.8
  - name: web-{n}
    count: ${servers}
    role: web
    positions: { from: [0.85, 0.05], to: [0.85, 0.95] }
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
  - 3s crash web-1

checks:
  - id: users-unaffected
    expression: errors of visit == 0
    shows: No visit fails, even when a server crashes.
  - id: no-server-overloaded
    expression: maxUtilisation of web-* <= 0.8 over 1s
    shows: Every server is busy for at most 80% of any second.

# Fewer and longer requests than in the scenario, so that each one can be seen.
freePlay:
  experiment: Crash a few web servers, then send a rush of visitors.
  speed: 0.1
  parameters: { ratePerSecond: 50, meanWork: 80ms }
  services:
    - nodes: balancer
      service: balancer
      config:
        healthPeriod: 1s
        healthTimeout: 500ms
        healthFailures: 1
        tryTimeout: 600ms
        queueTimeout: 1s
        slowStart: 1s
    - { nodes: web-*, service: web-server, config: { shape: uniform } }
  links:
    - { between: [crowd, balancer], latency: 40ms }
    - { between: [balancer, web-*], latency: 30ms }
  actions:
    - { title: Send a rush of visitors, nodes: crowd, ask: rush 200 }

card:
  parameters: { ratePerSecond: 200 }
  experiment:
    - text: Crash three web servers. The balancer sends their visitors to the other 47, and no visit fails.
      steps: [crash any 3 of web-*]
    - text: >-
        Click the crowd, and drag its slider all the way to the right. The balancer refuses the visitors that the
        servers have no time for.
      steps: [ask crowd "rate 600"]
    - text: Crash the balancer. The web servers are still up, but no visitor reaches them.
      steps: [crash balancer]

variants:
  - id: no-reserve
    title: Two servers too few
    breaks: users-unaffected
    parameters: { servers: 48 }
  - id: no-faults
    title: No planned faults
    story: []
  - id: no-chance
    title: Visitors come evenly, and each needs the same time
    services:
      - { nodes: crowd, service: crowd, config: { shape: uniform } }
      - { nodes: balancer, service: balancer, config: { queueLimit: 100 } }
      - { nodes: "web-*", service: web-server, config: { shape: constant } }
    story: []

drawing:
  columns: [crowd, balancer, web-*]
