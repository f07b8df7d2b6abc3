# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: one-computer-500
title: One computer of 500 machines
shows: A whole rack of 50 machines fails, and the user only waits a little longer.
topic: one-system
place: 4
duration: 45s

parameters:
  - name: machinesEach
    title: Machines in each of the ten racks
    type: integer
    min: 2
    max: 50
    default: 50
  - name: copies
    title: Copies of each block
    type: integer
    min: 1
    max: 5
    default: 3

regions:
  - { name: rack-a, latency: 5ms }
  - { name: rack-b, latency: 5ms }
  - { name: rack-c, latency: 5ms }
  - { name: rack-d, latency: 5ms }
  - { name: rack-e, latency: 5ms }
  - { name: rack-f, latency: 5ms }
  - { name: rack-g, latency: 5ms }
  - { name: rack-h, latency: 5ms }
  - { name: rack-i, latency: 5ms }
  - { name: rack-j, latency: 5ms }

switches:
  - name: hall

nodes:
  - name: laptop
    role: laptop
    services:
      - service: shell
        config: { unix: "on", patience: 20s }
  - name: names-a
    role: names
    region: rack-a
    services:
      - service: store
        config: { electionTimeout: 800ms, heartbeat: 250ms }
      - service: files-steward
        config: { copies: "${copies}", packetBytes: 16384, silent: 5s, dead: 8s, spread: even, trash: 30s }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, stragglerFactor: 2, silence: 6s, beat: 500ms }
  - name: names-b
    role: names
    region: rack-b
    services:
      - service: store
        config: { electionTimeout: 800ms, heartbeat: 250ms }
      - service: files-steward
        config: { copies: "${copies}", packetBytes: 16384, silent: 5s, dead: 8s, spread: even, trash: 30s }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, stragglerFactor: 2, silence: 6s, beat: 500ms }
  - name: names-c
    role: names
    region: rack-c
    services:
      - service: store
        config: { electionTimeout: 800ms, heartbeat: 250ms }
      - service: files-steward
        config: { copies: "${copies}", packetBytes: 16384, silent: 5s, dead: 8s, spread: even, trash: 30s }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, stragglerFactor: 2, silence: 6s, beat: 500ms }
  - name: "a{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-a
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-a, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }
  - name: "b{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-b
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-b, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }
  - name: "c{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-c
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-c, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }
  - name: "d{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-d
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-d, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }
  - name: "e{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-e
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-e, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }
  - name: "f{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-f
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-f, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }
  - name: "g{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-g
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-g, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }
  - name: "h{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-h
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-h, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }
  - name: "i{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-i
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-i, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }
  - name: "j{n}"
    count: "${machinesEach}"
    role: worker
    region: rack-j
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-j, beat: 2s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 30, checkpointSteps: 3 }

links:
  - { between: [laptop, hall], latency: 10ms, jitter: uniform 1ms, bandwidth: 10Mbit/s, queue: 1MiB }
  - between: [[rack-a, rack-b, rack-c, rack-d, rack-e, rack-f, rack-g, rack-h, rack-i, rack-j], hall]
    latency: 5ms
    jitter: uniform 1ms

scenario:
  - 8s ask laptop "echo milk and eggs > notes.txt"
  - 9s ask laptop "df"
  - 10s ask laptop "primes 200000000 -j 400 &"
  - 13s ask laptop "top"
  - 15s crash @rack-e
  - 17s ask laptop "cat notes.txt"
  - 24s ask laptop "top"
  - 25s ask laptop "wait"

checks:
  - id: one-computer
    expression: holds shell.oneComputer
    shows: The user never gets a wrong answer.
  - id: no-error
    expression: errors of shell.command == 0
    shows: No command ends with an I/O error.

freePlay:
  experiment: Start 400 tasks. Then choose Crash, and click the name of a busy rack. How many can the user lose?
  speed: 1
  actions:
    - { title: Start 400 tasks, nodes: laptop, ask: "primes 200000000 -j 400 &" }
    - { title: Write a text, nodes: laptop, ask: "echo milk and eggs >> notes.txt" }
  keepChecks: [one-computer, no-error]

card:
  experiment:
    - text: Start 400 tasks. Then choose Crash, and click the name of a busy rack. Other machines take over its tasks.
      steps:
        - ask laptop "*primes*"
        - [crash @rack-a, crash @rack-b, crash @rack-c, crash @rack-d, crash @rack-e, crash @rack-f, crash @rack-g,
          crash @rack-h]
    - text: >-
        Write a text, crash names-a, and type cat notes.txt. It still works, because the other two name servers are a
        majority.
      steps: [crash names-a, ask laptop "cat *notes.txt*"]
      without: [crash names-*]
    - text: >-
        Crash names-b too. Hundreds of machines are still up, but commands fail, because the file names have no
        majority.
      steps: [crash names-b]
      needs: [crash names-a]

variants:
  - id: no-takeover
    title: No other machine takes over a task
    breaks: no-error
    services:
      - { nodes: "names-*", service: jobs, config: { takeOver: "off", stragglerFactor: 0 } }
    scenario:
      - 8s ask laptop "primes 5000000 -j 20"
      - 11s crash @rack-a
  - id: two-racks
    title: Two racks with name servers crash
    breaks: no-error
    scenario:
      - 8s ask laptop "echo milk and eggs > notes.txt"
      - 12s crash @rack-a @rack-b
      - 14s ask laptop "cat notes.txt"
  - id: no-checksums
    title: No checksums
    breaks: one-computer
    services:
      - { nodes: "names-*", service: files-steward, config: { checksums: "off" } }
      - { nodes: "a*", service: files-blocks, config: { checksums: "off", rot: 4s } }
      - { nodes: "b*", service: files-blocks, config: { checksums: "off", rot: 4s } }
      - { nodes: "c*", service: files-blocks, config: { checksums: "off", rot: 4s } }
      - { nodes: "d*", service: files-blocks, config: { checksums: "off", rot: 4s } }
      - { nodes: "e*", service: files-blocks, config: { checksums: "off", rot: 4s } }
      - { nodes: "f*", service: files-blocks, config: { checksums: "off", rot: 4s } }
      - { nodes: "g*", service: files-blocks, config: { checksums: "off", rot: 4s } }
      - { nodes: "h*", service: files-blocks, config: { checksums: "off", rot: 4s } }
      - { nodes: "i*", service: files-blocks, config: { checksums: "off", rot: 4s } }
      - { nodes: "j*", service: files-blocks, config: { checksums: "off", rot: 4s } }
    scenario:
      - 8s ask laptop "echo milk and eggs > notes.txt"
      - 40s ask laptop "cat notes.txt"
