/** The single faults under which the built-in labs are tested in free play. It says nothing of what is asserted. */

import { required } from "../../../src/shared/errors.ts";
import { hasLeaders } from "../../../src/shared/plan/leader-facts.ts";
import { runsUnixShell } from "../../../src/shared/plan/node-noun.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan, reducedParameters, runPlan } from "../../support/runs/lab-run.ts";

export interface Fault {
	/** A command without a time or duration. */
	readonly line: string;
	readonly atUs: number;
	/** Null if it is never repaired. */
	readonly repairUs: number | null;
}

export interface MatrixCase {
	readonly lab: string;
	readonly seed: number;
	readonly fault: Fault | null;
	readonly untilUs: number;
	/** Commands with their times, for a lab that does no work until its user types. */
	readonly typed?: readonly { readonly atUs: number; readonly line: string }[];
}

/**
 * - `sample`: each kind of fault once.
 * - `roles`: the first and last node of each role, and the first and last connection of each pair of roles.
 * - `all`: every node, link and communicating pair.
 */
export type Breadth = "sample" | "roles" | "all";

const parametersByLab: typeof reducedParameters = { ...reducedParameters, gossip: { members: "12" } };

/** These labs' work is this many times slower than a request of about a second, so their runs are longer. */
const paceByLab: { readonly [lab: string]: number } = { gossip: 3, "ten-thousand-drives": 120 };

/** By then every lab has begun to work. It is no multiple of a usual period. */
const faultUs = 8_130_000;
const repairUs = faultUs + 15 * usPerSecond;
const untilUs = repairUs + 22 * usPerSecond;

const unixRoutine = ["cat notes.txt", "wc book.txt", "echo more >> notes.txt", "primes 100000 &", "ls", "cat missing"];
const unixLines = [
	"echo milk > notes.txt",
	"lorem 48KB > book.txt",
	...Array.from({ length: 3 }, () => unixRoutine).flat(),
];

/** One line every two seconds, from before the fault to after the repair. */
function typedLines({ nodes }: Plan): NonNullable<MatrixCase["typed"]> {
	const laptop = nodes.find(runsUnixShell)?.name;
	if (laptop === undefined) return [];
	return unixLines.map((line, index) => ({ atUs: (3 + 2 * index) * usPerSecond, line: `ask ${laptop} "${line}"` }));
}

export const planOf = (lab: string): Plan => labPlan(lab, { freePlay: true, parameters: parametersByLab[lab] ?? {} });

/** The command that gives the fault and its repair. */
export function commandOf({ line, atUs, repairUs }: Fault): string {
	return repairUs === null ? line : `${line} for ${(repairUs - atUs) / usPerSecond}s`;
}

/** Unique among the cases of one lab and seed. */
export const titleOf = ({ fault }: MatrixCase): string => (fault === null ? "no fault" : commandOf(fault));

export function commandLineOf({ lab, seed, fault, untilUs, typed = [] }: MatrixCase): string {
	return [
		`quorate run ${lab} --free-play --seed ${seed} --until ${untilUs}us`,
		...Object.entries(parametersByLab[lab] ?? {}).map(([name, value]) => `--set ${name}=${value}`),
		...(fault === null ? [] : [`--at "${fault.atUs}us ${commandOf(fault)}"`]),
		...typed.map(({ atUs, line }) => `--at '${atUs}us ${line}'`),
	].join(" ");
}

export function faultlessCase(lab: string, seed: number): MatrixCase {
	return { lab, seed, fault: null, untilUs: untilUs * (paceByLab[lab] ?? 1), typed: typedLines(planOf(lab)) };
}

/** The lab without a fault, and then with each fault, left and repaired. */
export function casesOf(lab: string, breadth: Breadth, seed = 1): readonly MatrixCase[] {
	const faultless = faultlessCase(lab, seed);
	const pace = paceByLab[lab] ?? 1;
	const faults = faultLines(faultless, breadth).flatMap((line) =>
		[null, repairUs * pace].map((repairUs) => ({ line, atUs: faultUs * pace, repairUs })),
	);
	return [faultless, ...faults.map((fault) => ({ ...faultless, fault }))];
}

function faultLines(faultless: MatrixCase, breadth: Breadth): readonly string[] {
	const plan = planOf(faultless.lab);
	const running = plan.nodes.filter(({ startsOff }) => startsOff !== true);
	const roles = [...Map.groupBy(running, ({ role }) => role)];
	const leader = hasLeaders(plan) ? ["leader of *"] : [];
	const cuts = listCuts(plan, faultless);
	if (breadth === "sample") {
		// Labs list their users first, so the last node is part of the service.
		const { name, role } = required(running.at(-1), "the last node");
		const crashes = [...leader, ...plan.nodes.slice(0, 1).map(({ name }) => name), `role:${role}`];
		return [
			...crashes.map((target) => `crash ${target}`),
			`pause ${name}`,
			...cuts.slice(0, 1).map(({ line }) => line),
		];
	}
	// The first node of a role often has a duty of its own, such as taking the snapshots.
	const choose = <Item>(groups: Iterable<readonly [string, readonly Item[]]>): readonly Item[] =>
		[...groups].flatMap(([, items]) =>
			items.filter((_, index) => breadth === "all" || index === 0 || index === items.length - 1),
		);
	const targets = [...leader, ...choose(roles).map(({ name }) => name)];
	return [
		...targets.flatMap((target) => [`crash ${target}`, `pause ${target}`]),
		...roles.flatMap(([role, nodes]) => (nodes.length > 1 ? [`crash role:${role}`] : [])),
		...choose(Map.groupBy(cuts, (cut) => cut.roles)).map(({ line }) => line),
	];
}

/** Every link, and every pair of nodes that exchange messages without a link of their own. */
function listCuts(plan: Plan, { seed, untilUs }: MatrixCase): readonly { line: string; roles: string }[] {
	const vertices = [...plan.nodes, ...plan.switches.map(({ name }) => ({ name, role: "switch" }))];
	const roleByName = new Map(vertices.map(({ name, role }) => [name, role]));
	const rolesOf = (ends: readonly string[]): string => String(ends.map((name) => roleByName.get(name)).sort());
	const links = plan.links.map(({ a, b }) => [a, b].map((vertex) => required(vertices[vertex], "a link's end").name));

	const list = new EventList(plan);
	runPlan(plan, seed, { untilUs, observers: [list] });
	const pairs = new Map(
		list.of("messageSent").map(({ node, fields }) => {
			const ends = [node, String(fields.to)].sort();
			return [String(ends), ends];
		}),
	);
	for (const ends of links) pairs.delete(String(ends.toSorted()));
	return [
		...links.map((ends) => ({ line: `cut ${ends.join(" ")}`, roles: rolesOf(ends) })),
		...[...pairs.values()]
			.filter(([a, b]) => a !== b)
			.map((ends) => ({ line: `partition {${ends.join("} {")}}`, roles: rolesOf(ends) })),
	];
}
