# One page, which a cache near the visitors loads from a distant origin.
format: 1
id: news-page
title: A cached news page
shows: A cache answers quickly and spares the origin, but its copy can be out of date.
duration: ${length}

parameters:
  - { name: ttl, title: Time to live (TTL), type: duration, min: 100ms, max: 1h, default: 6s }
  # The lesson's task uses 7400ms, which no cycle of the cache keeps in step with. With 10s, some long TTLs are lucky.
  - { name: change, title: The page changes every, type: duration, min: 1s, max: 1h, default: 10s }
  - { name: rate, title: Visitors per second, type: integer, min: 1, max: 200, default: 2 }
  - { name: coalesce, title: Request coalescing, type: choice, choices: ["on", "off"], default: "off" }
  - { name: length, title: Length of the run, type: duration, min: 10s, max: 10min, default: 30s }

nodes:
  - name: visitors
    role: client
    position: [0, 0.5]
    services:
      - service: crowd
        config:
          target: cache
          endless: "on"
          start: 1s
          ratePerSecond: ${rate}
          shape: uniform
          timeout: 5s
          paths: { /news/0: 1 }
  - name: cache
    role: edge
    position: [0.4, 0.5]
    services:
      - { service: edge, config: { freshFor: "${ttl}", coalesce: "${coalesce}", originTimeout: 2500ms, originTries: 1 } }
  - name: origin
    role: origin
    position: [1, 0.5]
    services:
      - { service: origin, config: { films: news, filmSeconds: 1, work: 50ms, changeEvery: "${change}" } }

links:
  - { between: [visitors, cache], latency: 10ms }
  - { between: [cache, origin], latency: 150ms }

checks:
  - { id: answered, expression: errors of visit == 0, shows: Every visitor gets the page. }

freePlay:
  experiment: Cut the link to the origin. How long do visitors still get the page?
  speed: 0.3
  links:
    - { between: [visitors, cache], latency: 90ms }
    - { between: [cache, origin], latency: 300ms }
