/** A built-in lab passes the task that the untouched form makes from it, and the lab's own faults catch wrong designs. */

import { expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { labIds, readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { type PreparedTask, prepareTask } from "../../../src/main/log-queries/prepare-task.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { sample } from "../../support/depth.ts";
import { variantDesigns } from "./variant-designs.ts";

/** Their scenarios ask for these requests only before the fault. */
const lackingRequests: Readonly<Record<string, string>> = {
	"movie-night": "player.play",
	"server-on-fire": "shell.run",
	"three-copies": "files.save",
};

/** “Test the task” clears these faults of a lab's own, because the lab does not pass with them. */
const clearedFaults: Readonly<Record<string, string>> = {
	// These two labs replay an incident.
	"github-2012": "scenario 1",
	"github-2018": "scenario 1",
	// The variant changes only the scenario, so it breaks the lab itself.
	"quorum-of-three": "variant sleeper 1",
	// The shoppers have left when the fault is over and the time limit applies.
	"shopping-cart": "scenario 1",
};

/** derive-task.gate.test.ts lists the labs that give no task. */
function prepare(id: string): PreparedTask | null {
	const edits = id in clearedFaults ? { [`fault ${clearedFaults[id]}`]: false } : {};
	try {
		return prepareTask({ id: "task", labText: readLab(id).text, edits });
	} catch (error) {
		if (error instanceof QuorateError && error.code === "usage") return null;
		throw error;
	}
}

const chosen = ["leaderless", "shopping-cart", "split-brain"];

const flawedLabs = [
	// Its health checks let one node take down the whole site, which is the point of the lab.
	"stack-overflow-2016",
	// Its balancer does not retry, so the visits that it sends to a crashed server fail.
	"web-shop",
];

test.for(sample(labIds(), chosen))("%s passes its default task, or the test says why it cannot", (id, { skip }) => {
	const { model } = prepare(id) ?? (chosen.includes(id) ? expect.unreachable() : skip("gives no task"));
	const lacking = lackingRequests[id];
	expect(testInline(engineContext, model)).toMatchObject(
		lacking === undefined
			? { status: flawedLabs.includes(id) ? "failed" : "passed" }
			: { summary: expect.stringContaining(`no ${lacking} was begun`) },
	);
});

/** By lab and breaking variant, the offered fault that catches a design with the variant's settings. */
const catchingFaults: Readonly<Record<string, Readonly<Record<string, string>>>> = {
	"front-door": { "no-retries": "scenario 1" },
	"leader-election": { "no-sync": "variant no-sync 1" },
	leaderless: { "no-sync": "scenario 4" },
	"one-computer": { "no-takeover": "variant no-takeover 1" },
	"primary-replicas": { "not-in-sync": "variant not-in-sync 1", "one-replica": "variant one-replica 1" },
	"quorum-of-three": { "one-vote-is-enough": "scenario 1" },
	shards: { wiped: "variant wiped 1" },
	"split-brain": {
		"naive-pair": "scenario 1",
		"stonith-same-cable": "variant stonith-same-cable 1",
		"lease-and-drift": "variant lease-and-drift 1",
		"quorum-and-a-sleeper": "variant quorum-and-a-sleeper 1",
		"late-write": "variant late-write 1",
	},
	"web-shop": { "paid-twice": "scenario 2", "retry-storm": "variant retry-storm 1" },
};

test("every lab that gives a task offers a fault of its own, and has a wrong design here if it can", () => {
	const labs = labIds().flatMap((id) => {
		const faults = prepare(id)?.faults;
		return faults === undefined ? [] : { id, origin: faults[0]?.origin };
	});
	expect(labs.filter(({ origin }) => origin !== "lab")).toEqual([]);
	const withoutBreakingVariants = ["github-2012", "github-2018", "stack-overflow-2016"];
	const withoutLateRequests = [...Object.keys(lackingRequests), "shopping-cart"];
	expect(labs.map(({ id }) => id).sort()).toEqual(
		[...Object.keys(catchingFaults), ...withoutBreakingVariants, ...withoutLateRequests].sort(),
	);
});

const cases = sample(Object.keys(catchingFaults), ["shards", "split-brain"]).flatMap((lab) =>
	Object.entries(catchingFaults[lab] ?? {}).map(([variant, fault]) => [lab, variant, fault] as const),
);

test.each(cases)("in %s, the design of the variant %s fails under “%s”, and the lab passes", (lab, variant, fault) => {
	const { model, wrong } = variantDesigns({ lab, variant, fault });
	const verdict = testInline(engineContext, wrong);
	expect(verdict.status).toBe("failed");
	expect(verdict.commands, "the design works without a fault").not.toEqual([]);
	expect(testInline(engineContext, model).status).toBe("passed");
});
