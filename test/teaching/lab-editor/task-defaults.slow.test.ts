/** A built-in lab passes the task that the untouched form makes from it. */

import { expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { type PreparedTask, prepareTask } from "../../../src/main/log-queries/prepare-task.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { labIds, readLab } from "../../../src/main/run/lab-catalog.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { sample } from "../../support/depth.ts";

/** Their scenarios ask for these requests only before the fault. */
const lackingRequests: Readonly<Record<string, string>> = {
	"movie-night": "player.play",
	"server-on-fire": "shell.run",
	"three-copies": "files.save",
};

/** derive-task.test.ts lists the labs that give no task. */
function prepare(id: string): PreparedTask | null {
	try {
		return prepareTask({ id: "task", labText: readLab(id).text, edits: {} });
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
