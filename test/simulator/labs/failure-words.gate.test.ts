// Also runs under Wine.
/** What the failed checks of real runs say. */
import { globSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { mergeMeasures } from "../../../src/shared/check/service-measures.ts";
import { required } from "../../../src/shared/errors.ts";
import { failureText } from "../../../src/shared/failure-text/failure-text.ts";
import { labPlan, runPlan, variantsOf } from "../../support/runs/lab-run.ts";

function failuresOf(lab: string, variant: string): readonly string[] {
	const plan = labPlan(lab, { variant });
	const checks = new CheckSet(plan, registry);
	runPlan(plan, 1, { observers: [checks] });
	const failed = checks.verdicts(plan.untilUs).filter(({ result }) => result === "failed");
	return failed.map((verdict) => `${failureText(verdict, plan, serviceProfiles)}: ${verdict.observed}`);
}

test("an invariant counts what its violation has affected by the end of the run", () => {
	expect(failuresOf("split-brain", "naive-pair")).toContainEqual(
		expect.stringMatching(/^\d+ confirmed orders were lost: /),
	);
});

test("a violation names the nodes that wrote, not their positions in the group", () => {
	const variant = required(variantsOf("which-came-first")[0], "a variant");
	expect(failuresOf("which-came-first", variant.id).join()).toMatch(/[\w-]+'s (first|second|third) write/);
});

test("a check that counts facts says what happened", () => {
	expect(failuresOf("shards", "modulo")).toContainEqual(expect.stringMatching(/^\d+ keys moved to another shard: /));
});

const resources = fileURLToPath(new URL("../../../resources/", import.meta.url));

function listExpressions(value: unknown): readonly string[] {
	if (typeof value !== "object" || value === null) return [];
	return Object.entries(value).flatMap(([key, item]) => (key === "expression" ? String(item) : listExpressions(item)));
}

test("every built-in check that counts facts has words for what happened", () => {
	const files = globSync("{labs,lessons,examples}/**/*.yaml", { cwd: resources });
	const texts = files.map((file) => readFileSync(resources + file, "utf8")).filter((text) => text.includes("facts "));
	const counted = texts
		.flatMap((text) => listExpressions(parse(text)))
		.flatMap((expression) => /^facts (.+?) [<>=!]/.exec(expression)?.[1] ?? []);
	expect(counted.length).toBeGreaterThan(5);
	const worded = mergeMeasures(serviceProfiles).factCounts.map(({ name }) => name);
	expect(counted.filter((name) => !worded.includes(name))).toEqual([]);
});
