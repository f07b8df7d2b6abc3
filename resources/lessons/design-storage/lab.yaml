# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: design-storage
title: Storage that survives a region
shows: Files still open after the loss of any one region and one more server.
duration: 14s

regions:
  - { name: oregon, latency: 500us, position: [0.15, 0.17] }
  - { name: texas, latency: 500us, position: [0.27, 0.78] }
  - { name: ohio, latency: 500us, position: [0.5, 0.17] }
  - { name: virginia, latency: 500us, position: [0.85, 0.78] }
  - { name: quebec, latency: 500us, position: [0.85, 0.17] }

switches:
  - { name: internet, position: [0.5, 0.5] }

nodes:
  - name: laptop
    role: laptop
    position: [0.5, 0.9]
    services:
      - { service: shell, config: { patience: 5s } }
  - name: names-1
    role: names
    region: texas
    position: [0.15, 0.7]
    services:
      - { service: files-steward, config: { round: 1s, silent: 4s } }
      - { service: store, config: { electionTimeout: 600ms, heartbeat: 280ms, capacityBytes: 30000 } }
  - name: blocks-1
    role: drives
    region: texas
    position: [0.15, 0.9]
    services:
      - { service: files-blocks, config: { beat: 1500ms, scrub: 10s } }

links:
  - { between: [laptop, internet], latency: 2ms }
  - { between: [internet, texas], latency: 4ms }
  - { between: [internet, [ohio, virginia]], latency: 6ms }
  - { between: [internet, [oregon, quebec]], latency: 8ms }

scenario:
  - 2500ms ask laptop "save photo.jpg 40KB"
  - 2700ms ask laptop "save thesis.pdf 40KB"
  - 8s ask laptop "open photo.jpg"
  - 8s ask laptop "open thesis.pdf"

checks:
  - id: saved
    expression: errors of shell.save == 0
    shows: Every file is saved, on at least two block servers.
  - id: opens
    expression: answered 100% of shell.open within 5500ms after 6s
    shows: Every file opens within 5.5 seconds.

freePlay:
  experiment: When the photo has been saved, crash all machines of one region, and then one more.
  speed: 0.5
  services:
    - { nodes: laptop, service: shell, config: { lines: save photo.jpg 40KB, routine: open photo.jpg, pause: 2s } }
  actions:
    - { title: Locate the copies, nodes: laptop, ask: whereis photo.jpg }
    - { title: Save a new version, nodes: laptop, ask: save photo.jpg 40KB }
  checks:
    - { id: always-opens, expression: errors of shell.open == 0, shows: The photo opens every time. }

design:
  budget: 9
  given: [laptop]
  regions: [oregon, texas, ohio, virginia, quebec]
  parts:
    - id: names
      title: Name server
      help: Knows where the blocks of each file are. A majority of all name servers must be running.
      sole: Only one name server knows where the blocks are.
      node:
        role: names
        services:
          - { service: files-steward, config: { round: 1s, silent: 4s } }
          # Too small for a file, because without block servers the shell would keep its files in the store.
          - { service: store, config: { electionTimeout: 600ms, heartbeat: 280ms, capacityBytes: 30000 } }
    - id: blocks
      title: Block server
      help: Stores the contents of files. Each block gets up to three copies, and a save needs at least two.
      node:
        role: drives
        services:
          - { service: files-blocks, config: { beat: 1500ms, scrub: 10s } }
    - id: combined
      title: Name and block server
      help: A name server that also stores blocks.
      node:
        role: server
        services:
          - { service: files-blocks, config: { beat: 1500ms, scrub: 10s } }
          - { service: files-steward, config: { round: 1s, silent: 4s } }
          - { service: store, config: { electionTimeout: 600ms, heartbeat: 280ms, capacityBytes: 30000 } }
  faults:
    - { shows: A whole region is lost., commands: ["5s crash <region>"] }
    - { shows: A region and one more server are lost., commands: ["5s crash <region>", "5200ms crash <other machine>"] }
  advice:
    - { check: saved, text: A save needs two block servers and a majority of the name servers. }
    - { check: opens, text: Each block has at most three copies. One of them must be left after the fault. }
  randomRuns: 5
  randomDelay: 800ms
