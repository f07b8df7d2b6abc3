# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: exercise-at-most-once
title: At-most-once requests
shows: Customers repeat a payment until the shop answers. The bank must not charge any payment twice.
duration: 24s

nodes:
  - name: alice
    role: client
    services:
      - service: exercise-customer
        config: { shop: shop, rules: strict, until: 3200ms, rushUntil: 20s, lastCopy: 20s, copyTries: 12 }
  - name: bob
    role: client
    services:
      - service: exercise-customer
        config: { shop: shop, rules: strict, startsBy: 2s, until: 3200ms, lastCopy: 20s, copyTries: 12 }
  - name: shop
    role: server
    disk: { cacheLoss: 75% }
    services:
      - service: ./at-most-once.js
  - name: bank
    role: database
    services:
      - service: exercise-bank

links:
  - between: [[alice, bob, bank], shop]
    latency: 5ms
    jitter: uniform 5ms

scenario:
  # In some runs, the payments of both customers then wait for the disk together.
  - when facts payments.ordered with customer=bob with number=2 with amount=5 >= 1 then slow disk shop 10000x for 400ms
  # The amounts are random, so a rush has restarts at random times, each just after the shop has asked the bank.
  - whenever facts payments.ordered with amount=5 >= 20 wait 15ms then restart shop
  # The stall begins during a sync, so no earlier operation gives it away. It outlasts a customer, and a restart follows the charge.
  - whenever count diskWritten of shop >= 1 after fact payments.ordered with stalledWrite=1 then slow disk shop 10000x for 5s
  - whenever count diskWritten of shop >= 2 after fact payments.ordered with stalledWrite=2 then slow disk shop 10000x for 5s
  - whenever count diskWritten of shop >= 3 after fact payments.ordered with stalledWrite=3 then slow disk shop 10000x for 5s
  - whenever facts payments.charged >= 1 after fact payments.ordered with stalledWrite then restart shop
  # Only a rush or a stalled payment has such late charges.
  - when facts payments.charged >= 1 after 17s then restart shop
  - when facts payments.charged >= 2 after 17s then restart shop
  # The repeat of that payment arrives while the shop is still reading its disk.
  - when facts payments.charged >= 2 after 17s then slow disk shop 10000x for 400ms

checks:
  - id: at-most-once
    expression: holds payments.atMostOnce
    shows: The bank charges each payment at most once, and customers get only their own receipts.
  - id: answered
    expression: holds payments.answered
    shows: Every payment is answered. Without a fault, the answer is a receipt.

search:
  seeds: 100
  faults: [crash, one-way, loss, duplicate, delay, drop]
  nodes: [shop]
  faultDuration: 500ms
  faultsUntil: 3500ms
  eventsMax: 60000
