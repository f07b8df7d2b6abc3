# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: leaderless
title: Replication without a leader
shows: Five nodes store carts; compare quorums and conflict handling.
topic: keeping-copies
place: 2
duration: 40s

parameters:
  - name: read
    title: Replicas that must answer a read (R)
    type: integer
    min: 1
    max: 3
    default: 2
  - name: write
    title: Replicas that must confirm a write (W)
    type: integer
    min: 1
    max: 3
    default: 2
  - name: sloppy
    title: Sloppy quorum
    type: choice
    choices: ["on", "off"]
    default: "off"
  - name: versions
    title: Comparison of versions (vector clock or time)
    type: choice
    choices: [vector, clock]
    default: vector
  - name: think
    title: Pause between a client's requests (mean)
    type: duration
    min: 20ms
    max: 10s
    default: 250ms

nodes:
  - name: store-{n}
    count: 5
    role: store
    disk: { torn: 1 }
    services:
      - service: quorum-store
        config: { read: "${read}", write: "${write}", sloppy: "${sloppy}", versions: "${versions}" }
  - name: ann
    role: client
    services:
      - service: quorum-client
        config: { shoppers: 2, think: "${think}", carts: 2, lasts: 34s, adds: 100 }
  - name: bob
    role: client
    services:
      - service: quorum-client
        config: { shoppers: 2, think: "${think}", carts: 2, lasts: 34s, adds: 100 }

links:
  - { between: [store-*, store-*], latency: 4ms, jitter: exponential 3ms }
  - { between: [[ann, bob], store-*], latency: 8ms, jitter: uniform 4ms }

story:
  - 5s crash store-2
  - 9s restart store-2
  - 12s partition {store-1 store-2 store-3 ann} {store-4 store-5 bob}
  - 18s heal all
  - 22s pause store-4
  - 24s resume store-4
  - 26s crash store-*
  - 27s restart store-*

checks:
  - id: reads-see-writes
    expression: holds quorum.readsSeeWrites
    shows: Every read returns all writes acknowledged before it.
  - id: nothing-lost
    expression: holds quorum.nothingLost
    shows: Every acknowledged write is stored at the end.
  - id: converges
    expression: holds quorum.converges
    shows: All replicas are equal at the end.
  - id: served
    expression: errors of quorum-client.add == 0 after 29s
    shows: After the planned faults, no write fails.
  - id: served-without-one
    expression: errors of quorum-client.add == 0 between 5s and 11s
    shows: No write fails while one of five nodes is down.

freePlay:
  experiment: Crash store-2 and add an item. Then crash store-4 as well, and try again.
  speed: 0.1
  parameters: { think: 500ms }
  services:
    - { nodes: store-*, service: quorum-store, config: { timeout: 200ms, antiEntropy: 2s } }
    - { nodes: ann, service: quorum-client, config: { shoppers: 1 } }
    - { nodes: bob, service: quorum-client, config: { shoppers: 1 } }
  links:
    - { between: [store-*, store-*], latency: 30ms }
    - { between: [[ann, bob], store-*], latency: 35ms }
  keepChecks: [reads-see-writes]
  checks:
    - { id: writes-succeed, expression: errors of quorum-client.add == 0, shows: No write fails. }

card:
  experiment:
    - text: >-
        Crash store-2, and Ann and Bob can still shop. Then crash store-4 too. One cart has only one replica left, so
        its requests fail.
      steps: [crash store-2 store-4]

variants:
  - id: one-is-enough
    title: Reads and writes need only one replica
    breaks: reads-see-writes
    parameters: { read: 1, write: 1 }
  - id: sloppy-quorum
    title: Sloppy quorum during a partition
    breaks: reads-see-writes
    parameters: { sloppy: "on" }
  - id: last-writer-wins
    title: Latest time wins
    breaks: nothing-lost
    parameters: { versions: clock }
  - id: fast-clock
    title: Latest time wins, and one clock is 3 seconds fast
    breaks: nothing-lost
    parameters: { versions: clock, think: 800ms }
    story:
      - 1s clock store-3 +3s
  - id: all-three
    title: Writes need all three replicas
    breaks: served-without-one
    parameters: { read: 1, write: 3 }
  - id: no-repair
    title: No repair between replicas
    breaks: converges
    services:
      - { nodes: store-*, service: quorum-store, config: { readRepair: "off", antiEntropy: 0us, handoff: 0us } }
    story:
      - 22s partition {store-1 store-2 store-3 ann} {store-4 store-5 bob}
      - 38s heal all
  - id: no-sync
    title: Writes acknowledged before they are synced
    breaks: nothing-lost
    services:
      - { nodes: store-*, service: quorum-store, config: { sync: "off" } }
      - { nodes: ann, service: quorum-client, config: { lasts: 25s } }
      - { nodes: bob, service: quorum-client, config: { lasts: 25s } }
  - id: no-faults
    title: No planned faults
    story: []
  - id: one-cart
    title: No planned faults, and all shoppers use one cart
    parameters: { think: 500ms }
    services:
      - { nodes: ann, service: quorum-client, config: { shoppers: 1, carts: 1 } }
      - { nodes: bob, service: quorum-client, config: { shoppers: 1, carts: 1 } }
    story: []

drawing:
  groups: { Shoppers: [ann, bob] }
