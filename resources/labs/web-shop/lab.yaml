# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: web-shop
title: A web shop
shows: A shop uses a service, a cache, a database and a queue. See how one part can harm the others.
topic: one-system
place: 3
duration: 14s

parameters:
  - { name: ratePerSecond, title: Visitors per second (mean), type: number, min: 1, max: 200, default: 30 }
  - { name: pool, title: "Connections in each pool (0: no limit)", type: integer, min: 0, max: 20, default: 4 }
  - { name: breaker, title: Circuit breakers, type: choice, choices: ["on", "off"], default: "on" }
  - { name: retries, title: Retries of a failed call, type: integer, min: 0, max: 5, default: 0 }
  - { name: healthCheck, title: Health checks, type: choice, choices: [shallow, deep], default: shallow }
  - { name: leases, title: Leases in the cache, type: choice, choices: ["on", "off"], default: "on" }
  - { name: ttl, title: Time to live in the cache, type: duration, min: 100ms, max: 1h, default: 1min }
  - { name: acknowledge, title: Workers acknowledge before or after the work, type: choice, choices: [after, before], default: after }
  - { name: idempotent, title: Idempotent workers, type: choice, choices: ["on", "off"], default: "on" }

nodes:
  # Each visitor looks at one item.
  - name: visitors
    role: client
    position: [0, 0]
    services:
      - { service: crowd, config: { target: balancer, ratePerSecond: "${ratePerSecond}", visitors: 100000, endless: "on" } }
  # Each order changes one item, and leaves a payment in the queue.
  - name: buyers
    role: client
    position: [0, 1]
    services:
      - { service: crowd, config: { target: balancer, ratePerSecond: 2, shape: uniform, idempotentRatio: 0 } }
  - name: balancer
    role: balancer
    position: [0, 0.5]
    services:
      - { service: balancer, config: { servers: shop-*, maxUtilisation: "off", tryTimeout: 1500ms, retries: 0 } }
  - name: shop-{n}
    count: 2
    role: web
    positions: { from: [0.3, 0.25], to: [0.3, 0.75] }
    services:
      - service: web-server
        config:
          meanWork: 2ms
          concurrency: 6
          # A page without reviews is still a page.
          optionalCalls: [reviews]
          database: primary
          items: 20
          cache: cache
          queue: orders
          callTimeout: 800ms
          pool: ${pool}
          poolWait: 20ms
          retries: ${retries}
          breaker: ${breaker}
          breakerRatio: 0.25
          breakerAttempts: 8
          breakerOpen: 2s
          healthCheck: ${healthCheck}
  - name: reviews
    role: service
    position: [0.68, 0]
    services:
      - { service: web-server, config: { meanWork: 10ms, shape: constant, publish: "on" } }
  - name: cache
    role: cache
    position: [0.68, 0.3]
    services:
      - { service: cache, config: { warm: 20, leases: "${leases}", ttl: "${ttl}" } }
  - name: db
    role: database
    position: [0.68, 0.6]
    services:
      - { service: db-server, config: { work: 2ms } }
  - name: orders
    role: queue
    position: [0.68, 1]
    services:
      - { service: queue }
  - name: worker-{n}
    count: 2
    role: consumer
    positions: { from: [1, 0.6], to: [1, 1] }
    services:
      - { service: queue-worker, config: { queue: orders, acknowledge: "${acknowledge}", idempotent: "${idempotent}" } }

links:
  - { between: [[visitors, buyers], balancer], latency: 10ms }
  - { between: [shop-*, [balancer, reviews, cache, db, orders]], latency: 1ms }
  - { between: [worker-*, [db, orders]], latency: 1ms }
  - { between: [orders, db], latency: 1ms }

story:
  - 2s slow reviews 80x for 5s
  # The worker has saved a payment, and has not acknowledged its message yet.
  - 9200ms crash worker-1 for 2s

checks:
  - { id: served, expression: errors of visit == 0, shows: No visit fails. }
  - { id: recovers, expression: errors of web.call == 0 after 12s, shows: "After the planned faults, no call of a shop server fails." }
  - { id: fresh, expression: holds cache.freshReads, shows: No visitor gets a stale item. }
  - { id: no-lost-order, expression: holds queue.noLostMessage, shows: No order is lost. }
  - { id: paid-once, expression: holds queue.noDuplicate, shows: No order is paid twice. }

