# Raft as in the paper, without a pre-vote or stickiness. The election timeouts differ, so that with every seed
# server-1 is the first leader, and server-4 is the first to ask for votes after it.
format: 1
id: five-servers
title: Five Raft servers
shows: Five servers keep the same log of orders.
duration: 30s

nodes:
  - name: server-1
    role: server
    services:
      - { service: store, config: { preVote: "off", stickiness: "off", electionTimeout: 150ms } }
  - name: server-2
    role: server
    services:
      - { service: store, config: { preVote: "off", stickiness: "off", electionTimeout: 1s } }
  - name: server-3
    role: server
    services:
      - { service: store, config: { preVote: "off", stickiness: "off", electionTimeout: 1s } }
  - name: server-4
    role: server
    services:
      - { service: store, config: { preVote: "off", stickiness: "off", electionTimeout: 400ms } }
  - name: server-5
    role: server
    services:
      - { service: store, config: { preVote: "off", stickiness: "off", electionTimeout: 2s } }
  - name: customer
    role: client
    services:
      - service: store-load
        config: { clients: 1, think: 600ms, readRatio: 0, swapRatio: 0, patience: 3s, lasts: 24h, requests: 1000000 }

links:
  - between: [server-*, server-*]
    latency: 10ms
    jitter: uniform 1ms
  - between: [customer, server-*]
    latency: 10ms
    jitter: uniform 1ms

checks:
  - id: one-leader
    expression: holds raft.electionSafety
    shows: Each term has at most one leader.
  - id: leader-has-all
    expression: holds raft.leaderCompleteness
    shows: Every new leader has all committed entries.
