# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: one-computer
title: One computer
shows: Twelve machines that keep failing look like one computer.
topic: one-system
place: 0
duration: 50s

parameters:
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
        config: { copies: "${copies}", packetBytes: 16384, silent: 2500ms, dead: 5s, spread: even, trash: 30s }
      - service: jobs
        config: { placement: assigned, stepFactor: 20, stragglerFactor: 2, silence: 3s, beat: 250ms }
  - name: names-b
    role: names
    region: rack-b
    services:
      - service: store
        config: { electionTimeout: 800ms, heartbeat: 250ms }
      - service: files-steward
        config: { copies: "${copies}", packetBytes: 16384, silent: 2500ms, dead: 5s, spread: even, trash: 30s }
      - service: jobs
        config: { placement: assigned, stepFactor: 20, stragglerFactor: 2, silence: 3s, beat: 250ms }
  - name: names-c
    role: names
    region: rack-c
    services:
      - service: store
        config: { electionTimeout: 800ms, heartbeat: 250ms }
      - service: files-steward
        config: { copies: "${copies}", packetBytes: 16384, silent: 2500ms, dead: 5s, spread: even, trash: 30s }
      - service: jobs
        config: { placement: assigned, stepFactor: 20, stragglerFactor: 2, silence: 3s, beat: 250ms }
  - name: "a{n}"
    count: 6
    spare: 2
    role: worker
    region: rack-a
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-a, beat: 1s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 20, checkpointSteps: 3 }
  - name: "b{n}"
    count: 6
    spare: 2
    role: worker
    region: rack-b
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-b, beat: 1s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 20, checkpointSteps: 3 }
  - name: "c{n}"
    count: 6
    spare: 2
    role: worker
    region: rack-c
    cores: 2
    disk: { capacity: 4MiB }
    services:
      - service: files-blocks
        config: { rack: rack-c, beat: 1s, scrub: 10s, report: 30s, cores: "on" }
      - service: jobs
        config: { placement: assigned, stepFactor: 20, checkpointSteps: 3 }

links:
  - { between: [laptop, hall], latency: 10ms, jitter: uniform 1ms, bandwidth: 10Mbit/s, queue: 1MiB }
  - between: [[rack-a, rack-b, rack-c], hall]
    latency: 5ms
    jitter: uniform 1ms

scenario:
  - 4s ask laptop "echo milk and eggs > notes.txt"
  - 5s ask laptop "lorem 192KB > book.txt"
  - 7s ask laptop "primes 600000 &"
  - 8s ask laptop "top"
  - 12s crash a1
  - 13s ask laptop "cat notes.txt"
  - 15s ask laptop "wc book.txt"
  - 20s ask laptop "wait"
  - 28s restart a1
  - 31s crash @rack-b
  - 32s ask laptop "cat notes.txt"
  - 36s ask laptop "words book.txt | head -3"
  - 41s restart @rack-b
  - 42s restart a5 a6 b5 b6 c5 c6
  - 46s ask laptop "top"

checks:
  - id: one-computer
    expression: holds shell.oneComputer
    shows: The user never gets a wrong answer.
  - id: no-error
    expression: errors of shell.command == 0
    shows: No command ends with an I/O error.

freePlay:
  experiment: Write a text, start a computation with &, and crash their machines. Can the user tell?
  speed: 1
  actions:
    - { title: Write a text, nodes: laptop, ask: "echo milk and eggs >> notes.txt" }
    - { title: Start a computation, nodes: laptop, ask: "primes 1000000 &" }
  keepChecks: [one-computer, no-error]

card:
  experiment:
    - text: Start a computation with &, and crash the machine that runs it. Can the user tell?
      steps:
        - [ask laptop "*&", ask laptop "*primes*"]
        - crash any 1 of role:worker
    - text: >-
        Write a text. Then type cat notes.txt while one rack is down (choose Crash, and click its name). It still works,
        because the other racks have copies.
      steps:
        - [crash @rack-a, crash @rack-b, crash @rack-c]
        - ask laptop "cat *notes.txt*"
    - text: Crash a second rack. Only one of the three machines that know the file names is left, so commands fail.
      steps:
        - [crash @rack-a, crash @rack-b, crash @rack-c]
      needs: [crash any 1 of names-*]

variants:
  - id: one-copy
    title: Only one copy of each block
    breaks: no-error
    parameters: { copies: 1 }
    scenario:
      - 4s ask laptop "lorem 192KB > book.txt"
      - 8s crash a1
      - 10s ask laptop "wc book.txt"
  - id: no-takeover
    title: No other machine takes over a process
    breaks: no-error
    services:
      - { nodes: "names-*", service: jobs, config: { takeOver: "off", stragglerFactor: 0 } }
    scenario:
      - 4s ask laptop "primes 600000 &"
      - 9s crash a1
      - 10s ask laptop "wait"
  - id: two-name-servers
    title: Two name servers crash
    breaks: no-error
    scenario:
      - 4s ask laptop "echo milk and eggs > notes.txt"
      - 8s crash names-a names-b
      - 10s ask laptop "cat notes.txt"
      - 35s restart names-a names-b
      - 40s ask laptop "cat notes.txt"
  - id: no-checksums
    title: No checksums
    breaks: one-computer
    services:
      - { nodes: "names-*", service: files-steward, config: { checksums: "off" } }
      - { nodes: "a*", service: files-blocks, config: { checksums: "off", rot: 2s } }
      - { nodes: "b*", service: files-blocks, config: { checksums: "off", rot: 2s } }
    scenario:
      - 4s ask laptop "echo milk and eggs > notes.txt"
      - 19s pause c1 c2 c3 c4 for 6s
      - 20s ask laptop "cat notes.txt"
  - id: no-faults
    title: No commands and no faults
    scenario: []
