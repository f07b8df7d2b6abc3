# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: ten-thousand-drives
title: Data loss and repair
shows: 10,000 drives run for a year; compare replica placement and repair.
topic: keeping-copies
place: 3
duration: 365d

parameters:
  - name: copies
    title: Redundancy (replicas, or 6 data and 3 parity units)
    type: choice
    choices: ["1", "2", "3", "6+3"]
    default: "3"
  - name: placement
    title: Replica placement
    type: choice
    choices: [random, copysets]
    default: random
  - name: spread
    title: Separation of replicas
    type: choice
    choices: [region, rack, node]
    default: region
  - name: annualFailures
    title: Failures per drive and year
    type: number
    min: 0
    max: 10
    default: 0.0365
  - name: startFailures
    title: Share of drives that fail after a power failure
    type: number
    min: 0
    max: 1
    default: 0.01
  - name: machinesEach
    title: Nodes per rack
    type: integer
    min: 1
    max: 20
    default: 5
  - name: drivesEach
    title: Drives per node, including spares
    type: integer
    min: 1
    max: 400
    default: 220
  - name: sparesEach
    title: Spare drives per node
    type: integer
    min: 0
    max: 400
    default: 20
  - name: replaceAfter
    title: Time until a failed drive is replaced
    type: duration
    min: 1h
    max: 1000d
    default: 7d
  - name: unitsPerDrive
    title: Data units of 200 GB per drive (mean)
    type: integer
    min: 1
    max: 100
    default: 10
  - name: heartbeat
    title: Heartbeat interval
    type: duration
    min: 1min
    max: 30d
    default: 12h
  - name: repairMegabytesPerSecond
    title: Repair bandwidth per node, in MB/s
    type: integer
    min: 1
    max: 10000
    default: 100
  - name: repair
    title: Repair of missing replicas
    type: choice
    choices: ["on", "off"]
    default: "on"
  - name: backbone
    title: Bandwidth between regions (1 bit/s stands for 50 Mbit/s)
    type: choice
    choices: [unlimited, 2000bit/s, 200bit/s, 40bit/s, 20bit/s, 10bit/s, 5bit/s]
    default: 200bit/s

regions:
  - { name: texas, latency: 1ms, jitter: uniform 1ms, bandwidth: 200bit/s }
  - { name: ireland, latency: 1ms, jitter: uniform 1ms, bandwidth: 200bit/s }
  - { name: tokyo, latency: 1ms, jitter: uniform 1ms, bandwidth: 200bit/s }
  - { name: chile, latency: 1ms, jitter: uniform 1ms, bandwidth: 200bit/s }
  - { name: kenya, latency: 1ms, jitter: uniform 1ms, bandwidth: 200bit/s }

nodes:
  - name: coordinator
    role: coordinator
    position: [0.848, 0.555]
    services:
      - service: drives-coordinator
        config:
          copies: "${copies}"
          placement: ${placement}
          spread: ${spread}
          unitsPerDrive: ${unitsPerDrive}
          repair: "${repair}"
  - name: texas-a-{n}
    count: ${machinesEach}
    role: storage
    region: texas
    positions: { from: [0.72, 0.875], to: [0.88, 0.875] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: a
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}
  - name: texas-b-{n}
    count: ${machinesEach}
    role: storage
    region: texas
    positions: { from: [0.72, 0.955], to: [0.88, 0.955] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: b
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}
  - name: ireland-a-{n}
    count: ${machinesEach}
    role: storage
    region: ireland
    positions: { from: [0.144, 0.83], to: [0.304, 0.83] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: a
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}
  - name: ireland-b-{n}
    count: ${machinesEach}
    role: storage
    region: ireland
    positions: { from: [0.144, 0.91], to: [0.304, 0.91] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: b
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}
  - name: tokyo-a-{n}
    count: ${machinesEach}
    role: storage
    region: tokyo
    positions: { from: [0, 0.425], to: [0.16, 0.425] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: a
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}
  - name: tokyo-b-{n}
    count: ${machinesEach}
    role: storage
    region: tokyo
    positions: { from: [0, 0.505], to: [0.16, 0.505] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: b
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}
  - name: chile-a-{n}
    count: ${machinesEach}
    role: storage
    region: chile
    positions: { from: [0.816, 0.11], to: [0.976, 0.11] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: a
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}
  - name: chile-b-{n}
    count: ${machinesEach}
    role: storage
    region: chile
    positions: { from: [0.816, 0.19], to: [0.976, 0.19] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: b
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}
  - name: kenya-a-{n}
    count: ${machinesEach}
    role: storage
    region: kenya
    positions: { from: [0.288, 0.02], to: [0.448, 0.02] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: a
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}
  - name: kenya-b-{n}
    count: ${machinesEach}
    role: storage
    region: kenya
    positions: { from: [0.288, 0.1], to: [0.448, 0.1] }
    disk: { drives: "${drivesEach}", capacity: 1MiB, annualFailures: "${annualFailures}", startFailures: "${startFailures}" }
    services:
      - service: drives
        config:
          coordinator: coordinator
          rack: b
          heartbeat: ${heartbeat}
          spares: ${sparesEach}
          replaceAfter: ${replaceAfter}
          unitGigabytes: 200
          megabytesPerByte: 50
          pieces: 2
          repairMegabytesPerSecond: ${repairMegabytesPerSecond}

