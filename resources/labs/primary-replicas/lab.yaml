# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: primary-replicas
title: A primary with replicas
shows: A primary sends its log to two replicas. See what a failover can lose.
topic: keeping-copies
place: 5
duration: 16s

parameters:
  - name: acknowledge
    title: Who must have a write before it is acknowledged
    type: choice
    choices: [primary, one-replica, in-sync]
    default: in-sync
  - name: promote
    title: Replica that the monitor promotes
    type: choice
    choices: [most-advanced, in-sync, first]
    default: in-sync
  - { name: replicasMin, title: Replicas that must be answering, type: integer, min: 0, max: 2, default: 0 }
  - { name: readFrom, title: Server for ann's reads, type: choice, choices: [primary, replica], default: primary }
  - { name: readOwnWrites, title: Ann asks to read her own writes, type: choice, choices: ["on", "off"], default: "off" }
  - { name: latency, title: Latency between the servers, type: duration, min: 1ms, max: 200ms, default: 40ms }

nodes:
  # Changes one key, and reads it back.
  - name: ann
    role: client
    position: [0.25, 0]
    services:
      - service: db-client
        config:
          period: 500ms
          readRatio: 0
          keys: { x: 1 }
          readBack: "on"
          readFrom: ${readFrom}
          readOwnWrites: ${readOwnWrites}
  # Writes ten orders a second, each with a new key.
  - name: shop
    role: client
    position: [0.25, 1]
    services:
      - { service: db-client, config: { period: 100ms, readRatio: 0 } }
  - name: db-{n}
    count: 3
    role: database
    members:
      - { number: 1, position: [0, 0.5] }
      - { number: 2, position: [0.75, 1] }
      - { number: 3, position: [0.75, 0] }
    services:
      - { service: db-server, config: { acknowledge: "${acknowledge}", replicasMin: "${replicasMin}" } }
  - name: monitor
    role: monitor
    position: [1, 0.5]
    services:
      - { service: db-monitor, config: { promote: "${promote}" } }

links:
  - { between: [db-*, db-*], latency: "${latency}" }
  - { between: [[ann, shop, monitor], db-*], latency: 5ms }

story:
  - 3s partition {db-1 shop} {*} for 6s

checks:
  - { id: no-lost-write, expression: holds db.noLostWrite, shows: No acknowledged write is lost. }
  - { id: own-writes, expression: holds db.readOwnWrites, shows: Each client reads its own writes. }
  - { id: monotonic, expression: holds db.monotonicReads, shows: No read goes back to an older value. }
  - { id: linearizable, expression: holds db.linearizable, shows: The database behaves like a single copy. }
  - { id: served, expression: errors of db-client.write == 0 after 12s, shows: "After the planned faults, no write fails." }

freePlay:
  experiment: Crash the primary. Which server takes over, and is any write lost?
  speed: 0.2
  parameters: { latency: 100ms }
  services:
    - { nodes: ann, service: db-client, config: { period: 2s, timeout: 6s } }
    - { nodes: shop, service: db-client, config: { period: 500ms, timeout: 6s } }
    - { nodes: db-*, service: db-server, config: { period: 400ms, logKept: 50 } }
    - { nodes: monitor, service: db-monitor, config: { period: 400ms } }
  links:
    - { between: [[ann, shop, monitor], db-*], latency: 40ms }
  keepChecks: [no-lost-write, own-writes, linearizable]
  checks:
    - { id: writes-succeed, expression: errors of db-client.write == 0, shows: No write fails. }

card:
  parameters: { acknowledge: primary }
  experiment:
    - text: >-
        Use Partition to separate db-1 and shop from the rest. When there is a second primary, repair the fault. How
        many acknowledged writes are lost?
      steps: ["partition {db-1 shop} {*}"]

variants:
  - id: asynchronous
    title: The primary acknowledges alone
    breaks: no-lost-write
    parameters: { acknowledge: primary }
  - id: replica-needed
    title: The primary acknowledges alone, while a replica is answering
    breaks: no-lost-write
    parameters: { acknowledge: primary, replicasMin: 1 }
  - id: one-replica
    title: One replica confirms, and is cut off with the primary
    breaks: no-lost-write
    parameters: { acknowledge: one-replica }
    story:
      - 3s partition {db-3 monitor} {*} for 6s
  # Kingsbury, "Jepsen: Kafka" (2013).
  - id: not-in-sync
    title: The monitor promotes a replica that is not in sync
    breaks: no-lost-write
    parameters: { promote: most-advanced }
    story:
      - 3s cut db-1 db-2 for 6s
      - 3s cut db-1 db-3 for 6s
      - 7s crash db-1 for 2s
  - id: replica-reads
    title: Ann reads from a replica
    breaks: own-writes
    parameters: { acknowledge: primary, readFrom: replica }
    story: []
  # A replica shows a write at once, and the acknowledgement waits for both. So only a second read can be too old.
  - id: uneven-lag
    title: Ann reads from two replicas, and one is far behind
    breaks: monotonic
    parameters: { readFrom: replica }
    services:
      - { nodes: db-*, service: db-server, config: { confirmReads: "off" } }
      - { nodes: ann, service: db-client, config: { period: 30ms, readRatio: 1 } }
      - { nodes: shop, service: db-client, config: { period: 1s, keys: { x: 1 } } }
    links:
      - { between: [db-1, db-3], latency: 200ms }
    story: []
  - id: unconfirmed-reads
    title: A replaced primary still answers reads
    breaks: linearizable
    services:
      - { nodes: db-*, service: db-server, config: { confirmReads: "off" } }
      - { nodes: ann, service: db-client, config: { readRatio: 1 } }
      - { nodes: shop, service: db-client, config: { keys: { x: 1 } } }
    story:
      - 3s partition {db-1 ann} {*} for 6s
  - id: no-faults
    title: No planned faults
    story: []

drawing:
  rows: [[ann, shop], db-*]
