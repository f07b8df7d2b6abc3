/**
 * Compares each story of a run with its blame, and both with runs of its own that have fewer faults. It reads the
 * answers as a user does, and shares no code with the experiments.
 */
import type { ExplainedFailure, ExplainedFault } from "../../../src/shared/batch/explanation.ts";
import { reasonText, type Story, type StoryArrow } from "../../../src/shared/story/story.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { type Fault, faultName, type Played, play, type Schedule } from "./overlapping-runs.ts";

/** An outage of another run within this time of a story is the one that the story tells. */
const nearUs = 2 * usPerSecond;

const mentions = (text: string, word: string): boolean => new RegExp(`(?<![\\w-])${word}(?![\\w-])`).test(text);
const bubbleOf = ({ reasons }: Story): string => reasons.map(reasonText).join(" ");
const wordsOf = (story: Story): string => [bubbleOf(story), ...story.sentences.map(({ text }) => text)].join(" ");
const withoutNumbers = (text: string): string => text.replace(/(?<![\w-])[\d.,]+( m?s)?/g, "#");
const linesOf = (faults: readonly ExplainedFault[]): readonly string[] => faults.map(({ line }) => line);

/** One answer, with its faults as the schedule has them. */
class Answer {
	readonly causes: readonly (readonly Fault[])[];
	readonly blamed: readonly Fault[];
	readonly #failure: ExplainedFailure;
	readonly #story: Story;
	readonly #runs: Runs;

	constructor(failure: ExplainedFailure, story: Story, runs: Runs) {
		this.#failure = failure;
		this.#story = story;
		this.#runs = runs;
		this.causes = failure.causes.map((cause) => cause.map((fault) => runs.faultOf(fault)));
		this.blamed = [...new Set([...this.causes.flat(), ...failure.undecidedWithout.map((one) => runs.faultOf(one))])];
	}

	contradictions(): readonly string[] {
		const texts = [...this.#story.sentences.map(({ text }) => text), ...this.#story.reasons.map(reasonText)];
		const { outage } = this.#failure;
		const precedesCause = outage !== undefined && this.blamed.length > 0 && outage.fromUs < this.#firstCauseUs;
		return [
			...this.blamed.filter(({ atUs }) => atUs > this.#story.atUs).map((fault) => `late: ${faultName(fault)}`),
			...this.#excused().map((fault) => `excused: ${faultName(fault)}`),
			...this.#wronglyUnneeded().map((fault) => `needed: ${faultName(fault)}`),
			...this.#padding().map((fault) => `padded: ${faultName(fault)}`),
			...this.#foreign().map((fault) => `foreign: ${faultName(fault)}`),
			...(new Set(texts).size < texts.length ? ["repeat: a sentence is said twice"] : []),
			...(precedesCause ? ["early: the outage precedes its cause"] : []),
		];
	}

	get #firstCauseUs(): number {
		return Math.min(...this.blamed.map(({ atUs }) => atUs));
	}

	#receiversOf({ to, peers }: StoryArrow): readonly string[] {
		return [to, ...peers].map((node) => this.#runs.nameOf(node));
	}

	#stops({ kind, nodes, atUs, endUs }: Fault, arrow: StoryArrow): boolean {
		const arrowUs = arrow.endUs ?? arrow.sentUs;
		if (arrowUs < atUs || arrowUs > endUs) return false;
		const [sender, receivers] = [this.#runs.nameOf(arrow.from), this.#receiversOf(arrow)];
		const isReceiver = receivers.some((name) => nodes.includes(name));
		switch (kind) {
			case "crash":
				return arrow.loss === "nodeDown" && isReceiver;
			case "pause":
				return arrow.fate !== "lost" && receivers[0] === nodes[0] && endUs > this.#story.atUs;
			case "cut": {
				const ends = nodes.filter((name) => !this.#runs.isSwitch(name));
				const isOnPath = ends.length > 0 && ends.every((name) => name === sender || receivers.includes(name));
				const isBetween = ends.length === 1 || (nodes.includes(sender) && isReceiver);
				return (arrow.loss === "cut" || arrow.loss === "noRoute") && isOnPath && isBetween;
			}
			case "partition":
				return arrow.loss === "partition" && (nodes.includes(sender) || isReceiver);
		}
	}

	#isDrawn(fault: Fault): boolean {
		return this.#story.arrows.some((arrow) => this.#stops(fault, arrow));
	}

	#isNamedIn(text: string, { atUs, nodes }: Fault): boolean {
		return atUs <= this.#story.atUs && nodes.every((node) => mentions(text, node));
	}

