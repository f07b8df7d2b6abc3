/** Runs with two or three overlapping faults, as a student gives them. */
import * as fc from "fast-check";
import type { SavedRun } from "../../../src/engine/why/saved-run.ts";
import type { ExplainedFailure } from "../../../src/shared/batch/explanation.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import { labIds, labPlan, labText, reducedParameters } from "../../support/runs/lab-run.ts";
import type { ToldRun } from "../../support/runs/told-run.ts";
import { explainSaved, saveRun, toldRunOf, withStories } from "./explain-inline.ts";

export interface Fault {
	readonly kind: "crash" | "pause" | "cut" | "partition";
	/** A cut has both ends. A partition has the node that it isolates. */
	readonly nodes: readonly string[];
	readonly atUs: number;
	/** Infinite if it is never repaired. */
	readonly endUs: number;
}

export interface Schedule {
	readonly lab: string;
	readonly parameters: { readonly [name: string]: string };
	readonly seed: number;
	readonly untilUs: number;
	/** In order of time. */
	readonly faults: readonly Fault[];
}

type Target = Pick<Fault, "kind" | "nodes">;

const repairVerbs = { crash: "restart", pause: "resume", cut: "heal" };

export const faultName = ({ kind, nodes }: Target): string =>
	kind === "partition" ? `partition {${nodes[0]}} {*}` : `${kind} ${nodes.join(" ")}`;

function linesOf(fault: Fault): readonly string[] {
	const { kind, nodes, atUs, endUs } = fault;
	const line = `${atUs}us ${faultName(fault)}`;
	if (!Number.isFinite(endUs)) return [line];
	return kind === "partition"
		? [`${line} for ${endUs - atUs}us`]
		: [line, `${endUs}us ${repairVerbs[kind]} ${nodes.join(" ")}`];
}

/** Most services survive one fault, so a step often stops two nodes of one role at once. */
function stepsOf(plan: Plan): fc.Arbitrary<readonly Target[]> {
	const { vertexNames } = planIndexOf(plan);
	const servers = plan.nodes.filter(({ role }) => !/client|crowd|laptop/.test(role));
	const roles = [...Map.groupBy(servers, ({ role }) => role).values()].map((nodes) => nodes.map(({ name }) => name));
	const server = fc.constantFrom(...roles).chain((names) => fc.constantFrom(...names));
	const neighbours = roles.flatMap((names) => names.slice(1).map((name, position) => [names[position]!, name]));
	const links = plan.links.map(({ a, b }) => [vertexNames[a]!, vertexNames[b]!]);
	const single = (kind: Fault["kind"]) => server.map((name) => [{ kind, nodes: [name] }]);
	const pair = (names: readonly string[]) => names.map((name): Target => ({ kind: "crash", nodes: [name] }));
	return fc.oneof(
		{ weight: 4, arbitrary: single("crash") },
		{ weight: 2, arbitrary: neighbours.length === 0 ? single("crash") : fc.constantFrom(...neighbours).map(pair) },
		{ weight: 2, arbitrary: fc.constantFrom(...links).map((nodes): Target[] => [{ kind: "cut", nodes }]) },
		single("pause"),
		single("partition"),
	);
}

/** Each fault is still active when the next one begins. No node is stopped twice, and there is one partition at most. */
async function overlappingFaults(plan: Plan, seed: number): Promise<readonly Fault[]> {
	const gapUs = fc.integer({ min: 800, max: 3_500 }).map((ms) => ms * 1_000);
	const step = fc.record({ targets: stepsOf(plan), gapUs, overlapUs: fc.option(gapUs, { freq: 2 }) });
	const keysOf = ({ kind, nodes }: Target): string => (kind === "partition" ? kind : nodes.join());
	const list = fc.array(step, { minLength: 2, maxLength: 3 }).filter((steps) => {
		const keys = steps.flatMap(({ targets }) => targets.map(keysOf));
		return new Set(keys).size === keys.length;
	});
	const [steps] = await fc.sample(fc.noBias(list), { seed, numRuns: 1 });
	let nextUs = 2_500_000;
	return steps!.flatMap(({ targets, gapUs, overlapUs }) => {
		const atUs = nextUs;
		nextUs += gapUs;
		const endUs = overlapUs === null ? Number.POSITIVE_INFINITY : nextUs + overlapUs;
		return targets.map((target) => ({ ...target, atUs, endUs }));
	});
}

/** Its drives wear out over months, and nobody sends it a request. */
export const labsWithRequests: readonly string[] = labIds.filter((lab) => lab !== "ten-thousand-drives");

export async function scheduleOf(lab: string, seed: number): Promise<Schedule> {
	const parameters = reducedParameters[lab] ?? {};
	const faults = await overlappingFaults(labPlan(lab, { freePlay: true, parameters }), seed);
	return { lab, parameters, seed, untilUs: 18_000_000, faults };
}

export function commandOf({ lab, parameters, seed, untilUs, faults }: Schedule): string {
	return [
		`quorate run ${lab} --free-play --seed ${seed} --until ${untilUs}us`,
		...Object.entries(parameters).map(([name, value]) => `--set ${name}=${value}`),
		...faults.flatMap(linesOf).map((line) => `--at "${line}"`),
	].join(" ");
}

export interface Played {
	readonly plan: Plan;
	readonly run: ToldRun;
	/** Explains the run when it is first called. */
	failures(): readonly ExplainedFailure[];
}

export function play({ lab, parameters, seed, untilUs, faults }: Schedule): Played {
	const typed = faults.flatMap(linesOf).sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
	const saved: SavedRun = saveRun(labText(lab), { freePlay: true, parameters, seed, untilUs, typed });
	const run = toldRunOf(saved);
	let failures: readonly ExplainedFailure[] | undefined;
	return {
		plan: saved.plan,
		run,
		failures() {
			failures ??= withStories(explainSaved(saved, undefined, { seeksCures: false }), run).failures;
			run.close();
			return failures;
		},
	};
}
