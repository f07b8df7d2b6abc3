/** The pauses that a search tries in place of many message faults. */

import { expect, test } from "vitest";
import { parseFault } from "../../../src/engine/faults/fault.ts";
import { simplerLists } from "../../../src/engine/search/search-cause.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { scheduledFaultLine, type WrittenFault } from "../../../src/shared/search/fault-kinds.ts";
import { type SearchSpec, searchSpecDefault } from "../../../src/shared/search/search-spec.ts";

const drops = (sender: string, count = 5): readonly WrittenFault[] =>
	Array.from({ length: count }, (_, index) => ({
		kind: "drop",
		atUs: (index + 1) * 1_000_000,
		line: `drop ${sender}#${index + 1}`,
		durationUs: 0,
	}));

function candidates(written: readonly WrittenFault[], options: Partial<SearchSpec> = {}): readonly string[] {
	const setup = prepareSearch(engineContext, readLab("quorum-of-three"), {
		...searchSpecDefault,
		checks: ["one-leader"],
		...options,
	});
	const check = setup.checks.at(-1) ?? expect.unreachable("no check");
	const faults = written.map((fault) => parseFault(fault, setup.plan));
	return simplerLists(serviceTables, setup, { seed: 1, check, faults }).map((list) =>
		list.map(scheduledFaultLine).join(", "),
	);
}

test("the sender with the most faults is paused first, within the time limits, and other faults stay", () => {
	const crash: WrittenFault = { kind: "crash", atUs: 500_000, line: "crash database", durationUs: 1_000 };
	const faults = [crash, ...drops("witness", 1), ...drops("server-1", 3), ...drops("ann-1", 2)];
	expect(candidates(faults, { faultDurationUsMax: 2_000_000, faultsUntilUs: 4_000_000 })).toEqual([
		"500ms crash database for 1ms, 1s pause server-1 for 2s",
		"500ms crash database for 1ms, 2s pause server-1 for 2s",
		"500ms crash database for 1ms, 3s pause server-1 for 1s",
		"500ms crash database for 1ms, 1s pause witness for 2s",
	]);
});

test("a short list stays, and a long one costs a bounded number of runs", () => {
	expect(candidates(drops("server-1", 4))).toEqual([]);
	expect(candidates(drops("server-1", 20))).toHaveLength(16);
});

test.each<[string, Partial<SearchSpec>]>([
	["if the user excluded pauses", { kinds: ["drop"] }],
	["if the sender is no target", { nodes: ["server-2"] }],
	["if the invariant tolerates losses but not pauses", { checks: ["one-writer"] }],
	["in a test", { ...testSpec(), checks: ["one-leader"] }],
])("no pause is tried %s", (_, options) => {
	expect(candidates(drops("server-1"), options)).toEqual([]);
});

test("a goal is not failed by a pause of the only node of its kind", () => {
	expect(candidates(drops("database"), { checks: ["served"] })).toEqual([]);
	expect(candidates(drops("server-1"), { checks: ["served"] })).toHaveLength(5);
});
