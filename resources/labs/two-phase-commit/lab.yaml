# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: two-phase-commit
title: Atomic commit
shows: The coordinator crashes; compare two-phase, three-phase and Paxos commit.
topic: who-decides
place: 6
duration: 20s

parameters:
  - name: participants
    title: Participants
    type: integer
    min: 3
    max: 16
    default: 3
  - name: protocol
    title: Commit protocol
    type: choice
    choices: [two-phase, three-phase, paxos]
    default: two-phase
  - name: yesRatio
    title: Share of yes votes
    type: number
    min: 0
    max: 1
    default: 0.9
  - name: transactions
    title: Transactions in the scenario
    type: integer
    min: 1
    max: 1000
    default: 40
  - name: timeout
    title: Timeout for a vote or an acknowledgement
    type: duration
    min: 10ms
    max: 5s
    default: 300ms
  - name: mistake
    title: Program error
    type: choice
    choices: [none, unsynced-vote, ignore-votes, hasty-leader]
    default: none

nodes:
  - name: coordinator
    role: coordinator
    position: [0.2, 0.5]
    bootDelay: 10ms
    disk: { sync: 100ms }
    services:
      - service: commit
        config: { protocol: "${protocol}", yesRatio: "${yesRatio}", transactions: "${transactions}", timeout: "${timeout}", mistake: "${mistake}" }
  - name: participant-{n}
    count: ${participants}
    role: participant
    positions: { from: [0.8, 0.1], to: [0.8, 0.9] }
    bootDelay: 10ms
    disk: { torn: 1 }
    services:
      - service: commit
        config: { protocol: "${protocol}", yesRatio: "${yesRatio}", transactions: "${transactions}", timeout: "${timeout}", mistake: "${mistake}" }

links:
  - between: [coordinator, participant-*]
    latency: 5ms
    jitter: uniform 5ms
  - between: [participant-*, participant-*]
    latency: 5ms
    jitter: uniform 5ms

story:
  - 2170ms crash coordinator
  - 2500ms restart coordinator

checks:
  - id: atomic
    expression: holds commit.atomic
    shows: Every transaction is committed by all participants or by none.
  - id: votes-count
    expression: holds commit.votesCount
    shows: A transaction is committed only if all participants voted yes.
  - id: all-decide
    expression: holds commit.allDecide
    shows: Every participant that voted yes learns the decision.
  - id: not-blocked
    expression: highest commit.inDoubtUs <= 3000000
    shows: A participant that learns a decision has waited at most 3 seconds.

freePlay:
  experiment: Crash the coordinator just after the participants have voted yes. They are blocked until you restart it.
  speed: 0.15
  services:
    - { nodes: "*", service: commit, config: { period: 1s } }
  links:
    - { between: [coordinator, participant-*], latency: 50ms }
    - { between: [participant-*, participant-*], latency: 50ms }
  actions:
    - { title: Start a transaction, nodes: coordinator, ask: begin }
  keepChecks: [atomic, votes-count, not-blocked]

card:
  parameters: { timeout: 5s, yesRatio: 1 }
  experiment:
    - text: >-
        Crash participant-3. When the other two say "prepared", crash the coordinator. They have voted yes and may not
        decide alone, so they stay blocked.
      steps: [crash participant-3 coordinator]

variants:
  - id: coordinator-gone
    title: Late restart of the coordinator
    breaks: not-blocked
    parameters: { yesRatio: 1 }
    story:
      - 2170ms crash coordinator
      - 10s restart coordinator
  - id: unsynced-vote
    title: Votes sent before they are synced
    breaks: atomic
    parameters: { yesRatio: 1, mistake: unsynced-vote }
    story:
      - 1150ms crash participant-2
      - 1170ms restart participant-2
      - 1650ms crash participant-2
      - 1670ms restart participant-2
      - 2150ms crash participant-2
      - 2170ms restart participant-2
      - 2650ms crash participant-2
      - 2670ms restart participant-2
      - 3150ms crash participant-2
      - 3170ms restart participant-2
      - 3650ms crash participant-2
      - 3670ms restart participant-2
  - id: ignore-votes
    title: Coordinator ignores the votes
    breaks: votes-count
    parameters: { mistake: ignore-votes }
  - id: three-phase-cut-in-two
    title: Three-phase commit during a partition
    breaks: atomic
    parameters: { protocol: three-phase, yesRatio: 1, transactions: 70 }
    links:
      - { between: [coordinator, participant-3], latency: 100ms }
      - { between: [participant-1, participant-3], latency: 100ms }
      - { between: [participant-2, participant-3], latency: 100ms }
    story:
      - 1150ms partition {coordinator participant-1 participant-2} {participant-3}
      - 4s heal all
      - 5220ms partition {coordinator participant-1 participant-2} {participant-3}
      - 8s heal all
      - 9290ms partition {coordinator participant-1 participant-2} {participant-3}
      - 12s heal all
      - 13360ms partition {coordinator participant-1 participant-2} {participant-3}
      - 16s heal all
  - id: paxos-hasty-leader
    title: New Paxos leader ignores accepted values
    breaks: atomic
    parameters: { protocol: paxos, yesRatio: 1, transactions: 40, mistake: hasty-leader }
    # The coordinator is cut off when it knows the votes but has not sent the decision.
    story:
      - 1200ms partition {coordinator} {participant-*}
      - 4s heal all
      - 5200ms partition {coordinator} {participant-*}
      - 8s heal all
  - id: no-faults
    title: No planned faults
    story: []
  - id: few-transactions
    title: No planned faults, one transaction every two seconds
    parameters: { yesRatio: 1 }
    services:
      - { nodes: "*", service: commit, config: { period: 2s } }
    links:
      - { between: [coordinator, participant-*], latency: 50ms }
    story: []
