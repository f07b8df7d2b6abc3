/** A report tells the commands of `--at` from those of the lab or level. */

import { expect, test } from "vitest";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { findFailure } from "../../../src/main/batch/search.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { causeLines, failureHeadline } from "../../../src/shared/batch/cause-text.ts";
import { type SearchSpec, searchResult, searchSpecDefault } from "../../../src/shared/search/search-spec.ts";
import { levelSpec } from "../../../src/teaching/lesson/level.ts";
import { inlinePool } from "./search-lab.ts";

/** Fails at any restart of the server. The scenario has one. */
const inMemory = { ...searchSpecDefault, variant: "in-memory", checks: ["no-ticket-twice"], untilUs: 7_000_000 };

async function report(changes: Partial<SearchSpec>): Promise<readonly string[]> {
	const setup = prepareSearch(engineContext, readLab("tickets"), { ...inMemory, ...changes });
	const { failure } = searchResult.parse(await findFailure(setup, { pool: inlinePool }));
	return failure === null ? [] : [failureHeadline(failure), ...causeLines(failure)];
}

test.each(["2000ms restart  serv*", "every 2s from 0s to 6s restart server"])(
	"the fault of %j is the user's",
	async (line) => {
		expect(await report({ story: [line] })).toEqual([
			"Seed 1 fails with 1 fault from your commands",
			"2s restart server (your command)",
		]);
	},
);

test("a command that the failure does not need is neither blamed nor denied", async () => {
	expect(await report({ story: ["1s pause server for 10ms"] })).toEqual([
		"Seed 1 fails with nothing added but your commands",
		"4s crash server, 5s restart server (scenario)",
	]);
});

test("the user's repair of a fault of the scenario is marked", async () => {
	expect(await report({ story: ["4.1s restart server"], untilUs: 4_990_000 })).toContain(
		"4s crash server, 4.1s restart server (scenario, with your repair)",
	);
});

test("the commands of a level are not the user's", async () => {
	const level = { id: "restart", title: "", text: "", weight: 1, test: { kinds: [], scenario: ["2s restart server"] } };
	expect(await report(levelSpec(inMemory, level))).toEqual([
		"Seed 1 fails with 1 fault from the scenario",
		"2s restart server (scenario)",
	]);
});