	#isShown(fault: Fault): boolean {
		return this.#isDrawn(fault) || this.#isNamedIn(wordsOf(this.#story), fault);
	}

	/** They stop an arrow and are in no cause, although the reason rests on them, or the story shows no other fault. */
	#excused(): readonly Fault[] {
		const bubble = bubbleOf(this.#story);
		const isPast = /\b(was|were|could not)\b/.test(bubble);
		const isReason = (fault: Fault): boolean =>
			this.#isNamedIn(bubble, fault) && (fault.endUs > this.#story.atUs || isPast);
		const showsCause = this.blamed.some((fault) => this.#isShown(fault));
		return this.#runs.faults.filter(
			(fault) => !this.blamed.includes(fault) && this.#isDrawn(fault) && (isReason(fault) || !showsCause),
		);
	}

	/** They are called not needed, but a run without one of them does not have the failure. */
	#wronglyUnneeded(): readonly Fault[] {
		const { check, outage, notNeeded } = this.#failure;
		const { atUs } = this.#story;
		// An interruption harms no work, so the outages of another run say nothing about it.
		if (outage?.isHarmless) return [];
		const isCured = (fault: Fault): boolean => {
			const { run } = this.#runs.with(this.#runs.faults.filter((other) => other !== fault));
			if (check !== null) return run.verdicts.find(({ id }) => id === check)?.result === "passed";
			const outages = run.outagesAt(run.untilUs);
			return !outages.some(({ fromUs, endUs }) => fromUs <= atUs + nearUs && (endUs ?? Infinity) >= atUs - nearUs);
		};
		return notNeeded.map((one) => this.#runs.faultOf(one)).filter((fault) => fault.atUs <= atUs && isCured(fault));
	}

	/** The story does not show them, and the rest of their cause gives the same story. */
	#padding(): readonly Fault[] {
		const story = this.#story;
		const isSame = ({ story: other }: ExplainedFailure): boolean =>
			other != null &&
			Math.abs(other.atUs - story.atUs) < usPerSecond &&
			other.title === story.title &&
			withoutNumbers(bubbleOf(other)) === withoutNumbers(bubbleOf(story));
		return this.causes.flatMap((cause) => {
			const shown = cause.filter((fault) => this.#isShown(fault));
			const unseen = cause.filter((fault) => !shown.includes(fault) && fault.atUs <= story.atUs);
			if (shown.length === 0 || unseen.length === 0 || story.arrows.length === 0) return [];
			return this.#runs.with(shown).failures().some(isSame) ? unseen : [];
		});
	}

	/** The story's request cannot depend on them: they are in another shard, or they stop a worker during a visit. */
	#foreign(): readonly Fault[] {
		const { arrows, title } = this.#story;
		const isForeign = (fault: Fault): boolean => {
			const [node = ""] = fault.nodes;
			if (fault.kind === "cut" || this.#isNamedIn(wordsOf(this.#story), fault)) return false;
			if (this.#runs.lab !== "shards") return node.startsWith("worker") && title.includes("this visit");
			const shard = /^[a-e]-/.exec(node)?.[0];
			return shard !== undefined && !arrows.some(({ to }) => this.#runs.nameOf(to).startsWith(shard));
		};
		const mixed = this.causes.filter((cause) => cause.some(isForeign));
		const matters = mixed.length === this.causes.length || mixed.flat().some((fault) => this.#isDrawn(fault));
		return arrows.length > 0 && matters ? (mixed[0] ?? []).filter(isForeign) : [];
	}
}

/** The run of a schedule, and those with some of its faults. */
class Runs {
	readonly lab: string;
	readonly faults: readonly Fault[];
	readonly whole: Played;
	readonly #schedule: Schedule;
	readonly #played = new Map<string, Played>();

	constructor(schedule: Schedule) {
		this.#schedule = schedule;
		this.lab = schedule.lab;
		this.faults = schedule.faults;
		this.whole = this.with(schedule.faults);
	}

	with(kept: readonly Fault[]): Played {
		const faults = this.faults.filter((fault) => kept.includes(fault));
		const key = faults.map(faultName).join();
		const played = this.#played.get(key) ?? play({ ...this.#schedule, faults });
		this.#played.set(key, played);
		return played;
	}

	nameOf(node: number): string {
		return this.whole.plan.nodes[node]!.name;
	}

	isSwitch(name: string): boolean {
		return !this.whole.plan.nodes.some((node) => node.name === name);
	}

	faultOf({ command }: ExplainedFault): Fault {
		const line = command?.line ?? "";
		const isIt = ({ kind, nodes, atUs }: Fault): boolean =>
			atUs === command?.atUs && line.startsWith(kind) && nodes.every((node) => mentions(line, node));
		const fault = this.faults.find(isIt);
		if (fault === undefined) throw new Error(`The schedule has no fault “${line}”.`);
		return fault;
	}
}

/** Outages that begin well before the next fault, also without the later ones, but that no answer is about or admits. */
function untoldOutages(runs: Runs): readonly string[] {
	const { run, failures } = runs.whole;
	return run.outagesUs.flatMap((fromUs) => {
		const nextUs = runs.faults.find(({ atUs }) => atUs > fromUs)?.atUs ?? 0;
		const isEarly = (cause: readonly ExplainedFault[]): boolean =>
			cause.every((fault) => runs.faultOf(fault).atUs < nextUs);
		const isTold = failures().some(({ failsWithoutFaults, causes }) => failsWithoutFaults || causes.some(isEarly));
		const isAdmitted = failures().some(({ outage }) => outage?.unexplainedFromUs === fromUs);
		if (nextUs < fromUs + usPerSecond || isTold || isAdmitted) return [];
		const earlier = runs.with(runs.faults.filter(({ atUs }) => atUs < nextUs)).run;
		return earlier.outagesUs.some((us) => Math.abs(us - fromUs) < 2_000) ? `untold: the outage from ${fromUs} µs` : [];
	});
}

/** They give the same reason and have no cause in common, and one needs more faults besides those of the other. */
function areTwins(first: ExplainedFailure, second: ExplainedFailure): boolean {
	if (!first.story || !second.story || bubbleOf(first.story) !== bubbleOf(second.story)) return false;
	const pairs = first.causes.flatMap((a) => second.causes.map((b) => [linesOf(a), linesOf(b)] as const));
	const isNested = pairs.some(([a, b]) => new Set([...a, ...b]).size === Math.max(a.length, b.length));
	return isNested && !pairs.some(([a, b]) => a.join() === b.join());
}

export interface Comparison {
	readonly failures: readonly ExplainedFailure[];
	/** Each begins with its kind. */
	readonly contradictions: readonly string[];
	/** The failures that have no story. */
	readonly withheldCount: number;
}

export function compareStoriesWithBlame(schedule: Schedule): Comparison {
	const runs = new Runs(schedule);
	const failures = runs.whole.failures();
	const ofAnswers = failures.flatMap((failure, position) => {
		const { story, check } = failure;
		const own = story ? new Answer(failure, story, runs).contradictions() : [];
		const hasTwin = failures.slice(0, position).some((earlier) => areTwins(earlier, failure));
		return [...own, ...(hasTwin ? ["twice: one reason, two causes"] : [])].map(
			(text) => `${text} (${check ?? "outage"} at ${failure.atUs} µs)`,
		);
	});
	const isSilent = failures.length === 0 && runs.whole.run.outagesUs.length > 0;
	return {
		failures,
		withheldCount: failures.filter(({ story }) => !story).length,
		contradictions: [...(isSilent ? ["silent: no answer"] : []), ...untoldOutages(runs), ...ofAnswers],
	};
}
