/** The outage that the window asks about, whether its work waits or fails. */

import { expect, test } from "vitest";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import { observedRun } from "../../../src/engine/why/observed-run.ts";
import { runInputOf, savedTrial } from "../../../src/engine/why/saved-run.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { briefly, explainSaved, saveRun } from "./explain-inline.ts";

const untilUs = 9_000_000;
const isolation = "2s partition {clients-1} {server-1 server-2 server-3 server-4 server-5}";
const harmless = "1s cut server-4 server-5";

test.each<[claim: string, atUs: number, typed: string[], cause: string[]]>([
	["requests that only wait", 4_000_000, [harmless, isolation], [isolation]],
	["requests that fail", 8_000_000, [harmless, isolation], [isolation]],
	[
		"no leader, after the fault that began the outage was repaired",
		8_000_000,
		[
			"2s crash server-1 server-2 server-3",
			"4s partition {server-1 server-2} {server-3 server-4} {server-5}",
			"5s restart server-1 server-2 server-3",
		],
		["4s partition {server-1 server-2} {server-3 server-4} {server-5}"],
	],
])("only the fault that is needed now is blamed for %s", (_, atUs, typed, cause) => {
	const options = { variant: "no-faults", parameters: { think: "500ms" }, untilUs, typed };
	const saved = saveRun(labText("leader-election"), options);
	const outages =
		executeInline(engineContext, observedRun(serviceTables, runInputOf(savedTrial, saved, [])))?.outages ?? [];
	const outageSinceUs = outages.at(-1)!.fromUs;
	const { failures } = explainSaved({ ...saved, focus: { checks: [], outageSinceUs, atUs, untilUs } });
	expect(failures.map(briefly)).toMatchObject([{ check: null, causes: [cause] }]);
});

test("the command line explains a time without a leader in which no request has failed yet", () => {
	const typed = ["1s cut server-4 server-5", "2s crash server-1 server-2 server-3"];
	const saved = saveRun(labText("leader-election"), { variant: "no-faults", untilUs: 2_900_000, typed });
	const { failures } = explainSaved(saved);
	expect(failures).toMatchObject([{ check: null, outage: { fromUs: 2_000_000, endUs: null } }]);
	expect(failures.map(briefly)).toMatchObject([{ causes: [[typed[1]]] }]);
});

test("a lost majority that was soon repaired is blamed on all three crashes, not only on the leader's", () => {
	const crashes = ["1.34s crash server-3", "4.357s crash server-2", "4.357s crash server-1"];
	const typed = [...crashes, "5560ms restart server-1"];
	const saved = saveRun(labText("leader-election"), { freePlay: true, seed: 42, untilUs: 10_000_000, typed });
	const causes = explainSaved(saved).failures.map(briefly).at(-1)?.causes;
	expect(causes?.map((cause) => cause.toSorted())).toEqual([crashes.toSorted()]);
});
