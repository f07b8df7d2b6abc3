# yaml-language-server: $schema=../../lab.schema.json
# The products are chosen for their hashes, so that twenty keys behave as many would: the hashes leave each remainder
# modulo 20 once, and with 128 points each of four shards has five keys and gives one to a fifth shard.
format: 1
id: shards
title: Shards
shows: Four shards hold a grocer's products. Add a fifth, and see which keys move.
topic: keeping-copies
place: 6
duration: 12s

parameters:
  - { name: placement, title: Placement of the keys, type: choice, choices: [consistent, modulo], default: consistent }
  - { name: points, title: Points of each shard on the ring, type: integer, min: 1, max: 256, default: 128 }
  - { name: copies, title: Servers in each shard, type: integer, min: 1, max: 2, default: 2 }
  - { name: milk, title: Popularity of milk (others have 1), type: integer, min: 1, max: 100, default: 1 }

nodes:
  - name: shop
    role: client
    services:
      - service: db-client
        config:
          period: 50ms
          readRatio: 0.9
          fill: "on"
          keys:
            almond: 1
            butter: 1
            cheese: 1
            corn: 1
            jam: 1
            lemon: 1
            milk: ${milk}
            mint: 1
            olives: 1
            peas: 1
            pepper: 1
            pork: 1
            potato: 1
            rice: 1
            sage: 1
            salt: 1
            sugar: 1
            syrup: 1
            toast: 1
            tofu: 1
  - name: a-{n}
    count: ${copies}
    role: database
    services:
      - { service: db-server, config: { shard: A, acknowledge: in-sync, work: 10ms } }
  - name: b-{n}
    count: ${copies}
    role: database
    services:
      - { service: db-server, config: { shard: B, acknowledge: in-sync, work: 10ms } }
  - name: c-{n}
    count: ${copies}
    role: database
    services:
      - { service: db-server, config: { shard: C, acknowledge: in-sync, work: 10ms } }
  - name: d-{n}
    count: ${copies}
    role: database
    services:
      - { service: db-server, config: { shard: D, acknowledge: in-sync, work: 10ms } }
  - name: e-{n}
    count: ${copies}
    role: database
    services:
      - { service: db-server, config: { shard: E, acknowledge: in-sync, work: 10ms } }
  - name: monitor
    role: monitor
    services:
      - { service: db-monitor, config: { promote: in-sync, placement: "${placement}", points: "${points}", spare: E } }

switches:
  - name: network

links:
  - { between: [network, [shop, monitor, a-*, b-*, c-*, d-*, e-*]], latency: 3ms }

story:
  - 2s ask monitor add E
  - 5s crash b-1

checks:
  - { id: no-lost-write, expression: holds db.noLostWrite, shows: No acknowledged write is lost. }
  - { id: readable, expression: errors of db-client.read == 0, shows: Every read is answered. }
  - { id: few-moves, expression: facts db.arrived <= 10, shows: At most half of the 20 keys move to another shard. }

freePlay:
  experiment: Add a shard, and watch which keys move. Then crash both servers of one shard.
  speed: 0.1
  links:
    - { between: [network, [shop, monitor, a-*, b-*, c-*, d-*, e-*]], latency: 15ms }
  actions:
    - { title: Add a shard, nodes: monitor, ask: add }
    - { title: Remove a shard, nodes: monitor, ask: remove }

card:
  experiment:
    - text: Add a shard, and watch which keys move. Then crash shard B. Only the requests for its keys get no answer.
      steps: [crash b-*]

variants:
  - id: no-replicas
    title: Each shard has only one server
    breaks: readable
    parameters: { copies: 1 }
  - id: wiped
    title: A shard's only server loses its disk
    breaks: no-lost-write
    parameters: { copies: 1 }
    story:
      - 2s ask monitor add E
      - 5s crash b-1
      - 5s wipe b-1
      - 6s restart b-1
  - id: modulo
    title: Keys are placed by modulo hashing
    breaks: few-moves
    parameters: { placement: modulo }
  - id: no-faults
    title: No planned faults, and the shop only reads
    story: []
    services:
      - { nodes: shop, service: db-client, config: { readRatio: 1 } }

drawing:
  rows: [shop, "*-*"]
