# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: budget-pdf
title: One file system, many nodes
shows: A user saves and opens a file without knowing where it is stored.
topic: one-system
place: 1
duration: 38s

parameters:
  - name: size
    title: File size
    type: choice
    choices: [1KB, 24KB, 200KB]
    default: 24KB
  - name: victim
    title: Node that crashes
    type: choice
    choices: [texas-1, ireland-1, tokyo-1]
    default: texas-1
  - name: patience
    title: Time that the user waits for an answer
    type: duration
    min: 1s
    max: 1min
    default: 6s

nodes:
  - name: laptop
    role: laptop
    position: [0.08, 0.5]
    services:
      - service: shell
        config: { patience: "${patience}" }
  - name: texas-1
    role: server
    disk: { torn: 1 }
    position: [0.35, 0.75]
    services:
      - service: store
        config: { electionTimeout: 800ms, heartbeat: 200ms }
  - name: ireland-1
    role: server
    disk: { torn: 1 }
    position: [0.6, 0.2]
    services:
      - service: store
        config: { electionTimeout: 800ms, heartbeat: 200ms }
  - name: tokyo-1
    role: server
    disk: { torn: 1 }
    position: [0.9, 0.6]
    services:
      - service: store
        config: { electionTimeout: 800ms, heartbeat: 200ms }

links:
  - { between: [laptop, texas-1], latency: 12ms, jitter: uniform 2ms }
  - { between: [laptop, ireland-1], latency: 48ms, jitter: uniform 4ms }
  - { between: [laptop, tokyo-1], latency: 75ms, jitter: uniform 6ms }
  - { between: [texas-1, ireland-1], latency: 55ms, jitter: uniform 4ms }
  - { between: [texas-1, tokyo-1], latency: 65ms, jitter: uniform 5ms }
  - { between: [ireland-1, tokyo-1], latency: 110ms, jitter: uniform 8ms }

story:
  - 3s ask laptop "save budget.pdf ${size}"
  - 5s ask laptop "ls"
  - 7s crash ${victim}
  - 8s ask laptop "open budget.pdf"
  - 15s restart ${victim}
  - 18s partition {laptop texas-1 ireland-1} {tokyo-1}
  - 19s ask laptop "save budget.pdf ${size}"
  - 24s ask laptop "open budget.pdf"
  - 25s heal all
  - 26s crash texas-1 ireland-1 tokyo-1
  - 27s restart texas-1 ireland-1 tokyo-1
  - 31s ask laptop "open budget.pdf"

checks:
  - id: saved
    expression: errors of shell.save == 0
    shows: No save fails.
  - id: opens
    expression: errors of shell.open == 0
    shows: No attempt to open a file fails.
  - id: in-time
    expression: answered 100% of shell.open within 6s
    shows: Every file opens within 6 seconds.
  - id: same-history
    expression: holds raft.stateMachineSafety
    shows: All servers apply the same changes in the same order.

freePlay:
  experiment: Crash one of the three servers, and see whether the file still opens.
  speed: 0.2
  services:
    - nodes: laptop
      service: shell
      config: { lines: ["save budget.pdf ${size}", open budget.pdf, open budget.pdf], pause: 600ms }
    - { nodes: "*-1", service: store, config: { copies: file/, compactEntries: 20 } }
  links:
    - { between: [laptop, texas-1], latency: 40ms, jitter: uniform 2ms }
  actions:
    - { title: Save the file, nodes: laptop, ask: "save budget.pdf ${size}" }
    - { title: Open the file, nodes: laptop, ask: open budget.pdf }

card:
  experiment:
    - text: When the file has been saved, crash the leader. Another server takes over, and the file still opens.
      steps: [crash leader of *-1]
    - text: Crash a second server. One of three is not a majority, so the file no longer opens.
      steps: [crash any 1 of *-1]
      needs: [crash any 1 of *-1]
    - text: >-
        Restart both servers, and the file opens again. Then cut the link from the laptop to one of them. The laptop
        finds another way.
      steps: [restart any 2 of *-1, cut any 1 of laptop *-1]
      needs: [crash any 2 of *-1]
  keywords: [budget, budget.pdf]

variants:
  - id: one-machine
    title: Only one server stores the file
    breaks: opens
    services:
      - { nodes: "*-1", service: store, config: { voters: [texas-1] } }
  - id: no-sync
    title: Saves confirmed before they are synced
    breaks: opens
    services:
      - { nodes: "*-1", service: store, config: { sync: "off" } }
  - id: two-die
    title: Two of three servers crash together
    breaks: opens
    story:
      - 3s ask laptop "save budget.pdf ${size}"
      - 7s crash texas-1 ireland-1
      - 8s ask laptop "open budget.pdf"
      - 16s restart texas-1 ireland-1
      - 20s ask laptop "open budget.pdf"
  - id: no-faults
    title: No planned faults
    parameters: { patience: 10s }
    services:
      - { nodes: "*-1", service: store, config: { copies: file/ } }
    # texas-1 becomes the leader, so that users notice when it crashes.
    story:
      - 2s ask ireland-1 "transfer texas-1"
      - 2s ask tokyo-1 "transfer texas-1"
      - 2700ms ask ireland-1 "transfer texas-1"
      - 2700ms ask tokyo-1 "transfer texas-1"
      - 3s ask laptop "save budget.pdf ${size}"

drawing:
  columns: [laptop, [texas-1, ireland-1, tokyo-1]]
