/** Runs a plan in memory, and tells the stories of its failures and requests. */
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { EventSource, RecordedEvent } from "../../../src/engine/story/recorded-log.ts";
import type { StoryQuestion } from "../../../src/engine/story/request-choice.ts";
import { RunReading } from "../../../src/engine/story/run-reading.ts";
import { tellStory } from "../../../src/engine/story/tell-story.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import { required } from "../../../src/shared/errors.ts";
import { readUs, recordAtWord, recordLengthWord } from "../../../src/shared/events/event-record.ts";
import { countUntil } from "../../../src/shared/health/count-until.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { reasonText, type Story } from "../../../src/shared/story/story.ts";
import type { ClusterState } from "../../../src/shared/story/storyteller.ts";
import { parseDurationUs } from "../../../src/shared/units.ts";

export interface ToldRunOptions {
	readonly seed?: number;
	/** As in a scenario: `3s crash web-1`. */
	readonly commands?: readonly string[];
	readonly untilUs?: number;
	/** Advances the first run to its end, so that another test can observe it too. */
	readonly drive?: (kernel: Kernel) => void;
}

const atUsOf = ({ words }: RecordedEvent): number => readUs(words, recordAtWord);

export class ToldRun {
	readonly plan: Plan;
	readonly untilUs: number;
	/** By log index. Each record starts at word 0. */
	readonly events: RecordedEvent[] = [];
	readonly failedChecks: readonly string[];
	readonly verdicts: ReturnType<CheckSet["verdicts"]>;
	readonly seed: number;
	readonly commands: readonly { readonly atUs: number; readonly line: string }[];
	#rerun: { readonly kernel: Kernel; atUs: number } | null = null;
	/** For outages, by the displayed time. */
	readonly #readings = new Map<number, RunReading>();

	constructor(plan: Plan, options: ToldRunOptions = {}) {
		this.plan = plan;
		this.seed = options.seed ?? 1;
		this.commands = (options.commands ?? []).map((command) => {
			const [time = "", ...words] = command.split(" ");
			return { atUs: parseDurationUs(time), line: words.join(" ") };
		});
		this.untilUs = options.untilUs ?? plan.untilUs;
		const kernel = this.#start();
		const checks = new CheckSet(plan, registry);
		kernel.log.observe(checks);
		kernel.log.observe({
			onEvent: (words, start, index) => {
				const length = words[start + recordLengthWord] as number;
				this.events.push({ index, words: words.slice(start, start + length), start: 0 });
			},
		});
		if (options.drive === undefined) kernel.advance({ untilUs: this.untilUs });
		else options.drive(kernel);
		kernel.close();
		this.verdicts = checks.verdicts(this.untilUs);
		this.failedChecks = this.verdicts.flatMap(({ id, result }) => (result === "failed" ? [id] : []));
	}

	/** The beginning of each outage. */
	get outagesUs(): readonly number[] {
		return this.outagesAt(this.untilUs).map(({ fromUs }) => fromUs);
	}

	/** The outages as a live run knows them at that time. */
	outagesAt(untilUs: number): ReturnType<RunReading["health"]["outagesUntil"]> {
		const reading = this.#readings.get(untilUs) ?? this.#read([], untilUs);
		this.#readings.set(untilUs, reading);
		return reading.health.outagesUntil(untilUs);
	}

	/** @param untilUs the displayed time */
	tell(question: StoryQuestion, untilUs = this.untilUs): Story | null {
		const known = question.subject.kind === "outage" ? this.#readings.get(untilUs) : undefined;
		const reading = known ?? this.#read([question], untilUs);
		const telling = tellStory(question, { reading, source: (range) => this.eventsIn(range), untilUs });
		let step = telling.next();
		while (step.done !== true) step = telling.next(this.stateAt(step.value));
		return step.value;
	}

	/** @param sinceUs see `StoryQuestion` */
	outageStory(position = 0, sinceUs?: number): Story {
		const subject = { kind: "outage", fromUs: required(this.outagesUs[position], "the outage") } as const;
		return required(this.tell({ subject, ...(sinceUs !== undefined && { sinceUs }) }), "the story of the outage");
	}

	checkStory(check: string): Story {
		return required(this.tell({ subject: { kind: "check", check } }), `the story of ${check}`);
	}

	/** After all events of that time. */
	stateAt(atUs: number): ClusterState {
		if (this.#rerun === null || this.#rerun.atUs > atUs) {
			this.close();
			this.#rerun = { kernel: this.#start(), atUs };
		}
		const { kernel } = this.#rerun;
		this.#rerun.atUs = atUs;
		kernel.advance({ untilUs: Math.min(atUs + 1, this.untilUs) });
		const entries = this.plan.nodes.map(({ name }, node) => [name, structuredClone(kernel.inspect(node))] as const);
		return new Map(entries.filter(([, services]) => services !== null)) as ClusterState;
	}

	/** Releases the sandboxes of programs. */
	close(): void {
		this.#rerun?.kernel.close();
		this.#rerun = null;
	}

	#start(): Kernel {
		const kernel = new Kernel({ plan: this.plan, seed: this.seed, executor: new InlineExecutor(registry) });
		for (const { atUs, line } of this.commands) kernel.command(line, atUs);
		return kernel;
	}

	#read(questions: readonly StoryQuestion[], toUs: number): RunReading {
		const subjects = questions.map(({ subject }) => subject);
		const reading = new RunReading(serviceTables, this.plan, subjects);
		for (const { words, index } of this.eventsIn({ toUs })) reading.onEvent(words, 0, index);
		return reading;
	}

	*eventsIn({ fromUs = 0, fromIndex = 0, toUs }: Parameters<EventSource>[0]): Generator<RecordedEvent> {
		const first = Math.max(fromIndex, countUntil(this.events, fromUs - 1, atUsOf));
		const end = countUntil(this.events, toUs, atUsOf);
		for (let index = first; index < end; index++) yield this.events[index] as RecordedEvent;
	}
}

/** A story as lines of text, for assertions and for their messages. */
export function storyLines({ title, arrows, reasons, sentences, notes }: Story, { nodes }: Plan): readonly string[] {
	const nameOf = (node: number): string => nodes[node]?.name ?? "?";
	return [
		title,
		...arrows.map(({ number, from, to, label, count, kind, fate, loss }) => {
			const remarks = [
				kind === "message" ? "" : kind,
				fate === "delivered" ? "" : (loss ?? fate),
				count > 1 && `×${count}`,
			];
			return [`${number ?? " "} ${nameOf(from)} → ${nameOf(to)} “${label}”`, ...remarks.filter(Boolean)].join(" ");
		}),
		...sentences.map(({ number, text }) => `[${number}] ${text}`),
		...reasons.map((reason) => `${reason.code} at ${nameOf(reason.node)}: ${reasonText(reason)}`),
		...notes.map(({ node, text }) => `${nameOf(node)}: ${text}`),
	];
}
