# A small cluster in the shape of HDFS. Its file has three blocks.
format: 1
id: one-file
title: One file in three blocks
shows: A name server records which nodes store the copies of each block.
duration: 10s

nodes:
  - name: laptop
    role: laptop
    services:
      - service: shell
  - name: name-server
    role: names
    services:
      - service: files-steward
        config: { spread: even, blockBytes: 8192, packetBytes: 8192 }
      - service: store
        config: { electionTimeout: 300ms, heartbeat: 80ms }
  - name: node-a
    role: drives
    services: [{ service: files-blocks, config: { rack: a } }]
  - name: node-b
    role: drives
    services: [{ service: files-blocks, config: { rack: b } }]
  - name: node-c
    role: drives
    services: [{ service: files-blocks, config: { rack: c } }]
  - name: node-d
    role: drives
    services: [{ service: files-blocks, config: { rack: d } }]
  - name: node-e
    role: drives
    services: [{ service: files-blocks, config: { rack: e } }]

switches:
  - name: hall

links:
  - { between: [laptop, hall], latency: 20ms }
  - { between: [[name-server, node-*], hall], latency: 5ms }

story:
  - 1s ask laptop "save film.mp4 24KB"
  - 2500ms ask laptop "open film.mp4"

checks:
  - { id: opens, expression: errors of files.open == 0, shows: No attempt to open the file fails. }
  - { id: saved, expression: errors of files.save == 0, shows: No attempt to save the file fails. }

drawing:
  rows: [[laptop, name-server], node-*]
