/** The status sentence of every lab is short and true, under random faults. */
import fc from "fast-check";
import { expect, test } from "vitest";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labIds, labPlan, reducedParameters } from "../../support/lab-run.ts";
import { observeLab } from "./lab-truth.ts";
import { StatusOracle } from "./status-checks.ts";

const secondsMax = 12;

/** It hits one node, a region, or some of the nodes with one role. */
function randomFault(plan: Plan): fc.Arbitrary<string> {
	const namesBy = (key: "region" | "role"): string[][] =>
		[...Map.groupBy(plan.nodes, (node) => node[key]).values()].map((nodes) => nodes.map(({ name }) => name));
	const targets = fc
		.oneof(
			fc.constantFrom(...plan.nodes.map(({ name }) => [name])),
			fc.constantFrom(...namesBy("region")),
			fc.constantFrom(...namesBy("role")).chain((names) => fc.subarray(names, { minLength: 1 })),
		)
		.filter(({ length }) => length < plan.nodes.length)
		.map((names) => names.join(" "));
	const { vertexNames } = planIndexOf(plan);
	return fc.oneof(
		{ weight: 3, arbitrary: targets.map((names) => `crash ${names}`) },
		targets.map((names) => `pause ${names}`),
		targets.map((names) => `slow ${names} 10x`),
		targets.map((names) => `partition {${names}} {*}`),
		fc.constantFrom(...plan.links).map(({ a, b }) => `cut ${vertexNames[a]} ${vertexNames[b]}`),
	);
}

const runs = labIds.flatMap((lab, index) => firstSeeds(1, 5).map((round) => [lab, round * 1000 + index] as const));

test.each(runs)("the status of %s is short and true under the faults of seed %i", (lab, seed) => {
	const plan = labPlan(lab, { parameters: reducedParameters[lab] ?? {} });
	const untilSeconds = Math.min(secondsMax, plan.untilUs / usPerSecond);
	const lines = fc.sample(randomFault(plan), { seed, numRuns: 3 });
	// The first fault is repaired before the other two add up.
	const faults = lines.map((line, position) =>
		position === 0
			? ([untilSeconds / 8, `${line} for ${untilSeconds * 250}ms`] as const)
			: ([(untilSeconds * (position + 1)) / 4, line] as const),
	);
	const labCase = { title: lab, lab, variant: undefined, untilSeconds, faults, labels: [] };
	let oracle: StatusOracle | undefined;
	const sentences = new Set<string>();
	for (const moment of observeLab(labCase, (kernel) => (oracle = new StatusOracle(kernel))))
		sentences.add(oracle!.check(moment));
	expect(sentences.size).toBeGreaterThan(1);
});
