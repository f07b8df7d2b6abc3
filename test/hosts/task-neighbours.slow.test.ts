/** A teacher makes a task from `leaderless`, learns that W = 1 passes, and adds a fault that breaks it. */

import { expect, onTestFinished, test } from "vitest";
import { buildDesignLab } from "../../src/engine/design-test/design-lab.ts";
import { testInline } from "../../src/engine/program-test/inline-test.ts";
import { prepareTask } from "../../src/main/log-queries/prepare-task.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { readLab } from "../../src/main/run/lab-catalog.ts";
import { serviceTables } from "../../src/os/registry.ts";
import { required } from "../../src/shared/errors.ts";
import { firstSeeds, isDeep } from "../support/depth.ts";
import { testLab } from "../support/lab-window.ts";

const { text } = readLab("leaderless");
/** Ends before the scenario, which a task replaces anyway. */
const shortened = `${text.slice(0, text.indexOf("\nstory:")).replace("duration: 40s", "duration: 10s")}
checks: [{ id: reads, expression: holds quorum.readsSeeWrites, shows: Reads see writes. }]
`;
const labText = isDeep ? text : shortened;
const edits = { "setting quorum-store.write": true, "start store": "3", "value quorum-store.write": "" };
const writeOne = "value quorum-store.write 1";

function connect() {
	const lab = testLab();
	onTestFinished(() => lab.close());
	return lab.connectClient();
}

test("the neighbours show that W = 1 passes, and students start with a value that fails", async () => {
	const review = await connect().call("editor.tryTask", { labText, edits });
	expect(review.neighbours.map(({ label, outcome }) => [label, outcome])).toEqual([
		["Machines (store): 4 instead of 5", "passed"],
		["Write quorum (W): 3 instead of 2", "failed"],
		["Write quorum (W): 1 instead of 2", "passed"],
		["Write quorum (W): 4 instead of 2. “Write quorum (W)” must be no more than replicas; got 4", "invalid"],
	]);
	expect(review.edits).toEqual({ ...edits, "value quorum-store.write": "3" });
});

test("the fault that the search finds breaks W = 1 but not the lab, with other seeds too", async () => {
	const { found } = await connect().call("editor.findTaskFault", { labText, edits, neighbour: writeOne });
	const { fault, evidence } = required(found, "a fault");
	expect(evidence).toContain("missed an acknowledged write");
	const { task, model, neighbours } = prepareTask({
		id: "task",
		labText,
		edits: { ...edits, [`fault ${fault}`]: true },
	});
	const { design } = required(
		neighbours.find(({ id }) => id === writeOne),
		writeOne,
	);
	const wrong = buildDesignLab(serviceTables, { task, design });
	for (const seed of firstSeeds(1, 3)) {
		const statuses = [model, wrong].map((lab) => testInline(engineContext, lab, { firstSeed: seed * 777_000 }).status);
		expect(statuses, `first seed ${seed * 777_000}`).toEqual(["passed", "failed"]);
	}
});
