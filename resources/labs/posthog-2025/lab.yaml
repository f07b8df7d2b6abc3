# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: posthog-2025
title: "PostHog 2025: a retry storm"
shows: A database is slow for a while. A short timeout and immediate retries then keep it overloaded.
topic: real-outages
place: 3
duration: 14s

incident:
  happened: >-
    On 29 September 2025, PostHog's database was under heavy load when an update cut the timeout for connecting to it
    from 1 second to 300 ms. The service for feature flags retried its failed connections without a backoff or a circuit
    breaker, and the retries overwhelmed the database. For 1 hour and 48 minutes, about 78% of its requests in the US
    failed.
  fix: PostHog raised the timeouts, and announced circuit breakers with exponential backoff.
  simplified: >-
    The other load is a slowdown of 4 seconds, and the short timeout applies from the start. Queries time out here,
    instead of attempts to connect. There is one server, and it does not crash, as PostHog's did again and again. The
    report gives neither the number of retries nor the new timeout.
  source: https://github.com/PostHog/post-mortems/blob/main/2025-09-29-flags-is-down.md

parameters:
  - { name: callTimeout, title: Timeout for the database, type: choice, choices: [300ms, 1s], default: 300ms }
  - { name: breaker, title: Circuit breaker, type: choice, choices: ["on", "off"], default: "off" }

nodes:
  - name: customers
    role: client
    position: [0, 0.5]
    services:
      - { service: crowd, config: { target: flag-service, ratePerSecond: 30, shape: uniform, endless: "on" } }
  - name: flag-service
    role: web
    position: [0.5, 0.5]
    services:
      - service: web-server
        config:
          meanWork: 1ms
          database: primary
          callTimeout: ${callTimeout}
          retries: 3
          breaker: ${breaker}
          breakerOpen: 2s
  # It can answer 77 queries a second. With every retry, the customers cause 120.
  - name: db
    role: database
    position: [1, 0.5]
    services:
      - { service: db-server, config: { work: 13ms } }

links:
  - { between: [customers, flag-service], latency: 10ms }
  - { between: [flag-service, db], latency: 1ms }

scenario:
  - 2s slow db 3x for 4s

checks:
  - { id: recovers, expression: errors of visit == 0 after 12s, shows: "After 12 seconds, no visit fails." }

freePlay:
  experiment: Pause db for a second. Does it recover when it resumes?

card:
  experiment:
    - text: >-
        Right-click db and pause it. Repair it after a few seconds. The retries keep it overloaded, although the fault
        is over.
      steps: [pause db]

variants:
  - id: longer-timeout
    title: "PostHog's first fix: a longer timeout"
    fixes: recovers
    parameters: { callTimeout: 1s }
  - id: breaker
    title: "PostHog's second fix: a circuit breaker and a backoff"
    fixes: recovers
    parameters: { breaker: "on" }
    services:
      - { nodes: flag-service, service: web-server, config: { backoff: 100ms } }
  - id: no-faults
    title: No planned faults
    scenario: []

drawing:
  columns: [customers, flag-service, db]
