# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: shopping-cart
title: Stateful and stateless servers
shows: Carts survive a crash in a shared database, but not in server memory.
topic: sharing-load
place: 2
duration: 32s

parameters:
  - name: carts
    title: Cart storage
    type: choice
    choices: [database, memory]
    default: database
  - name: sticky
    title: Sticky sessions
    type: choice
    choices: [cookie, "off"]
    default: cookie
  - name: write
    title: Handling of concurrent changes
    type: choice
    choices: [compare-and-set, last-writer-wins]
    default: compare-and-set
  - name: shoppers
    title: Shoppers
    type: integer
    min: 1
    max: 200
    default: 12
  - name: tabs
    title: Browser tabs per shopper
    type: integer
    min: 1
    max: 4
    default: 1
  - name: victim
    title: Web server that crashes
    type: choice
    choices: [web-1, web-2, web-3]
    default: web-2

nodes:
  - name: shoppers
    role: client
    position: [0.08, 0.5]
    services:
      - service: shoppers
        config:
          target: door
          shoppers: ${shoppers}
          tabs: ${tabs}
          things: 8
          arrive: 3s
          think: 1s
          timeout: 2s
          tries: 8
  - name: door
    role: balancer
    position: [0.33, 0.5]
    services:
      - service: balancer
        config:
          servers: web-*
          sticky: ${sticky}
          healthPeriod: 200ms
          healthTimeout: 100ms
          healthFailures: 2
          tryTimeout: 1s
          retries: 2
          slowStart: 1s
  - name: web-{n}
    count: 3
    role: web
    positions: { from: [0.6, 0.12], to: [0.6, 0.88] }
    services:
      - service: cart-server
        config: { carts: "${carts}", write: "${write}", work: 3ms, patience: 900ms }
  - name: db-{n}
    count: 3
    role: database
    positions: { from: [0.9, 0.2], to: [0.9, 0.8] }
    services:
      - service: store
        config: { electionTimeout: 250ms, heartbeat: 60ms }

links:
  - { between: [shoppers, door], latency: 20ms, jitter: uniform 5ms }
  - { between: [door, "web-*"], latency: 1ms, jitter: uniform 200us }
  - { between: ["web-*", "db-*"], latency: 1ms, jitter: uniform 200us }
  - { between: [db-1, db-2], latency: 1ms, jitter: uniform 200us }
  - { between: [db-1, db-3], latency: 1ms, jitter: uniform 200us }
  - { between: [db-2, db-3], latency: 1ms, jitter: uniform 200us }

story:
  - 6s crash ${victim}
  - 9s crash db-1
  - 12s restart ${victim}
  - 14s restart db-1

checks:
  - id: nothing-lost
    expression: holds carts.nothingLost
    shows: Every confirmed item is in the cart, whichever server answers.
  - id: everything-confirmed
    expression: errors of carts.add == 0
    shows: No attempt to add an item fails, even while servers are down.
  - id: all-have-paid
    expression: highest shoppers.paid == ${shoppers}
    shows: Every shopper reaches the end of the shopping list.
  - id: in-time
    expression: answered 100% of carts.add within 4s
    shows: Every item is added within 4 seconds.

freePlay:
  experiment: Crash a web server, and see that no cart loses an item. Then try it with the carts in memory.
  speed: 0.2
  parameters: { shoppers: 3 }
  services:
    - { nodes: shoppers, service: shoppers, config: { things: 6, arrive: 1s, think: 1500ms, timeout: 5s } }
    - { nodes: door, service: balancer, config: { healthPeriod: 600ms, healthTimeout: 300ms, tryTimeout: 3s } }
    - { nodes: web-*, service: cart-server, config: { patience: 2500ms } }
    - { nodes: db-*, service: store, config: { electionTimeout: 600ms, heartbeat: 250ms, compactEntries: 100 } }
  links:
    - { between: [shoppers, door], latency: 45ms, jitter: uniform 5ms }
    - { between: [web-*, [door, db-*]], latency: 45ms, jitter: uniform 2ms }
    - { between: [db-*, db-*], latency: 45ms, jitter: uniform 2ms }
  keepChecks: [nothing-lost, everything-confirmed]

card:
  parameters: { carts: memory, shoppers: 6 }
  experiment:
    - text: Crash a web server that has carts in memory, and their items are lost.
      steps: [crash any 1 of web-*]
    - text: >-
        Press “Show why”, and try the fix. Or crash a database server. No shopper notices, because the carts are not
        there.
      steps: [crash any 1 of db-*]
    - text: Crash door. The other web servers are still up, but no shopper reaches them.
      steps: [crash door]
  keywords: [stateless, stateful]

variants:
  - id: in-memory
    title: Carts in the memory of one web server
    breaks: nothing-lost
    parameters: { carts: memory }
  - id: any-server
    title: Carts in memory, no sticky sessions, no crash
    breaks: nothing-lost
    parameters: { carts: memory, sticky: "off" }
    story:
      - 1s heal all
  - id: two-tabs
    title: Two tabs change one cart, last write wins, no crash
    breaks: nothing-lost
    parameters: { tabs: 2, write: last-writer-wins }
    services:
      - { nodes: shoppers, service: shoppers, config: { think: 20ms } }
    story:
      - 1s heal all
  - id: asked-once
    title: No retries
    breaks: everything-confirmed
    services:
      - { nodes: shoppers, service: shoppers, config: { tries: 1, think: 300ms, arrive: 6s } }
      - { nodes: door, service: balancer, config: { retries: 0 } }
  - id: no-faults
    title: No planned faults
    story: []

drawing:
  columns: [shoppers, door, web-*, db-*]
