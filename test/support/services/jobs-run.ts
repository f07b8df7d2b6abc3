/** Runs jobs on the real kernel: three database nodes, worker nodes, and a laptop with a shell. */
import type { PlainValue } from "../../../src/core/node-api.ts";
import { registry } from "../../../src/os/registry.ts";
import { EventList } from "../kernel/event-list.ts";
import { tinyPlan } from "../kernel/tiny-plan.ts";
import { runWithInvariants } from "../runs/checked-run.ts";

export interface JobsLab {
	/** Shell commands typed at the laptop, with their times. */
	readonly lines: readonly (readonly [atUs: number, line: string])[];
	/** Fault schedule: timed simulator commands such as `crash w1`. */
	readonly story?: readonly (readonly [atUs: number, line: string])[];
	readonly workers?: number;
	/** CPU cores per worker. */
	readonly cores?: number;
	/** Config of the `jobs` service. */
	readonly jobs?: { readonly [option: string]: PlainValue };
	readonly untilUs?: number;
	readonly seed?: number;
}

export interface JobsRun {
	/** All events of the run. */
	readonly list: EventList;
	/** The shell's answers to the commands. */
	readonly answers: readonly unknown[];
	/** Decoded facts with the given name. */
	facts(name: string): readonly {
		readonly node: string;
		readonly atUs: number;
		readonly value: { readonly [field: string]: PlainValue };
	}[];
	/** Descriptions of service crashes and violated invariants. */
	readonly violations: readonly string[];
}

export function runJobs(lab: JobsLab): JobsRun {
	const { workers = 3, cores = 1, jobs = {}, untilUs = 20_000_000, seed = 1 } = lab;
	const store = { services: [{ service: "store", config: {} }] };
	const worker = { cores, services: [{ service: "jobs", config: jobs }] };
	const plan = tinyPlan(
		{
			nodes: {
				s1: store,
				s2: store,
				s3: store,
				...Object.fromEntries(Array.from({ length: workers }, (_, index) => [`w${index + 1}`, worker])),
				laptop: { services: [{ service: "shell", config: {} }] },
			},
			story: [
				...lab.lines.map(([atUs, line]) => [atUs, `ask laptop ${JSON.stringify(line)}`] as const),
				...(lab.story ?? []),
			].sort(([a], [b]) => a - b),
			untilUs,
		},
		registry,
	);
	const list = new EventList(plan);
	const { invariants } = runWithInvariants({ plan, registry, seed }, list);
	const crashes = list.of("nodeCrashed").filter(({ fields }) => fields.reason !== "command");
	return {
		list,
		answers: list.of("answered", "laptop").map(({ body }) => body),
		facts: (name) =>
			list
				.of("factStated")
				.flatMap(({ node, atUs, fields, body }) =>
					fields.name === name ? [{ node, atUs, value: body as { readonly [field: string]: PlainValue } }] : [],
				),
		violations: [
			...crashes.map(({ node, body }) => `the program of ${node} failed: ${String(body)}`),
			...invariants.verdicts().flatMap(({ violation }) => (violation === null ? [] : [violation.description])),
		],
	};
}
