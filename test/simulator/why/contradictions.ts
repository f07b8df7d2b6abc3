/**
 * Gives a lab two or three overlapping faults, and compares each story with its blame. It reads both as a user does, and
 * shares no code with either.
 */
import fc from "fast-check";
import {
	blamedFaults,
	type ExplainedFailure,
	type ExplainedFault,
} from "../../../src/application/batch/explanation.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import { reasonText, type Story } from "../../../src/shared/story/story.ts";
import { labText, reducedParameters } from "../../support/runs/lab-run.ts";
import { explainSaved, saveRun, toldRunOf, withStories } from "./explain-inline.ts";

const untilUs = 14_000_000;

/** Each begins between 2 s and 8 s, and is still active when the last one does, or is never repaired. */
function overlappingFaults(plan: Plan, seed: number): readonly string[] {
	const { vertexNames } = planIndexOf(plan);
	const servers = plan.nodes.filter(({ role }) => !/client|crowd|laptop/.test(role)).map(({ name }) => name);
	const line = fc.oneof(
		{ weight: 3, arbitrary: fc.constantFrom(...servers).map((name) => `crash ${name}`) },
		fc.constantFrom(...servers).map((name) => `pause ${name}`),
		fc.constantFrom(...servers).map((name) => `partition {${name}} {*}`),
		fc.constantFrom(...plan.links).map(({ a, b }) => `cut ${vertexNames[a]} ${vertexNames[b]}`),
	);
	const fault = fc.record({ line, atMs: fc.integer({ min: 2_000, max: 8_000 }), isRepaired: fc.boolean() });
	const selector = (one: { readonly line: string }): string => one.line.replace(/^(crash|pause) |^(partition).*/, "$2");
	const list = fc.uniqueArray(fault, { minLength: 2, maxLength: 3, selector });
	const faults = fc.sample(list, { seed, numRuns: 1, unbiased: true })[0]!.toSorted((a, b) => a.atMs - b.atMs);
	const lastMs = faults.at(-1)!.atMs;
	return faults.map(({ line, atMs, isRepaired }, position) => {
		const repair = ` for ${lastMs - atMs + 1_500 * (position + 1)}ms`;
		return `${atMs}ms ${line}${isRepaired ? repair : ""}`;
	});
}

const timeOf = ({ command }: ExplainedFault): number => command?.atUs ?? 0;

/** Whether a story says or draws that this fault is in the way. */
function isShownIn(fault: ExplainedFault, story: Story, plan: Plan): boolean {
	const [, verb, first = "", second = ""] = /^(\w+) \{?([\w-]+)\}? ?([\w-]*)/.exec(fault.command?.line ?? "") ?? [];
	const [, lastsMs] = / for (\d+)ms/.exec(fault.command?.line ?? "") ?? [];
	const isOver =
		lastsMs !== undefined && timeOf(fault) + Number(lastsMs) * 1_000 < (story.arrows[0]?.sentUs ?? story.atUs);
	if (timeOf(fault) > story.atUs || isOver) return false;
	const text = [...story.sentences.map((sentence) => sentence.text), ...story.reasons.map(reasonText)].join(" ");
	const isLost = (losses: readonly string[], ends: readonly string[]): boolean =>
		story.arrows.some(({ from, to, loss }) => {
			const names = [from, to].map((node) => plan.nodes[node]!.name);
			return losses.includes(loss ?? "") && ends.every((end) => names.includes(end));
		});
	if (verb === "cut") return isLost(["cut", "noRoute"], [first, second]);
	if (verb === "partition") return isLost(["partition"], [first]);
	const state = verb === "crash" ? "down" : "paused";
	return new RegExp(`(^| )${first}(, which)? is ${state}`).test(text);
}

export interface Contradictions {
	readonly lateCauses: readonly string[];
	readonly others: readonly string[];
}

function contradictionsOf(failure: ExplainedFailure, plan: Plan): Contradictions {
	const { story, notNeeded, worsening, outage } = failure;
	if (story == null) return { lateCauses: [], others: [] };
	const causes = blamedFaults(failure);
	const explained = [...worsening.map(({ fault }) => fault), ...(failure.secondCause ?? [])];
	const excused = notNeeded.filter(({ line }) => !explained.some((fault) => fault.line === line));
	const texts = [...story.sentences.map(({ text }) => text), ...story.reasons.map(reasonText)];
	const causeUs = Math.min(...causes.flat().map(timeOf));
	return {
		lateCauses: causes
			.flat()
			.flatMap((fault) => (timeOf(fault) > story.atUs ? `${fault.line} is after its story` : [])),
		others: [
			...excused.flatMap((fault) => (isShownIn(fault, story, plan) ? `${fault.line} is shown, but not needed` : [])),
			...(new Set(texts).size < texts.length ? ["a sentence is said twice"] : []),
			...(causes.length > 0 && outage !== undefined && outage.fromUs < causeUs ? ["an outage precedes its cause"] : []),
		],
	};
}

export interface ComparedRun extends Contradictions {
	/** Repeats it. */
	readonly command: string;
	readonly failureCount: number;
}

export function compareStoriesWithBlame(lab: string, plan: Plan, seed: number): ComparedRun {
	const typed = overlappingFaults(plan, seed);
	const parameters = reducedParameters[lab] ?? {};
	const saved = saveRun(labText(lab), { freePlay: true, parameters, seed, untilUs, typed });
	const run = toldRunOf(saved);
	const { failures } = withStories(explainSaved(saved, undefined, { seeksCures: false }), run);
	run.close();
	const found = failures.map((failure) => contradictionsOf(failure, saved.plan));
	return {
		command: [
			`quorate run ${lab} --free-play --seed ${seed} --until ${untilUs}us`,
			...Object.entries(parameters).map(([name, value]) => `--set ${name}=${value}`),
			...typed.map((line) => `--at "${line}"`),
		].join(" "),
		failureCount: failures.length,
		lateCauses: found.flatMap(({ lateCauses }) => lateCauses),
		others: found.flatMap(({ others }) => others),
	};
}
