/** A follower catches up over a slow link in about the time that the link needs for the data. */
import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import { entriesAppended, snapshotInstalled } from "./fact-names.ts";

const restartUs = 4_000_000;

/** s3 misses about 200 KB of writes, which take 1.6 s at 1 Mbit/s. */
const lab = (compactEntries: number): string => `
id: slow-link
title: Slow link
shows: A follower catches up.
duration: 8s
nodes:
  - name: s{n}
    count: 3
    services: [{ service: store, config: { compactEntries: ${compactEntries}, electionTimeout: 300ms } }]
  - name: app
    services:
      - { service: store-load, config: { clients: 1, keys: 10000, valueBytes: 20000, readRatio: 0, swapRatio: 0, requests: 10 } }
links:
  - { between: [app, [s1, s2]], latency: 1ms }
  - { between: [s1, s2], latency: 1ms }
  - { between: [s3, [s1, s2]], latency: 1ms, bandwidth: 1Mbit/s }
scenario:
  - 0s crash s3 for 4s
`;

test.each([
	["a snapshot", 4, snapshotInstalled],
	["entries", 1_000, entriesAppended],
])("the leader does not fill a slow link with repeats of %s", (_, compactEntries, fact) => {
	const plan = labPlan("slow-link", {}, lab(compactEntries));
	const list = new EventList(plan);
	runPlan(plan, 1, { observers: [list] });
	expect(list.facts(fact, "s3").at(-1)?.atUs).toBeLessThan(restartUs + 2_000_000);
	const dropped = list
		.of("messageDropped")
		.filter(({ atUs, fields }) => atUs > restartUs && fields.reason === "queueFull");
	expect(dropped.length).toBe(0);
});
