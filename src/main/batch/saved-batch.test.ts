import { writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { nothingTried } from "../../engine/search/search-tally.ts";
import { searchSpecDefault } from "../../shared/search/search-spec.ts";
import { readSavedBatch } from "./saved-batch.ts";

test("a saved search whose failure has no cause opens, and lists its faults as untested", () => {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	const failure = {
		seed: 2,
		check: "no-errors",
		isAddedInvariant: false,
		shows: "Every visitor is served.",
		expression: "errors == 0",
		observed: "3",
		atUs: 1_000_000,
		eventIndex: null,
		commands: ["1s crash web-1"],
		drawnFaults: 1,
		outsideModel: [],
		digest: "00",
	};
	const tried = nothingTried;
	const result = { status: "found", failure, checks: ["no-errors"], alreadyViolated: [], kinds: [], nodes: [], tried };
	const state = { seeds: [], progress: { phase: "searching", done: 2, total: 10 }, result };
	const path = folder.file("batch.json");
	writeFileSync(path, JSON.stringify({ kind: "search", id: "b1", isDone: true, spec: searchSpecDefault, state }));

	const cause = { isUntested: true, faults: [{ line: "1s crash web-1", origin: "added" }] };
	expect(readSavedBatch(path)).toMatchObject({ state: { result: { failure: { ...failure, cause } } } });
});
