/** The lab whose programs hang and exhaust memory. It runs in child processes. */
import { expect, test } from "vitest";
import { quorate } from "../support/cli-process.ts";
import { parseLastJson, type RunJson } from "../support/command-line.ts";
import { buildLabCases, expectOutcome } from "./lab-cases.ts";

const failingCases = buildLabCases("misbehaving").filter(([, { breaks }]) => breaks !== null && breaks !== "");

test.each(failingCases)("%s, with the same digest under both executors", async (_, labCase) => {
	const { variant = "" } = labCase.overrides;
	// Exhausting memory takes a while, so only the endless loop keeps the default timeout.
	const watchdog = variant === "loops" ? [] : ["--watchdog", "60s"];
	const args = ["run", "misbehaving", "--variant", variant, ...watchdog, "--heap-mb", "48", "--json"];
	const runs = await Promise.all(
		["inline", "threads"].map(async (executor) =>
			parseLastJson<RunJson>(await quorate([...args, "--executor", executor])),
		),
	);
	for (const { checks, seed } of runs) {
		const failures = checks.flatMap(({ id, ok }) => (ok ? [] : [id]));
		const failed = checks.flatMap(({ id, result }) => (result === "failed" ? [id] : []));
		expectOutcome(labCase, { failures, failed }, seed);
	}
	expect(runs[1]?.digest).toBe(runs[0]?.digest);
});
