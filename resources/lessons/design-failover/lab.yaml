# yaml-language-server: $schema=../../lab.schema.json
format: 1
id: design-failover
title: Failover without a split brain
shows: Orders continue, and there are never two writers.
duration: 9s

nodes:
  # Endless customers wait until a server can be active, so that the start does not count as an outage.
  - name: ann
    role: client
    position: [0.08, 0.35]
    services:
      - { service: pair-customer, config: { prefers: 1, think: 50ms, endless: "on" } }
  - name: bob
    role: client
    position: [0.08, 0.75]
    services:
      - { service: pair-customer, config: { prefers: 2, think: 50ms, endless: "on" } }
  - name: server-1
    role: server
    position: [0.4, 0.25]
    services:
      - { service: pair, config: { guard: none, work: 40ms } }
      - service: power-supply
  - name: server-2
    role: server
    position: [0.4, 0.85]
    services:
      - { service: pair, config: { guard: none, work: 40ms } }
      - service: power-supply
  - name: database
    role: database
    position: [0.92, 0.55]
    services:
      - { service: pair-database, config: { tokens: ignored } }

links:
  - { between: [[ann, bob], [server-1, server-2]], latency: 8ms }
  - { between: [[server-1, server-2], database], latency: 2ms }

checks:
  - id: one-writer
    expression: holds pair.oneWriter
    shows: Once a new active server has written, the old one writes no more.
  - id: no-order-lost
    expression: holds pair.noLostOrder
    shows: Every confirmed order stays in the database.
  # Fencing tokens alone keep the orders safe, but two servers without contact then depose each other for ever.
  - id: settled
    expression: facts pair.role with role=active <= 3
    shows: "The servers do not fight over the active role: it is taken at most three times."
  - id: served
    expression: answered 100% of pair-customer.order within 3s
    shows: Every order is confirmed within 3 seconds.
  - id: served-afterwards
    expression: answered 100% of pair-customer.order within 3s after 5s
    shows: Orders are still confirmed after the last fault has begun.
  - id: both-running
    expression: crashes == 0 before 1900ms
    shows: Neither server is switched off while nothing is wrong.

freePlay:
  experiment: Pause the active server until the other one has taken over, and then resume it.
  speed: 0.2

design:
  budget: 5
  given: [ann, bob, database]
  parts:
    - id: server
      title: Server
      help: Takes the orders while it is active. Its guard decides when it may take over.
      max: 2
      node:
        role: server
        services:
          - { service: pair, config: { guard: none, work: 40ms } }
          - service: power-supply
    - id: witness
      title: Witness
      help: Link it to both servers. If their guard is “quorum”, it is one of three voters. If it is “lease”, the witness alone decides which server is active.
      max: 1
      sole: Without the witness, no server gets a lease, and servers that have no link to each other get no quorum.
      node: { role: witness, services: [{ service: pair-witness, config: { leader: 600ms } }] }
    - id: power
      title: Power switch
      help: Switches a server off if the guard is “stonith”. Link it to both servers and to their power controllers.
      max: 1
      node: { role: power, services: [{ service: power-switch }] }
    - id: bmc
      title: Power controller (BMC)
      help: Cuts the power of one server. Link bmc-1 to server-1, and bmc-2 to server-2.
      max: 2
      node: { role: power, services: [{ service: bmc }] }
  settings: [pair.guard, pair-database.tokens]
  links:
    - { between: [server, [ann, bob]], latency: 8ms }
    - { between: [server, [server, database, witness, power, bmc]], latency: 2ms }
    - { between: [power, bmc], latency: 2ms }
  faults:
    - shows: The servers lose contact for 5 seconds.
      commands: ["2s partition {<server>} {<other server>} for 5s"]
    - { shows: A machine crashes and stays down., commands: ["2s crash <machine>"] }
    - { shows: A server pauses for 3 seconds., commands: ["2s pause <server> for 3s"] }
    # The first server always begins as the active one, so only these faults make it take over.
    - shows: A server crashes and restarts, and then the other one crashes.
      commands: ["2s crash <server> for 1500ms", "4500ms crash <other server>"]
    - shows: A server crashes and restarts, and then the other one pauses.
      commands: ["2s crash <server> for 1500ms", "4500ms pause <other server> for 3s"]
  advice:
    - check: one-writer
      text: The servers must agree on which of them is active, and a replaced server must be kept from writing. Look at their links, their guard and the database.
    - check: no-order-lost
      text: The servers must agree on which of them is active, and a replaced server must be kept from writing. Look at their links, their guard and the database.
    - check: served
      text: A server takes over only if its guard succeeds. It must get a second vote or the witness's lease, or switch the other server off through the power switch and that server's power controller.
    - check: settled
      text: Without contact, each server thinks that the other has crashed. Even with a link between them, they need a guard that asks a witness or a power switch.
    - check: both-running
      text: With the guard “stonith”, a server that hears no heartbeats has the other one switched off. Heartbeats need a link between the servers.
  randomDelay: 500ms
