# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: three-copies
title: Replication across regions
shows: A photo stays readable when two of three regions fail.
topic: keeping-copies
place: 1
duration: 76s

parameters:
  - name: layout
    title: "Redundancy (rs-6-3: 6 data and 3 parity shards)"
    type: choice
    choices: [copies-3, copies-2, copies-1, rs-6-3]
    default: copies-3
  - name: size
    title: Photo size
    type: choice
    choices: [1KB, 48KB, 200KB]
    default: 48KB
  - name: firstFire
    title: First region that fails
    type: choice
    choices: [texas, ireland, tokyo]
    default: texas
  - name: secondFire
    title: Second region that fails, 1 second later
    type: choice
    choices: [texas, ireland, tokyo]
    default: tokyo
  - name: spread
    title: Replica placement
    type: choice
    choices: [regions, nearest]
    default: regions
  - name: repairs
    title: Repair of missing replicas
    type: choice
    choices: ["on", "off"]
    default: "on"
  - name: checksums
    title: Checksums
    type: choice
    choices: ["on", "off"]
    default: "on"

# Speed of light in optical fibre (two thirds of that in a vacuum), with cables that are not straight.
regions:
  - { name: chicago, latency: 500us }
  - { name: texas, latency: 500us }
  - { name: ireland, latency: 500us }
  - { name: tokyo, latency: 500us }
  - { name: virginia, latency: 500us }
  - { name: sydney, latency: 500us }

nodes:
  - name: laptop
    role: laptop
    region: chicago
    position: [0.3, 0.06]
    services:
      - service: shell
        config: { patience: 9s }
  - name: texas-{n}
    count: 3
    role: drives
    region: texas
    disk: { drives: 2, capacity: 512KiB, torn: 1 }
    positions: { from: [0.12, 0.6], to: [0.12, 0.9] }
    services:
      - service: files-blocks
        config: { rack: "rack-{n}", beat: 500ms, scrub: 300ms, checksums: "${checksums}" }
  - name: ireland-{n}
    count: 3
    role: drives
    region: ireland
    disk: { drives: 2, capacity: 512KiB, torn: 1 }
    positions: { from: [0.62, 0.1], to: [0.62, 0.4] }
    services:
      - service: files-blocks
        config: { rack: "rack-{n}", beat: 500ms, scrub: 300ms, checksums: "${checksums}" }
  - name: tokyo-{n}
    count: 3
    role: drives
    region: tokyo
    disk: { drives: 2, capacity: 512KiB, torn: 1 }
    positions: { from: [0.9, 0.45], to: [0.9, 0.75] }
    services:
      - service: files-blocks
        config: { rack: "rack-{n}", beat: 500ms, scrub: 300ms, checksums: "${checksums}" }
  # File names are stored in five regions. If any two fail, a majority remains.
  - name: names-texas
    role: names
    region: texas
    disk: { torn: 1 }
    position: [0.24, 0.75]
    services:
      - service: files-steward
        config: { spread: "${spread}", repairs: "${repairs}", checksums: "${checksums}", blockBytes: 8192, packetBytes: 4096, hop: 800ms, round: 1s, chair: 5s }
      - service: store
        config: { electionTimeout: 1s, heartbeat: 250ms }
  - name: names-ireland
    role: names
    region: ireland
    disk: { torn: 1 }
    position: [0.74, 0.25]
    services:
      - service: files-steward
        config: { spread: "${spread}", repairs: "${repairs}", checksums: "${checksums}", blockBytes: 8192, packetBytes: 4096, hop: 800ms, round: 1s, chair: 5s }
      - service: store
        config: { electionTimeout: 1s, heartbeat: 250ms }
  - name: names-tokyo
    role: names
    region: tokyo
    disk: { torn: 1 }
    position: [0.78, 0.6]
    services:
      - service: files-steward
        config: { spread: "${spread}", repairs: "${repairs}", checksums: "${checksums}", blockBytes: 8192, packetBytes: 4096, hop: 800ms, round: 1s, chair: 5s }
      - service: store
        config: { electionTimeout: 1s, heartbeat: 250ms }
  - name: names-virginia
    role: names
    region: virginia
    disk: { torn: 1 }
    position: [0.42, 0.3]
    services:
      - service: files-steward
        config: { spread: "${spread}", repairs: "${repairs}", checksums: "${checksums}", blockBytes: 8192, packetBytes: 4096, hop: 800ms, round: 1s, chair: 5s }
      - service: store
        config: { electionTimeout: 1s, heartbeat: 250ms }
  - name: names-sydney
    role: names
    region: sydney
    disk: { torn: 1 }
    position: [0.6, 0.9]
    services:
      - service: files-steward
        config: { spread: "${spread}", repairs: "${repairs}", checksums: "${checksums}", blockBytes: 8192, packetBytes: 4096, hop: 800ms, round: 1s, chair: 5s }
      - service: store
        config: { electionTimeout: 1s, heartbeat: 250ms }

links:
  - { between: [chicago, texas], latency: 8ms, jitter: uniform 1ms }
  - { between: [chicago, virginia], latency: 6ms, jitter: uniform 1ms }
  - { between: [chicago, ireland], latency: 40ms, jitter: uniform 3ms }
  - { between: [chicago, tokyo], latency: 69ms, jitter: uniform 4ms }
  - { between: [texas, ireland], latency: 48ms, jitter: uniform 3ms }
  - { between: [texas, tokyo], latency: 70ms, jitter: uniform 4ms }
  - { between: [texas, virginia], latency: 13ms, jitter: uniform 1ms }
  - { between: [texas, sydney], latency: 94ms, jitter: uniform 5ms }
  - { between: [virginia, ireland], latency: 37ms, jitter: uniform 2ms }
  - { between: [virginia, tokyo], latency: 77ms, jitter: uniform 4ms }
  - { between: [ireland, tokyo], latency: 105ms, jitter: uniform 6ms }
  - { between: [tokyo, sydney], latency: 53ms, jitter: uniform 3ms }

