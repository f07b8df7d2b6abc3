/** The outage that the window asks about, for each kind of trouble. */
import { expect, test } from "vitest";
import { executeInline } from "../../../src/main/batch/headless-run.ts";
import { observedRun } from "../../../src/main/batch/why/observed-run.ts";
import { runInputOf, savedTrial } from "../../../src/main/batch/why/saved-run.ts";
import type { Trouble } from "../../../src/shared/overview/health.ts";
import { labText } from "../../support/lab-run.ts";
import { briefly, explainSaved, saveRun } from "./explain-inline.ts";

const untilUs = 9_000_000;
const isolation = "2s partition {clients-1} {server-1 server-2 server-3 server-4 server-5}";
const harmless = "1s cut server-4 server-5";

test.each<[claim: string, kind: Trouble["kind"], typed: string[], cause: string[]]>([
	["requests that only wait", "overdue", [harmless, isolation], [isolation]],
	["requests that fail", "losses", [harmless, isolation], [isolation]],
	[
		"no leader, after the fault that began the outage was repaired",
		"unavailable",
		[
			"2s crash server-1 server-2 server-3",
			"4s partition {server-1 server-2} {server-3 server-4} {server-5}",
			"5s restart server-1 server-2 server-3",
		],
		["4s partition {server-1 server-2} {server-3 server-4} {server-5}"],
	],
])("only the fault that is needed now is blamed for %s", (_, kind, typed, cause) => {
	const options = { variant: "no-faults", parameters: { think: "500ms" }, untilUs, typed };
	const saved = saveRun(labText("leader-election"), options);
	const troubles = executeInline(observedRun(runInputOf(savedTrial, saved, [])))?.troubles ?? [];
	const outageSinceUs =
		troubles.find((trouble) => trouble.kind === kind && trouble.fromUs >= 2_000_000)?.fromUs ?? null;
	const { failures } = explainSaved({ ...saved, focus: { checks: [], outageSinceUs, atUs: 8_000_000, untilUs } });
	expect(failures.map(briefly)).toMatchObject([{ check: null, causes: [cause] }]);
});