freePlay:
  experiment: Crash reviews, and watch the pools fill and the breakers open. Does any visit fail?
  speed: 0.2
  parameters: { ratePerSecond: 8 }
  services:
    - { nodes: buyers, service: crowd, config: { ratePerSecond: 0.5, timeout: 5s } }
    - { nodes: visitors, service: crowd, config: { timeout: 5s } }
    - { nodes: balancer, service: balancer, config: { healthPeriod: 1s, healthTimeout: 500ms, tryTimeout: 4s } }
    - { nodes: shop-*, service: web-server, config: { callTimeout: 2s, cacheTimeout: 300ms, poolWait: 400ms } }
    - { nodes: orders, service: queue, config: { visibility: 4s } }
    - { nodes: worker-*, service: queue-worker, config: { work: 1s, timeout: 6s } }
  links:
    - { between: [[visitors, buyers], balancer], latency: 40ms }
    - { between: [shop-*, [balancer, reviews, cache, db, orders]], latency: 30ms }
    - { between: [worker-*, [db, orders]], latency: 30ms }
    - { between: [orders, db], latency: 30ms }
  actions:
    - { title: Place an order, nodes: buyers, ask: rush 1 }
    - { title: Send a rush of visitors, nodes: visitors, ask: rush 60 }
    - { title: Add a poison message, nodes: orders, ask: poison }
  keepChecks: [served, fresh, no-lost-order, paid-once]

card:
  experiment:
    - text: Crash reviews, and watch the pools fill and the breakers open. Does any visit fail?
      steps: [crash reviews]

variants:
  - id: no-limits
    title: No limit on the pools, and no breakers
    breaks: served
    parameters: { pool: 0, breaker: "off" }
    story:
      - 2s slow reviews 80x for 5s
  # With workers to spare, visitors still get their pages. But the retries alone keep reviews overloaded.
  - id: retry-storm
    title: Three retries after a short timeout, without pools or breakers
    breaks: recovers
    parameters: { pool: 0, breaker: "off", retries: 3 }
    services:
      - { nodes: shop-*, service: web-server, config: { concurrency: 40, callTimeout: 250ms } }
    story:
      - 2s slow reviews 80x for 3s
  - id: deep-health-checks
    title: The health checks also call reviews
    breaks: served
    parameters: { healthCheck: deep }
    story:
      - 2s slow reviews 80x for 5s
  # Nishtala and others, "Scaling Memcache at Facebook" (2013), 3.2.1.
  - id: no-leases
    title: No leases, one popular item, and a slow link to the database
    breaks: fresh
    parameters: { leases: "off", pool: 0 }
    services:
      - { nodes: shop-*, service: web-server, config: { items: 1 } }
      - { nodes: cache, service: cache, config: { warm: 1 } }
      - { nodes: buyers, service: crowd, config: { ratePerSecond: 4, shape: poisson } }
    links:
      - { between: [shop-1, db], latency: 150ms }
    story: []
  - id: lost-invalidation
    title: One shop server cannot reach the cache
    breaks: fresh
    story:
      - 2s cut shop-1 cache for 7s
  # Bronson and others, "Metastable Failures in Distributed Systems" (2021).
  - id: cold-cache
    title: The cache restarts, and nothing limits the queries to a slow database
    breaks: recovers
    parameters: { pool: 0, breaker: "off" }
    services:
      - { nodes: shop-*, service: web-server, config: { items: 100, concurrency: 40 } }
      - { nodes: cache, service: cache, config: { warm: 100 } }
      - { nodes: buyers, service: crowd, config: { ratePerSecond: 0.8 } }
      - { nodes: db, service: db-server, config: { work: 60ms } }
    story:
      - 2s crash cache for 100ms
  - id: paid-twice
    title: The workers are not idempotent
    breaks: paid-once
    parameters: { idempotent: "off" }
    story:
      - 3200ms crash worker-1 for 2s
  - id: lost-order
    title: The workers acknowledge before the work
    breaks: no-lost-order
    parameters: { acknowledge: before }
    story:
      - 3100ms crash worker-1 for 2s
  - id: no-faults
    title: No planned faults
    story: []

drawing:
  columns: [[visitors, balancer, buyers], shop-*, [reviews, cache, db, orders]]
  fold: { Workers: worker-* }