story:
  - 4s ask laptop "save photo.jpg ${size} --layout ${layout}"
  - 12s ask laptop "whereis photo.jpg"
  - 15s crash @${firstFire}
  - 15s wipe @${firstFire}
  - 16s crash @${secondFire}
  - 16s wipe @${secondFire}
  - 17s ask laptop "open photo.jpg"
  - 27s ask laptop "whereis photo.jpg"
  - 30s restart @${firstFire}
  - 32s restart @${secondFire}
  - 51s ask laptop "whereis photo.jpg"
  - 56s ask ireland-1 "rot 100"
  - 58s ask laptop "open photo.jpg"
  # names-ireland keeps running: the two regions that failed cannot vote until they are admitted again.
  - 66s crash ireland-*
  - 66s wipe ireland-*
  - 67s ask laptop "open photo.jpg"

checks:
  - id: saved
    expression: errors of files.save == 0
    shows: No attempt to save the photo fails.
  - id: opens
    expression: errors of files.open == 0
    shows: No attempt to open the photo fails, even after two regions fail.
  - id: in-time
    expression: answered 100% of files.open within 15s
    shows: The photo opens within 15 seconds.
  - id: none-lost
    expression: holds files.noneLost
    shows: Every acknowledged file survives the failures that its redundancy allows.
  - id: on-drives
    expression: holds files.acknowledgedStands
    shows: A save is acknowledged only after its replicas are synced.
  - id: right-bytes
    expression: holds files.rightBytes
    shows: Every read returns exactly the saved bytes, or an error.
  - id: whole-again
    expression: highest files.missingCopies <= 0 between 46s and 55s
    shows: After the failures, every block that survived has all its replicas again.

freePlay:
  experiment: When the photo has been saved, crash all nodes in Texas. It still opens, and its replicas are restored.
  speed: 0.5
  services:
    - nodes: laptop
      service: shell
      config: { lines: "save photo.jpg ${size} --layout ${layout}", routine: open photo.jpg, pause: 1500ms }
    - { nodes: names-*, service: files-steward, config: { silent: 3500ms, dead: 5s } }
    - { nodes: texas-*, service: files-blocks, config: { beat: 1500ms, scrub: 1s } }
    - { nodes: ireland-*, service: files-blocks, config: { beat: 1500ms, scrub: 1s } }
    - { nodes: tokyo-*, service: files-blocks, config: { beat: 1500ms, scrub: 1s } }
  links:
    - { between: [chicago, [texas, virginia]], latency: 35ms, jitter: uniform 1ms }
    - { between: [texas, virginia], latency: 35ms, jitter: uniform 1ms }
  actions:
    - { title: Save a new version, nodes: laptop, ask: "save photo.jpg ${size} --layout ${layout}" }
    - { title: Locate the replicas, nodes: laptop, ask: whereis photo.jpg }
    - { title: Corrupt a replica, nodes: texas-*, ask: rot 1 }

card:
  experiment:
    - text: >-
        When the photo has been saved, crash Texas. The photo still opens, and the other regions replace the missing
        copies.
      steps: [crash @texas]
    - text: Crash Ireland too. The photo still opens, from the copies in Tokyo.
      steps: [crash @ireland]
      needs: [crash @texas]
    - text: Crash Tokyo. Now no copy is left, so the photo does not open until you restart a region.
      steps: [crash @tokyo]
      needs: [crash @texas @ireland]
  keywords: [HDFS, Hadoop]

variants:
  - id: one-copy
    title: Only one replica
    breaks: opens
    parameters: { layout: copies-1 }
  - id: one-region
    title: All replicas in the nearest region
    breaks: opens
    parameters: { spread: nearest }
  - id: no-checksums
    title: No checksums, and corrupted data
    breaks: right-bytes
    parameters: { checksums: "off" }
    story:
      - 4s ask laptop "save photo.jpg ${size} --layout ${layout}"
      - 15s ask texas-1 "rot 100"
      - 15s ask texas-2 "rot 100"
      - 15s ask texas-3 "rot 100"
      - 17s ask laptop "open photo.jpg"
      - 45s ask laptop "open photo.jpg"
  - id: no-repairs
    title: No repair of missing replicas
    breaks: whole-again
    parameters: { repairs: "off" }
  - id: no-sync
    title: Saves acknowledged before they are synced, and a power failure
    breaks: on-drives
    services:
      - { nodes: "texas-*", service: files-blocks, config: { sync: "off" } }
      - { nodes: "ireland-*", service: files-blocks, config: { sync: "off" } }
      - { nodes: "tokyo-*", service: files-blocks, config: { sync: "off" } }
    story:
      - 4s ask laptop "save photo.jpg ${size} --layout ${layout}"
      - 12s crash texas-* ireland-* tokyo-*
      - 13s restart texas-* ireland-* tokyo-*
      - 21s ask laptop "open photo.jpg"
      - 45s ask laptop "open photo.jpg"
  - id: no-faults
    title: No planned faults
    story:
      - 4s ask laptop "save photo.jpg ${size} --layout ${layout}"

drawing:
  rows: [laptop, [texas-*, ireland-*, tokyo-*]]