links:
  - between: [coordinator, [texas, ireland, tokyo, chile, kenya]]
    latency: 40ms
    jitter: uniform 20ms
  - between: [[texas, ireland, tokyo, chile, kenya], [texas, ireland, tokyo, chile, kenya]]
    latency: 60ms
    jitter: uniform 20ms
    bandwidth: ${backbone}

story:
  - 100d crash texas-a-*
  - 100d wipe texas-a-*
  - 100.5d crash @tokyo
  - 100.75d restart @tokyo
  - 130d restart texas-a-*

checks:
  - id: no-data-lost
    expression: holds drives.noDataLost
    shows: All data is readable at the end.
  - id: one-a-day
    expression: count driveFailed >= 300
    shows: At least 300 drives fail in the year.
  - id: healed-in-time
    expression: highest drives.healedAfterHours <= 360
    shows: No finished repair took longer than 15 days.

# Minutes instead of days, so that a person can follow a repair: less data, faster nodes, and very old drives.
freePlay:
  experiment: Crash a storage node, and watch the others restore its replicas.
  speed: 100
  pauseAfter: 1d
  parameters: { annualFailures: 2, unitsPerDrive: 1, heartbeat: 2min, replaceAfter: 1h, repairMegabytesPerSecond: 1000 }
  services:
    - { nodes: coordinator, service: drives-coordinator, config: { patience: 8min, sample: 2min } }
  links:
    - { between: [texas-*, texas], bandwidth: 2000bit/s }
    - { between: [ireland-*, ireland], bandwidth: 2000bit/s }
    - { between: [tokyo-*, tokyo], bandwidth: 2000bit/s }
    - { between: [chile-*, chile], bandwidth: 2000bit/s }
    - { between: [kenya-*, kenya], bandwidth: 2000bit/s }
  keepChecks: []
  checks:
    - id: none-lost
      expression: highest drives.lost <= 0
      shows: The coordinator never has to count a stripe as lost.

card:
  experiment:
    - text: >-
        Crash a storage node. After about eight simulated minutes, the coordinator gives it up, and the others rebuild
        its replicas.
      steps: [crash any 1 of *-*-*]
    - text: Crash all of Texas. Every piece of data has replicas in other regions, so nothing is lost.
      steps: [crash @texas]
    - text: Crash the coordinator. The data stays on the drives, but no new repairs begin.
      steps: [crash coordinator]

variants:
  - id: one-copy
    title: Only one replica
    breaks: no-data-lost
    parameters: { copies: "1" }
  - id: two-copies
    title: Two replicas, and a power failure during a repair
    breaks: no-data-lost
    parameters: { copies: "2" }
  - id: neighbours
    title: Three replicas that can share a rack
    breaks: no-data-lost
    parameters: { spread: node }
  - id: no-repair
    title: No repair of missing replicas
    breaks: no-data-lost
    services:
      - { nodes: coordinator, service: drives-coordinator, config: { repair: "off" } }
  - id: power-everywhere
    title: Power failure in all regions, and old drives
    breaks: no-data-lost
    parameters: { startFailures: 0.1 }
    story:
      - 100d crash texas-* ireland-* tokyo-* chile-* kenya-*
      - 100.25d restart texas-* ireland-* tokyo-* chile-* kenya-*
  - id: region-burns
    title: Two replicas in one region, which is destroyed
    breaks: no-data-lost
    parameters: { copies: "2", spread: rack }
    addStory:
      - 200d crash @ireland
      - 200d wipe @ireland
  - id: slow-repair
    title: A tenth of the repair bandwidth
    breaks: healed-in-time
    parameters: { repairMegabytesPerSecond: 10 }
  - id: thin-lines
    title: Only 250 Mbit/s between regions
    breaks: healed-in-time
    parameters: { backbone: 5bit/s }
  - id: no-faults
    title: No planned faults; drives still fail
    story: []

drawing:
  rows: [["@texas", "@ireland", "@tokyo"], coordinator, ["@chile", "@kenya"]]
