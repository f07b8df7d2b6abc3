import { expect, test } from "vitest";
import { prepareSearch } from "../../src/engine/search/search-setup.ts";
import { batchTasks } from "../../src/main/batch/batch-tasks.ts";
import { findFailure, type SearchOptions } from "../../src/main/batch/search.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { labSearchSpec } from "../../src/shared/batch/test-spec.ts";
import { describeLab } from "../../src/shared/lab/compile.ts";
import { attachFiles } from "../../src/shared/program/attached-files.ts";

const pool = {
	threads: 1,
	run: (task: keyof typeof batchTasks, input: never) => batchTasks[task](input),
} as SearchOptions["pool"];

async function search({ judge = false, checks = [] as string[] }) {
	const nodes = [{ name: "n1", services: [{ service: "./main.js", judge }] }];
	const lab = { id: "t", title: "T", shows: "A test.", duration: "1s", nodes, search: { seeds: 1, faults: ["pause"] } };
	const text = attachFiles(
		JSON.stringify(lab),
		new Map([["main.js", `export default (node) => { ${judge ? "node.judge.pass();" : ""} };`]]),
	);
	const spec = { ...labSearchSpec(describeLab(text).search), checks };
	const result = await findFailure(prepareSearch(engineContext, { text, fileName: "lab.yaml", guide: "" }, spec), {
		pool,
	});
	return { checks: result.checks, neverDecided: result.tried.neverDecided, undecidedRuns: result.tried.undecidedRuns };
}

test("a search watches program.judge only if the lab has a judge, or on request", async () => {
	expect(await search({})).toEqual({ checks: ["program errors"], neverDecided: [], undecidedRuns: 0 });
	expect(await search({ judge: true })).toMatchObject({
		checks: ["program errors", "program.judge"],
		neverDecided: [],
	});
	expect(await search({ checks: ["program.judge"] })).toMatchObject({ neverDecided: ["program.judge"] });
});
