/** A story goes on from the node that refuses a request to the cause behind it. */
import { expect, test } from "vitest";
import { reasonText } from "../../../src/shared/story/story.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { trueStoryOf } from "./check-story.ts";

const labWith = (nodes: string): string => `
id: lab
title: A lab
shows: Visits fail.
duration: 9s
regions: [{ name: site, latency: 1ms }]
nodes:${nodes}
checks: [{ id: up, expression: errors of visit == 0, shows: No visit fails. }]
`;

const pipeline = labWith(`
  - { name: users, region: site, services: [{ service: crowd, config: { target: app, ratePerSecond: 12, idempotentRatio: 0.3 } }] }
  - { name: app, region: site, services: [{ service: web-server, config: { queue: jobs, retries: 4, backoff: 50ms } }] }
  - { name: jobs, region: site, services: [{ service: queue, config: { capacity: 8, deliveriesMax: 0 } }] }
  - { name: db, region: site, services: [{ service: db-server }] }
  - { name: worker, region: site, services: [{ service: queue-worker, config: { queue: jobs, work: 20ms, calls: archive } }] }
  - { name: archive, region: site, services: [{ service: web-server }] }`);

const hastyChecks = labWith(`
  - { name: users, region: site, services: [{ service: crowd, config: { target: door, ratePerSecond: 20 } }] }
  - { name: door, region: site, services: [{ service: balancer, config: { servers: web-*, healthTimeout: 100ms, healthFailures: 2, maxUtilisation: off, tryTimeout: 4s, outstandingWork: 10s } }] }
  - { name: "web-{n}", count: 2, region: site, services: [{ service: web-server, config: { meanWork: 30ms, shape: constant, concurrency: 3 } }] }`);

const reasonsOf = (text: string, fault: string): readonly string[] =>
	trueStoryOf(new ToldRun(labPlan("lab", {}, text), { commands: [fault] }), "up").reasons.map(reasonText);

test.each([
	["2s crash archive", ["jobs is full: its workers finish no message, because they need archive.", "archive is down."]],
	["2s crash worker", ["jobs is full: it depends on worker, which is down."]],
	["2s slow worker 20x", ["jobs is full: its workers do not keep up."]],
])("after “%s”, a full queue is explained by its workers, not by retries", (fault, expected) => {
	expect(reasonsOf(pipeline, fault).slice(0, expected.length)).toEqual(expected);
});

test("running servers that a balancer has taken out are explained by their late health checks", () => {
	expect(reasonsOf(hastyChecks, "2s slow web-* 5x")[0]).toMatch(
		/running: .* did not answer a health check within 100 ms/,
	);
});
