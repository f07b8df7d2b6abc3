/** Seeded faults for a built-in lab. */
import * as fc from "fast-check";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import type { LabCase } from "./lab-truth.ts";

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

/** The first fault is repaired before the other two add up. */
export async function randomLabFaults(
	plan: Plan,
	{ seed, untilSeconds }: { readonly seed: number; readonly untilSeconds: number },
): Promise<LabCase["faults"]> {
	const lines = await fc.sample(randomFault(plan), { seed, numRuns: 3 });
	return lines.map((line, position) =>
		position === 0
			? [untilSeconds / 8, `${line} for ${untilSeconds * 250}ms`]
			: [(untilSeconds * (position + 1)) / 4, line],
	);
}
