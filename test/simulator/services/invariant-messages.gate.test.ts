/** Messages of violated invariants use correct plurals and suitable units. */

import { describe, expect, test } from "vitest";
import type { ClusterView, Fact } from "../../../src/core/node-api.ts";
import { registry } from "../../../src/os/registry.ts";
import { emptyCluster } from "../../support/kernel/empty-cluster.ts";

type FactTuple = readonly [name: string, value: unknown, node?: string, atUs?: number];

const members = ["a", "b", "c"].map((name) => ({ name, config: null }));
const runningCluster: ClusterView = {
	...emptyCluster,
	nodesWith: (service) => (service === "broadcast" ? members : []),
	bootOf: () => ({ incarnation: 1, atUs: 0 }),
};

/** The message of the first violation, including violations found at the end of the run. */
function firstViolation(invariantName: string, facts: readonly FactTuple[]): string | null {
	const invariants = [...registry.values()].flatMap(({ invariants: own }) => own ?? []);
	const fold = invariants.find(({ name }) => name === invariantName)?.start(runningCluster);
	if (fold === undefined) throw new Error(`unknown invariant ${invariantName}`);
	let message: string | null = null;
	for (const [name, value, node = "a", atUs = 3_920_000] of facts)
		message ??= fold.onFact({ name, value, node, atUs } as Fact);
	return message ?? fold.end?.(5_000_000) ?? null;
}

describe("messages use the singular for one item", () => {
	const posted = (number: number): FactTuple => ["broadcast.posted", { sender: 0, number, members: 3 }];
	const lost = (total: number): FactTuple => [
		"drives.lostStripes",
		{ key: "1", why: "drive 3 failed", count: total, total, stripes: [7, 8].slice(0, total) },
	];
	const added = (key: string): FactTuple => ["quorum.added", { key, to: "cart" }];
	const begun = (snapshot: number): FactTuple => ["snapshot.begun", { snapshot, members: 2 }];

	test.each([
		["broadcast.everyoneIsTold", [posted(1)], "1 message has not reached all members"],
		["broadcast.everyoneIsTold", [posted(1), posted(2)], "2 messages have not reached all members"],
		["drives.noDataLost", [lost(1)], "1 stripe is lost at the end; the first one was 7: drive 3 failed"],
		["drives.noDataLost", [lost(2)], "2 stripes are lost at the end; the first 2 include 7, 8: drive 3 failed"],
		[
			"mutex.oneAtATime",
			[
				["mutex.entered", {}, "a"],
				["mutex.entered", {}, "b"],
			],
			"b entered while a was in the critical section",
		],
		["mutex.everyoneEnters", [["mutex.wanted", {}, "a"]], "a still waits to enter the critical section"],
		[
			"mutex.everyoneEnters",
			[
				["mutex.wanted", {}, "a"],
				["mutex.wanted", {}, "b"],
			],
			"a and b still wait to enter the critical section",
		],
		[
			"mutex.messagesAsInTheBook",
			[["mutex.left", { algorithm: "ricart-agrawala", members: 3, messages: 1 }]],
			"a entered with 1 message, expected 2(N-1)",
		],
		["snapshot.allFinish", [begun(1)], "snapshot 1 was not finished"],
		["snapshot.allFinish", [begun(1), begun(2)], "snapshots 1, 2 were not finished"],
		["quorum.nothingLost", [added("milk")], "1 of 1 acknowledged item is lost; the first one is milk of cart"],
		[
			"quorum.nothingLost",
			[added("milk"), added("eggs")],
			"2 of 2 acknowledged items are lost; the first one is milk of cart",
		],
	] satisfies readonly (readonly [string, readonly FactTuple[], string])[])("%s", (name, facts, message) => {
		expect(firstViolation(name, facts)).toBe(message);
	});
});

describe("messages use suitable units of time", () => {
	const clockSet = (timeUs: number): unknown => ({ timeUs, boundUs: 1_500, limitUs: 0, isSettled: true });
	const effect: FactTuple = ["jobs.effect", { job: "j", step: 1, count: 1 }];

	test.each([
		[
			"time.boundKept",
			[["time.set", clockSet(4_000_000)]],
			"the clock of a differs from the server's by 80ms, its bound was 1.5ms",
		],
		["jobs.effectsOnce", [effect, effect], "step 1 of job j took effect at a (3.92s) and again at a (3.92s)"],
		[
			"player.trueFilm",
			[["player.played", { film: "f", play: "1", segment: 2, bytes: 1, checksum: 0 }]],
			"a played segment 2 of f at 3.92s, expected segment 0",
		],
		[
			"store.linearizable",
			[
				["store.called", { id: "1", key: "k", operation: { kind: "read" } }],
				["store.answered", { id: "1", value: "x", succeeded: true }, "a", 3_930_000],
			],
			"the answers for k do not fit a single copy: the read by a at 3.92s found x, which no client had written",
		],
	] satisfies readonly (readonly [string, readonly FactTuple[], string])[])("%s", (name, facts, message) => {
		expect(firstViolation(name, facts)).toBe(message);
	});
});
