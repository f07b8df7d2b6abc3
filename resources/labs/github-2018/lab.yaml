# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: github-2018
title: "GitHub 2018: a failover loses writes"
shows: A data centre is cut off for a short time, and a replica on the other coast takes over without the latest writes.
topic: real-outages
place: 1
duration: 12s

incident:
  happened: >-
    On 21 October 2018, maintenance cut off GitHub's East Coast data centre for 43 seconds. The failover software
    promoted database replicas on the West Coast, which lacked the last seconds of writes: 954 in one busy cluster.
    From then on, the applications had to write across the country. The service was degraded for 24 hours.
  fix: >-
    GitHub's first measure was to configure the failover software so that it never promotes a replica in another region.
  simplified: >-
    There is one database with three servers, and the link is cut for 4 seconds. One monitor in the west stands for the
    majority of Orchestrator's nodes. Here the old primary drops the writes that only it has. GitHub saved them from its
    logs to reconcile them later, and reports that no user data was lost in the end.
  source: https://blog.github.com/2018-10-30-oct21-post-incident-analysis/

parameters:
  - name: acrossRegions
    title: The monitor may promote a replica in another region
    type: choice
    choices: ["on", "off"]
    default: "on"

regions:
  - { name: east, latency: 1ms, position: [0.35, 0.5] }
  - { name: west, latency: 1ms, position: [0.7, 0.5] }

nodes:
  - name: app
    role: client
    region: east
    position: [0, 0.5]
    services:
      - { service: db-client, config: { period: 100ms, readRatio: 0 } }
  - name: db-{n}
    count: 3
    role: database
    region: east
    members:
      - { number: 1, position: [0.2, 0] }
      - { number: 2, position: [0.2, 1] }
      - { number: 3, region: west, position: [1, 0] }
    services:
      - { service: db-server, config: { acknowledge: primary } }
  - name: monitor
    role: monitor
    region: west
    position: [1, 1]
    services:
      - { service: db-monitor, config: { acrossRegions: "${acrossRegions}" } }

links:
  - { between: [east, west], latency: 30ms }

scenario:
  - 3s cut east west for 4s

checks:
  - { id: no-lost-write, expression: holds db.noLostWrite, shows: No acknowledged write is lost. }

freePlay:
  experiment: Cut the link between east and west, and heal it after a few seconds.

card:
  experiment:
    - text: >-
        Click East with the Cut tool, and cut it off. When db-3 has become the primary, repair the fault. How many
        writes are lost?
      steps:
        - ["partition {@east} {*}", cut east west]

variants:
  - id: same-region
    title: "GitHub's fix: no promotion across regions"
    fixes: no-lost-write
    parameters: { acrossRegions: "off" }
  - id: no-faults
    title: No planned faults
    scenario: []

drawing:
  columns: ["@east", db-3]
