# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: design-shop
title: A shop that survives any crash
shows: In a rush of shoppers, answers come in time and no cart is lost.
duration: 11s

regions:
  - { name: site, latency: 500us, position: [0.62, 0.55] }

nodes:
  # About 30 requests a second. One web server can answer 22, so the load needs two.
  - name: shoppers
    role: client
    position: [0.05, 0.4]
    services:
      - service: shoppers
        config: { target: "role:balancer", shoppers: 15, things: 16, arrive: 1s, think: 400ms, timeout: 1500ms }
  - name: balancer-1
    role: balancer
    region: site
    position: [0.42, 0.2]
    services:
      - service: balancer
        config:
          algorithm: least-connections
          healthPeriod: 250ms
          healthTimeout: 1s
          healthFailures: 1
          tryTimeout: 1200ms
          maxUtilisation: "off"
          slowStart: 0s
  - name: web-1
    role: web
    region: site
    position: [0.82, 0.2]
    services:
      - { service: cart-server, config: { carts: memory, work: 45ms } }

links:
  - { between: [shoppers, site], latency: 20ms }

checks:
  - id: no-item-lost
    expression: holds carts.nothingLost
    shows: Every confirmed item stays in its cart.
  - id: not-overloaded
    expression: maxUtilisation of role:web <= 0.95 over 5s
    shows: There are enough web servers, so that none is busy for more than 95% of any 5 seconds.
  - id: served
    expression: answered 100% of carts.add within 5s
    shows: Every item is added within 5 seconds.
  - id: served-afterwards
    expression: answered 100% of carts.add within 5s after 3s
    shows: The shoppers are still served after the crash.

freePlay:
  experiment: Crash one of your machines, and watch what happens to the carts.
  speed: 0.2

design:
  budget: 8
  given: [shoppers]
  regions: [site]
  parts:
    - id: balancer
      title: Load balancer
      help: Shares the requests among the web servers. If it does not answer, the shoppers try another one.
      sole: Everything passes through one load balancer.
      node:
        role: balancer
        services:
          - service: balancer
            config:
              algorithm: least-connections
              healthPeriod: 250ms
              healthTimeout: 1s
              healthFailures: 1
              tryTimeout: 1200ms
              maxUtilisation: "off"
              slowStart: 0s
    - id: web
      title: Web server
      help: Answers up to 22 requests a second. It keeps the carts in its memory or in the database.
      node:
        role: web
        services:
          - { service: cart-server, config: { carts: memory, work: 45ms } }
    - id: db
      title: Database server
      help: Runs the store, a replicated database that works while a majority of its servers is running.
      sole: The database has only one server.
      node:
        role: database
        services:
          - { service: store, config: { electionTimeout: 300ms, heartbeat: 100ms } }
    - id: combined
      title: Web and database server
      help: A web server that is also one of the database servers.
      cost: 2
      node:
        role: web
        services:
          - { service: cart-server, config: { carts: database, work: 45ms } }
          - { service: store, config: { electionTimeout: 300ms, heartbeat: 100ms } }
  settings: [cart-server.carts, balancer.sticky]
  faults:
    - { shows: A web server crashes and stays down., commands: ["2s crash <cart-server>"] }
    - { shows: A load balancer crashes and stays down., commands: ["2s crash <balancer>"] }
    - { shows: A database server crashes and stays down., commands: ["2s crash <db>"] }
  advice:
    - { check: not-overloaded, text: The running web servers cannot carry the load. }
    - check: no-item-lost
      text: A cart in a server's memory is unknown to the other servers, and is lost when that server crashes.
  randomRuns: 5
  randomDelay: 1s
