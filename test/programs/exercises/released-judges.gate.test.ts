/**
 * An assignment embeds its lab, but not the judge. The fixed runs cover only the start of one seed, and a judge draws
 * most of its sequences later or with other seeds. A changed digest here would change marks: do not update it.
 */
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { readRun, storedRuns } from "../../support/runs/fixed-runs.ts";
import { runPlan } from "../../support/runs/lab-run.ts";

const seedCount = 24;

test.each(storedRuns.filter((run) => run.startsWith("exercise-")))("whole runs of %s keep their events", (run) => {
	const { plan } = readRun(run);
	const hash = createHash("sha256");
	for (let seed = 1; seed <= seedCount; seed++) hash.update(runPlan(plan, seed).fingerprint);
	expect(hash.digest("hex")).toMatchSnapshot();
});
