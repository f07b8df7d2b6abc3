# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: movie-night
title: Video streaming with failover
shows: A film keeps playing when all nearby servers crash.
topic: keeping-copies
place: 4
duration: 95s

parameters:
  - name: filmSeconds
    title: Film length, in seconds
    type: integer
    min: 10
    max: 80
    default: 60
  - name: kilobitsPerSecond
    title: Bit rate of the film, in kbit/s
    type: integer
    min: 8
    max: 512
    default: 32
  - name: renditions
    title: Quality levels, each with half the bit rate of the one before
    type: integer
    min: 1
    max: 5
    default: 3
  - name: toOhio
    title: Bandwidth between Chicago and Ohio
    type: choice
    choices: [unlimited, 1Mbit/s, 512kbit/s, 256kbit/s, 128kbit/s, 64kbit/s, 32kbit/s]
    default: unlimited
  - name: buffer
    title: Player buffer
    type: duration
    min: 1s
    max: 1min
    default: 6s
  - name: ttl
    title: Lifetime of name service answers
    type: duration
    min: 0s
    max: 10min
    default: 2s
  - name: cache
    title: Cache replacement policy
    type: choice
    choices: [lru, lfu, ttl, "off"]
    default: lru
  - name: capacityBytes
    title: Cache size per edge server, in bytes
    type: integer
    min: 1
    max: 100000000
    default: 131072
  - name: viewers
    title: Other viewers in each of Chicago and Ohio
    type: integer
    min: 0
    max: 200
    default: 12

regions:
  - { name: chicago }
  - { name: ohio }
  - { name: texas }

nodes:
  - name: laptop
    role: laptop
    region: chicago
    position: [0.06, 0.1]
    services:
      - service: player
        config: { buffer: "${buffer}", tryTimeout: 1800ms }
  - name: viewers-chicago
    role: client
    region: chicago
    position: [0.06, 0.36]
    services:
      - service: audience
        config: { viewers: "${viewers}", buffer: "${buffer}", films: { movie: 4, news: 2, cartoon: 1, opera: 1 }, start: 4s, arrive: 12s }
  - name: viewers-ohio
    role: client
    region: ohio
    position: [0.06, 0.88]
    services:
      - service: audience
        config: { viewers: "${viewers}", buffer: "${buffer}", films: { movie: 4, news: 2, cartoon: 1, opera: 1 }, start: 4s, arrive: 12s }
  - name: chicago-door
    role: door
    region: chicago
    position: [0.34, 0.23]
    services:
      - service: balancer
        config:
          servers: chicago-edge-*
          algorithm: consistent-hash
          hashBy: path
          loadFactor: "off"
          healthPeriod: 200ms
          healthTimeout: 100ms
          healthFailures: 2
          tryTimeout: 1500ms
          maxUtilisation: "off"
          slowStart: 0s
  - name: chicago-edge-{n}
    count: 2
    role: edge
    region: chicago
    positions: { from: [0.6, 0.1], to: [0.6, 0.35] }
    services:
      - service: edge
        config: { cache: "${cache}", capacityBytes: "${capacityBytes}" }
  - name: ohio-door
    role: door
    region: ohio
    position: [0.34, 0.9]
    services:
      - service: balancer
        config:
          servers: ohio-edge-*
          algorithm: consistent-hash
          hashBy: path
          loadFactor: "off"
          healthPeriod: 200ms
          healthTimeout: 100ms
          healthFailures: 2
          tryTimeout: 1500ms
          maxUtilisation: "off"
          slowStart: 0s
  - name: ohio-edge-{n}
    count: 2
    role: edge
    region: ohio
    positions: { from: [0.6, 0.68], to: [0.6, 0.95] }
    services:
      - service: edge
        config: { cache: "${cache}", capacityBytes: "${capacityBytes}" }
  - name: names-ohio
    role: names
    region: ohio
    position: [0.34, 0.65]
    services:
      - service: name-service
        config: { name: movies, servers: "role:door", ttl: "${ttl}" }
  - name: names-texas
    role: names
    region: texas
    position: [0.92, 0.72]
    services:
      - service: name-service
        config: { name: movies, servers: "role:door", ttl: "${ttl}" }
  - name: texas-origin
    role: origin
    region: texas
    position: [0.92, 0.42]
    disk: { capacity: 512MiB }
    services:
      - service: origin
        config: { films: [movie, news, cartoon, opera], filmSeconds: "${filmSeconds}", kilobitsPerSecond: "${kilobitsPerSecond}", renditions: "${renditions}", work: 12ms }

