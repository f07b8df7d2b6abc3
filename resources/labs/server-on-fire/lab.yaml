# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: server-on-fire
title: Job recovery from checkpoints
shows: A computation continues on another node after each crash.
topic: one-system
place: 2
duration: 60s

parameters:
  - name: upTo
    title: Upper limit for counting primes
    type: integer
    min: 100000
    max: 20000000
    default: 6000000
  - name: checkpointSteps
    title: "Steps between checkpoints (0: no checkpoints)"
    type: integer
    min: 0
    max: 100
    default: 5
  - name: silence
    title: Timeout until another node takes over a job
    type: duration
    min: 300ms
    max: 20s
    default: 1s

nodes:
  - name: laptop
    role: laptop
    position: [0.08, 0.5]
    services:
      - service: shell
        config: { patience: 8s, jobPatience: 5min }
  - name: db-{n}
    count: 3
    role: database
    disk: { torn: 1 }
    services:
      - service: store
        config: { electionTimeout: 300ms, heartbeat: 80ms }
      - service: files-steward
        config: { dead: 4s, blockBytes: 4096 }
  - name: machine-{n}
    count: 4
    role: worker
    cores: 2
    disk: { torn: 1 }
    services:
      - service: files-blocks
        config: { rack: "rack-{n}" }
      - service: jobs
        config: { silence: "${silence}", checkpointSteps: "${checkpointSteps}" }

switches:
  - name: hall

links:
  - { between: [laptop, hall], latency: 4ms, jitter: uniform 1ms }
  - { between: [db-*, hall], latency: 1ms, jitter: uniform 500us }
  - { between: [machine-*, hall], latency: 1ms, jitter: uniform 500us }

story:
  - 3s ask laptop "run primes ${upTo}"
  - 5s crash machine-1
  - 5s ask laptop "ps"
  - 7s crash machine-2
  - 9s restart machine-1
  - 10s crash machine-3
  - 11s restart machine-2
  - 12s crash machine-4
  - 13s ask laptop "ps"
  - 14s restart machine-3
  - 16s restart machine-4

checks:
  - id: answered
    expression: throughput of shell.run > 0
    shows: The user gets an answer.
  - id: no-error
    expression: errors of shell.run == 0
    shows: No job ends with an error.
  - id: right
    expression: holds jobs.rightAnswer
    shows: The answer is correct.
  - id: once
    expression: holds jobs.effectsOnce
    shows: Every step takes effect exactly once.
  - id: in-time
    expression: answered 100% of shell.run within 45s
    shows: Every job succeeds within 45 seconds.

freePlay:
  experiment: Crash the machine that runs the job, and watch another one continue from the checkpoint.
  speed: 0.3
  parameters: { upTo: 590000, checkpointSteps: 3, silence: 1500ms }
  services:
    - { nodes: laptop, service: shell, config: { lines: "run primes ${upTo}", pause: 1s } }
    - { nodes: db-*, service: store, config: { electionTimeout: 800ms, heartbeat: 250ms, compactEntries: 200 } }
    - { nodes: machine-*, service: jobs, config: { beat: 250ms, stragglerFactor: 80 } }
    - { nodes: machine-*, service: files-blocks, config: { beat: 1s } }
  links:
    - { between: [[laptop, db-*, machine-*], hall], latency: 25ms, jitter: uniform 2ms }
  actions:
    - { title: Submit a job, nodes: laptop, ask: "run primes ${upTo}" }
    - { title: List the jobs, nodes: laptop, ask: ps }
  keepChecks: [no-error, right, once]

card:
  experiment:
    - text: >-
        When the job is about half done, crash the machine that runs it. Another one continues from the last checkpoint.
      steps: [crash any 1 of machine-*]
    - text: Crash one of the three database servers. The other two are a majority, so jobs still finish.
      steps: [crash any 1 of db-*]
    - text: Crash a second database server, and submit a job. The machines cannot record it, so it fails.
      steps: [crash any 1 of db-*, ask laptop "run *"]
      needs: [crash any 1 of db-*]

variants:
  - id: dies-with-it
    title: No other node takes over a job
    breaks: answered
    services:
      - { nodes: "machine-*", service: jobs, config: { takeOver: "off", stragglerFactor: 0 } }
    story:
      - 3s ask laptop "run primes ${upTo}"
      - 5s crash machine-*
      - 9s restart machine-*
      - 30s ask laptop "ps"
  - id: no-fence
    title: Replaced workers can still write
    breaks: once
    services:
      - { nodes: "machine-*", service: jobs, config: { fencing: "off" } }
  - id: two-writes
    title: Results and progress saved separately
    breaks: once
    services:
      - { nodes: "machine-*", service: jobs, config: { atomicEffects: "off" } }
  - id: no-faults
    title: No planned faults, and machine-1 gets the job
    links:
      - { between: ["machine-2", hall], latency: 4ms }
      - { between: ["machine-3", hall], latency: 4ms }
      - { between: ["machine-4", hall], latency: 4ms }
    story:
      - 3s ask laptop "run primes ${upTo}"

drawing:
  rows: [laptop, machine-*]
