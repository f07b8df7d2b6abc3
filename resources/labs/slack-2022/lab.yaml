# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: slack-2022
title: "Slack 2022: a cache never refills"
shows: The cache is emptied at a busy time. The misses overload the database, whose answers come too late to fill it.
topic: real-outages
place: 2
duration: 15s

incident:
  happened: >-
    On 22 February 2022, a routine upgrade made Slack replace many cache servers with empty ones, at the busiest time of
    the day. The requests that missed the cache overloaded the database. Its queries timed out, so the cache could not
    fill again, even after the upgrade was stopped. Many users could not start Slack.
  fix: >-
    Slack throttled the requests of starting clients, so that the remaining queries succeeded and filled the cache. It
    then raised the limit in small steps, and made the query cheaper.
  simplified: >-
    There is one cache, and it loses everything at once. One slow database stands for a query that had to ask every
    shard. All users are starting their client, and none tries again. The throttle is a fixed limit on the requests in
    progress, and applies from the start.
  source: https://slack.engineering/slacks-incident-on-2-22-22/

parameters:
  - name: throttle
    title: Requests in progress, above which the app refuses new ones
    type: choice
    choices: ["100", "5"]
    default: "100"

nodes:
  - name: users
    role: client
    position: [0, 0.5]
    services:
      - { service: crowd, config: { target: app, ratePerSecond: 40, endless: "on" } }
  - name: app
    role: web
    position: [0.45, 0.5]
    services:
      - service: web-server
        config:
          meanWork: 1ms
          database: primary
          items: 60
          cache: cache
          callTimeout: 500ms
          concurrency: ${throttle}
          queueLimit: 0
  - name: cache
    role: cache
    position: [1, 0]
    services:
      - { service: cache, config: { warm: 60, ttl: 1d } }
  # It can answer 12 queries a second, which is plenty while the cache is full.
  - name: db
    role: database
    position: [1, 1]
    services:
      - { service: db-server, config: { work: 80ms } }

links:
  - { between: [users, app], latency: 10ms }
  - { between: [app, [cache, db]], latency: 1ms }

scenario:
  - 3s crash cache for 100ms

checks:
  - { id: recovers, expression: errors of visit == 0 after 12s, shows: "After 12 seconds, no visit fails." }

freePlay:
  experiment: Crash the cache, and restart it. Does it fill again?

card:
  experiment:
    - text: Crash the cache, and repair it. It comes back empty, and the database is too overloaded to fill it again.
      steps: [crash cache]

variants:
  - id: throttled
    title: "Slack's fix: throttle the requests"
    fixes: recovers
    parameters: { throttle: "5" }
  - id: no-faults
    title: No planned faults
    scenario: []

drawing:
  columns: [users, app, [cache, db]]
