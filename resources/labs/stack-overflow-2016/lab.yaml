# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: stack-overflow-2016
title: "Stack Overflow 2016: failing health checks"
shows: Only the home page is slow. But the health checks ask for it, so the balancer stops using every server.
topic: real-outages
place: 5
duration: 12s

incident:
  happened: >-
    On 20 July 2016, a post with about 20,000 spaces in a row appeared on Stack Overflow's home page, where a regular
    expression took very long to trim it. The load balancer used the home page as its health check, so it took the web
    servers out of use. The whole site was down for 34 minutes, although its operators believe that every other page
    would have worked.
  fix: >-
    Stack Overflow replaced the regular expression, and decided to add a switch that disables the balancer's health check.
  simplified: >-
    The home page's list of posts is a node of its own, which is slow for 5 seconds. Visitors want only other pages,
    which also ask for that list, but do without it after 100 ms. A limit of 1,000 failed checks stands for the disabled
    health check.
  source: https://stackstatus.net/post/147710624694/outage-postmortem-july-20-2016

parameters:
  - name: healthFailures
    title: Failed health checks until a server is down; 1000 in effect disables them
    type: choice
    choices: ["3", "1000"]
    default: "3"

nodes:
  - name: visitors
    role: client
    position: [0, 0.5]
    services:
      - { service: crowd, config: { target: balancer, ratePerSecond: 20, endless: "on" } }
  - name: balancer
    role: balancer
    position: [0.38, 0.5]
    services:
      - { service: balancer, config: { maxUtilisation: "off", healthFailures: "${healthFailures}" } }
  - name: web-{n}
    count: 3
    role: web
    positions: { from: [0.7, 0], to: [0.7, 1] }
    services:
      - { service: web-server, config: { optionalCalls: [home-page], callTimeout: 100ms, healthCheck: deep } }
  - name: home-page
    role: service
    position: [1, 0.5]
    services:
      - { service: web-server, config: { meanWork: 5ms, shape: constant } }

links:
  - { between: [visitors, balancer], latency: 10ms }
  - { between: [web-*, [balancer, home-page]], latency: 1ms }

scenario:
  - 3s slow home-page 100x for 5s

checks:
  - { id: served, expression: errors of visit == 0 after 6s, shows: "After 6 seconds, no visit fails." }

freePlay:
  experiment: Pause home-page. The web servers could still answer, but do they get any visitors?

card:
  experiment:
    - text: >-
        Crash home-page, which the health checks depend on. The web servers are still running, but do they get any
        visitors?
      steps: [crash home-page]

variants:
  - id: no-health-check
    title: "Stack Overflow's planned follow-up: disable the health check"
    fixes: served
    parameters: { healthFailures: "1000" }
  - id: no-faults
    title: No planned faults
    scenario: []

drawing:
  columns: [visitors, balancer, web-*, home-page]
