/** A teacher makes a task from a built-in lab, learns which wrong designs pass, and adds a fault that breaks one. */

import { expect, onTestFinished, test } from "vitest";
import { buildDesignLab } from "../../src/engine/design-test/design-lab.ts";
import { testInline } from "../../src/engine/program-test/inline-test.ts";
import { readLab } from "../../src/main/catalog/lab-catalog.ts";
import { prepareTask } from "../../src/main/log-queries/prepare-task.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { serviceTables } from "../../src/os/registry.ts";
import { required } from "../../src/shared/errors.ts";
import { firstSeeds, isDeep } from "../support/depth.ts";
import { testLab } from "../support/hosts/lab-window.ts";

const { text } = readLab("leaderless");
/** Ends before the scenario, so that the task has only the standard faults. */
const labText = `${text.slice(0, text.indexOf("\nstory:")).replace("duration: 40s", `duration: ${isDeep ? 40 : 10}s`)}
checks: [{ id: reads, expression: holds quorum.readsSeeWrites, shows: Reads see writes. }]
`;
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
	expect(review.startPasses).toBe(false);
});

test("the test of a task says if the starting design passes", async () => {
	const passing = { ...edits, "value quorum-store.write": "1" };
	expect(await connect().call("editor.tryTask", { labText, edits: passing })).toMatchObject({ startPasses: true });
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

const replicas = readLab("primary-replicas").text;
const cleared = (...ids: readonly string[]) => Object.fromEntries(ids.map((id) => [`fault ${id}`, false]));

test("the search finds the variant's fault for a monitor that promotes the first replica", async () => {
	const variants = ["one-replica", "not-in-sync", "unconfirmed-reads"].map((id) => `variant ${id} 1`);
	const { found, triedCount } = await connect().call("editor.findTaskFault", {
		labText: replicas,
		edits: { "setting db-monitor.promote": true, ...cleared("scenario 1", "restart", ...variants) },
		neighbour: "value db-monitor.promote first",
	});
	expect(found?.evidence).toContain("acknowledged writes were lost");
	expect(triedCount).toBeLessThanOrEqual(3);
});

test("a fault of the scenario that the lab does not survive is cleared, unless the teacher has selected it", async () => {
	const story = "story: [1s pause db-1 for 100ms, 2s crash db-*]";
	const source = {
		labText: `${replicas.slice(0, replicas.indexOf("\nstory:"))}\n${story}\n`,
		edits: cleared("restart"),
	};
	const client = connect();
	expect((await client.call("editor.tryTask", source)).edits).toEqual(cleared("restart", "scenario 2"));
	await expect(
		client.call("editor.tryTask", { ...source, edits: { ...source.edits, "fault scenario 2": true } }),
	).rejects.toThrow("does not pass its own task");
});
