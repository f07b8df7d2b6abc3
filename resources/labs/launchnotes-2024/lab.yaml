# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: launchnotes-2024
title: "LaunchNotes 2024: duplicate emails"
shows: A job fails after it has sent an email. The queue has the job done again, and the email goes out twice.
topic: real-outages
place: 6
duration: 10s

incident:
  happened: >-
    On 19 July 2024, a background job at LaunchNotes was sending a weekly report by email when it ran into a rare error.
    The queue tried the job again. The job did not skip the emails that it had already sent, so some users got the same
    report more than once.
  fix: LaunchNotes changed the job so that a retry does not repeat the emails that were sent successfully.
  simplified: >-
    Each job sends one email, instead of a whole batch, and a count in the database stands for that email. A crash of the
    worker stands for the error. With the fix, testing and sending are one step, which a real mail server does not offer.
  source: https://status.launchnotes.com/incidents/01J364YWJ9TXQVSV95FG1MSDE0/write-up

parameters:
  - { name: idempotent, title: A job skips an email that was already sent, type: choice, choices: ["on", "off"], default: "off" }

nodes:
  - name: schedule
    role: client
    position: [0.5, 0]
    services:
      - { service: crowd, config: { target: app, ratePerSecond: 1, shape: uniform, idempotentRatio: 0 } }
  - name: app
    role: web
    position: [0, 0]
    services:
      - { service: web-server, config: { shape: constant, queue: jobs } }
  - name: jobs
    role: queue
    position: [0, 0.5]
    services:
      - { service: queue }
  - name: worker
    role: consumer
    position: [1, 0.5]
    services:
      - { service: queue-worker, config: { queue: jobs, work: 600ms, idempotent: "${idempotent}" } }
  - name: db
    role: database
    position: [0.3, 1]
    services:
      - { service: db-server }

links:
  - { between: [schedule, app], latency: 10ms }
  - { between: [jobs, [app, worker]], latency: 2ms }
  - { between: [db, [jobs, worker]], latency: 2ms }

scenario:
  # The worker has sent an email, and has not acknowledged its job yet.
  - 3500ms crash worker for 200ms

checks:
  - { id: sent-once, expression: holds queue.noDuplicate, shows: No email is sent twice. }
  - { id: none-lost, expression: holds queue.noLostMessage, shows: No email is lost. }

freePlay:
  experiment: Crash the worker just before it finishes a job, and restart it.

card:
  experiment:
    - text: >-
        Right-click the arrow from worker to jobs. Under One way, cut that direction, and repair it a little later. An
        acknowledgement is lost, so an email goes out twice.
      steps: [cut worker -> jobs]

variants:
  - id: skip-sent
    title: "LaunchNotes' fix: skip the emails that were sent"
    fixes: sent-once
    parameters: { idempotent: "on" }
  - id: no-faults
    title: No planned faults
    scenario: []

drawing:
  columns: [schedule, app, jobs, worker]
  fold: { Sent emails: db }