links:
  # Speed of light in a straight optical fibre: 443.7 km, 1,295.0 km and 1,468.4 km, plus 500 us at each end.
  - { between: [chicago, ohio], latency: 2220us, jitter: uniform 1ms, bandwidth: "${toOhio}" }
  - { between: [chicago, texas], latency: 6480us, jitter: uniform 1ms }
  - { between: [ohio, texas], latency: 7348us, jitter: uniform 1ms }
  - { between: [chicago, laptop], latency: 4ms, jitter: uniform 2ms, bandwidth: 256kbit/s }
  - { between: [chicago, [viewers-chicago, chicago-door, "chicago-edge-*"]], latency: 500us }
  - { between: [ohio, [viewers-ohio, ohio-door, "ohio-edge-*", names-ohio]], latency: 500us }
  - { between: [texas, [texas-origin, names-texas]], latency: 500us }

story:
  - 3s ask laptop "play movie"
  - 25s crash chicago-door chicago-edge-1 chicago-edge-2
  - 50s restart chicago-door chicago-edge-1 chicago-edge-2

checks:
  - id: never-stops
    expression: highest player.stalledMs of laptop <= 1000
    shows: The film on the laptop stops for at most 1 second in total.
  - id: whole-film
    expression: highest player.playedSeconds of laptop == ${filmSeconds}
    shows: The film plays to its end.
  - id: true-film
    expression: holds player.trueFilm
    shows: Every part of the film plays once, in order and unchanged.
  - id: nobody-waits
    expression: highest audience.stalledMs <= 1000
    shows: For all other viewers, the film stops for at most 1 second.
  - id: origin-calm
    expression: maxUtilisation of texas-origin <= 0.6 over 2s
    shows: The origin server is busy for at most 60% of any 2 seconds.

freePlay:
  experiment: Crash chicago-door, and watch the laptop switch to Ohio before its buffer runs out.
  speed: 0.3
  parameters: { viewers: 1 }
  services:
    - { nodes: laptop, service: player, config: { autoplay: movie, autoplayAfter: 500ms, nameTimeout: 600ms } }
    - { nodes: viewers-*, service: audience, config: { start: 8s, arrive: 10s, nameTimeout: 600ms, tryTimeout: 1800ms } }
    - { nodes: "*-door", service: balancer, config: { healthPeriod: 1s, healthTimeout: 300ms } }
    - { nodes: names-*, service: name-service, config: { healthPeriod: 600ms, healthTimeout: 500ms } }
  links:
    - { between: [chicago, ohio], latency: 30ms }
    - { between: [texas, [chicago, ohio]], latency: 50ms }
    - { between: [chicago, [laptop, viewers-chicago, chicago-door, "chicago-edge-*"]], latency: 30ms }
    - { between: [ohio, [viewers-ohio, ohio-door, "ohio-edge-*", names-ohio]], latency: 30ms }
    - { between: [texas, [texas-origin, names-texas]], latency: 30ms }
  keepChecks: [never-stops, true-film, nobody-waits, origin-calm]

card:
  experiment:
    - text: >-
        When the film is playing, crash chicago-door. The buffer shrinks, but the laptop switches to Ohio before it runs
        out.
      steps: [crash chicago-door]
    - text: Crash ohio-door too. Now the laptop gets no more of the film, which stops when the buffer is empty.
      steps: [crash ohio-door]
      needs: [crash chicago-door]
    - text: >-
        Restart both doors, and the film goes on. Then crash chicago-edge-1. Its door uses the other edge server, and
        the film keeps playing.
      steps: [restart *-door, crash chicago-edge-1]
      needs: [crash *-door]
  keywords: [Chicago, Netflix, video, film, streaming]

variants:
  - id: no-failover
    title: No failover to another server
    breaks: never-stops
    services:
      - { nodes: laptop, service: player, config: { failover: "off" } }
  - id: tiny-buffer
    title: Player buffer of 1 second
    breaks: never-stops
    parameters: { buffer: 1s }
  - id: long-ttl
    title: Name service answers valid for 5 minutes
    breaks: never-stops
    parameters: { ttl: 5min }
  - id: blind-names
    title: Name service without health checks
    breaks: never-stops
    services:
      - { nodes: "names-*", service: name-service, config: { healthChecks: "off" } }
  - id: no-cache
    title: No cache on the edge servers
    breaks: origin-calm
    parameters: { cache: "off", viewers: 20 }
    services:
      - { nodes: "*-edge-*", service: edge, config: { coalesce: "off" } }
  - id: one-picture
    title: One quality level, and a slow link to Ohio
    breaks: never-stops
    parameters: { renditions: 1, toOhio: 256kbit/s }
  - id: thin-line
    title: Bit rate too high for the laptop's link
    breaks: never-stops
    parameters: { kilobitsPerSecond: 400, renditions: 1, viewers: 0 }
    services:
      - { nodes: laptop, service: player, config: { tryTimeout: 8s } }
      - { nodes: "*-door", service: balancer, config: { tryTimeout: 8s } }
  - id: no-faults
    title: No planned faults
    story:
      - 3s ask laptop "play movie"

drawing:
  rows: [laptop, [viewers-*, ohio-*, texas-origin]]
