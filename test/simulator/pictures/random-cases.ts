/** Random labs, faults and times at which their pictures are compared with the kernel. */
import * as fc from "fast-check";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import type { RandomLab } from "../../support/kernel/random-lab.ts";
import { randomLabWithRules } from "../../support/kernel/random-rules.ts";

export interface PictureCase extends RandomLab {
	/** Ascending, and before the end of the run. */
	readonly timesUs: readonly number[];
}

const nodesMax = 5;
/** Rates cover a whole second, so a run must last a few. */
const durationUs = 3_000_000;

/**
 * Scales the scenario and the nodes' periods to `durationUs`, and the latencies so that messages are often in transit.
 */
function stretch(plan: Plan): Plan {
	const factor = durationUs / plan.untilUs;
	return {
		...plan,
		untilUs: durationUs,
		story: plan.story.map(({ atUs, line }) => ({ atUs: atUs * factor, line })),
		nodes: plan.nodes.map((node) => ({
			...node,
			services: node.services.map(({ service, config }) => {
				const { period, ...others } = config as { readonly period: number };
				return { service, config: { ...others, period: 60_000 + period * 5 } };
			}),
		})),
		links: plan.links.map(({ forward, backward, ...link }) => ({
			...link,
			forward: { ...forward, floorUs: forward.floorUs * 20 },
			backward: { ...backward, floorUs: backward.floorUs * 20 },
		})),
	};
}

/** The last node is off for the first half of the run, unless another command switches it on. */
function withSpare(plan: Plan): Plan {
	const nodes = plan.nodes.map((node) => (node === plan.nodes.at(-1) ? { ...node, startsOff: true as const } : node));
	return { ...plan, nodes, story: [...plan.story, { atUs: durationUs / 2, line: `restart ${nodes.at(-1)?.name}` }] };
}

/** Two or three groups in any order. Nodes of the fourth are in no group. */
function partitionLine(plan: Plan): fc.Arbitrary<string> {
	const { length } = plan.nodes;
	return fc
		.array(fc.constantFrom(0, 0, 1, 1, 2, 3), { minLength: length, maxLength: length })
		.map((groupByNode) => [0, 1, 2].map((group) => plan.nodes.filter((_, node) => groupByNode[node] === group)))
		.map((groups) => groups.filter((members) => members.length > 0))
		.filter((groups) => groups.length > 1)
		.map(
			(groups) => `partition ${groups.map((members) => `{${members.map(({ name }) => name).join(" ")}}`).join(" ")}`,
		);
}

/** The faults that pictures show, which the general generator draws too rarely or never. */
function visibleFault(plan: Plan): fc.Arbitrary<string> {
	const ends = fc
		.tuple(fc.constantFrom(...plan.links), fc.constantFrom(" ", " -> "), fc.boolean())
		.map(([{ name }, separator, isReversed]) =>
			(isReversed ? name.split("-").reverse() : name.split("-")).join(separator),
		);
	const node = fc.constantFrom(...plan.nodes.map(({ name }) => name));
	const fault = fc.oneof(
		partitionLine(plan),
		fc.tuple(fc.constantFrom("cut", "cut", "hold"), ends).map((words) => words.join(" ")),
		fc
			.tuple(ends, fc.constantFrom("lossRatio 1", "corruptRatio 1", "floorUs 300ms"))
			.map(([link, change]) => `set link ${link} ${change}`),
		fc.tuple(fc.constantFrom("crash", "pause"), node).map((words) => words.join(" ")),
	);
	return fc.tuple(fault, fc.constantFrom("", " for 300ms", " for 1s")).map((parts) => parts.join(""));
}

export const pictureCase: fc.Arbitrary<PictureCase> = randomLabWithRules(nodesMax).chain((lab) => {
	const plan = lab.seed % 3 === 0 ? withSpare(stretch(lab.plan)) : stretch(lab.plan);
	const anyTime = fc.noBias(fc.integer({ min: 0, max: durationUs - 1 }));
	const faults = fc.array(fc.record({ atUs: anyTime, line: visibleFault(plan) }), { minLength: 2, maxLength: 5 });
	return faults.chain((added) => {
		const story = [...plan.story, ...added].sort((a, b) => a.atUs - b.atUs);
		const nearFault = fc
			.tuple(fc.constantFrom(...added), fc.constantFrom(-1, 0, 1, 50_000, 250_000))
			.map(([{ atUs }, offsetUs]) => Math.max(0, Math.min(durationUs - 1, atUs + offsetUs)));
		return fc.tuple(anyTime, nearFault, nearFault).map((timesUs) => ({
			seed: lab.seed,
			plan: { ...plan, story },
			timesUs: [...new Set(timesUs)].sort((a, b) => a - b),
		}));
	});
});
