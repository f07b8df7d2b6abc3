/** A deliberate error changes the run with every algorithm, or the lab is refused. */
import { expect, test } from "vitest";
import { registry } from "../../../src/os/registry.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

function choicesOf(service: string, key: string): readonly string[] {
	const type = registry.get(service)?.settings?.find((setting) => setting.key === key)?.type;
	return type?.kind === "choice" ? type.choices : [];
}

/** Mistakes that need a fault or a race to show. The tests of their services provide it. */
const needsFault = ["berkeley no-tolerance", "paxos hasty-leader"];

test.each([
	["clock-sync", "time-sync", "algorithm"],
	["elections", "elections", "algorithm"],
	["mutual-exclusion", "mutual-exclusion", "algorithm"],
	["two-phase-commit", "commit", "protocol"],
])("%s: each mistake takes effect with each algorithm or is refused", (lab, service, key) => {
	const fingerprint = (parameters: NonNullable<LabOverrides["parameters"]>): string =>
		runPlan(labPlan(lab, { parameters }), 1, { untilUs: 5_000_000 }).fingerprint;
	const ineffective: string[] = [];
	for (const algorithm of choicesOf(service, key)) {
		const correct = fingerprint({ [key]: algorithm });
		for (const mistake of choicesOf(service, "mistake").filter((choice) => choice !== "none")) {
			try {
				if (fingerprint({ [key]: algorithm, mistake }) === correct) ineffective.push(`${algorithm} ${mistake}`);
			} catch (error) {
				expect(String(error)).toMatch(/the mistake would have no effect|expected one of .* for mistake/);
			}
		}
	}
	expect(ineffective.filter((pair) => !needsFault.includes(pair))).toEqual([]);
});
