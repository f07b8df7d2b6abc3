/** Tells a failure's story in another run, which is kept in memory, and returns only the code of its reason. Pure. */

import type { Kernel } from "../../core/kernel.ts";
import type { EventObserver } from "../../core/log-sink.ts";
import { readUs, recordAtWord, recordLengthWord } from "../../shared/events/event-record.ts";
import { countUntil } from "../../shared/health/count-until.ts";
import type { ClusterState } from "../../shared/story/storyteller.ts";
import type { ServiceTables } from "../context.ts";
import type { HeadlessRun, RunSequence } from "../run/headless-run.ts";
import type { EventSource, RecordedEvent } from "../story/recorded-log.ts";
import type { StoryQuestion } from "../story/request-choice.ts";
import { RunReading } from "../story/run-reading.ts";
import { tellStory } from "../story/tell-story.ts";

type Run = Pick<HeadlessRun, "plan" | "seed" | "commands" | "limits"> & { readonly untilUs: number };

const initialWordCount = 1 << 16;

class MemoryLog implements EventObserver {
	#words = new Int32Array(initialWordCount);
	#wordCount = 0;
	/** By log index. */
	readonly #starts: number[] = [];

	onEvent(words: Int32Array, start: number): void {
		const length = words[start + recordLengthWord] as number;
		if (this.#wordCount + length > this.#words.length) {
			const grown = new Int32Array(2 * (this.#wordCount + length));
			grown.set(this.#words);
			this.#words = grown;
		}
		this.#words.set(words.subarray(start, start + length), this.#wordCount);
		this.#starts.push(this.#wordCount);
		this.#wordCount += length;
	}

	*events({ fromUs = 0, fromIndex = 0, toUs }: Parameters<EventSource>[0]): Generator<RecordedEvent> {
		const words = this.#words;
		const countBy = (atUs: number): number =>
			countUntil(this.#starts, atUs, (start) => readUs(words, start + recordAtWord));
		const endIndex = countBy(toUs);
		for (let index = Math.max(fromIndex, countBy(fromUs - 1)); index < endIndex; index++)
			yield { index, words, start: this.#starts[index] as number };
	}
}

/** An outage begins at another time in another run. Undefined if that run has none. */
function questionIn({ health }: RunReading, question: StoryQuestion, untilUs: number): StoryQuestion | undefined {
	const { subject, sinceUs } = question;
	if (subject.kind !== "outage") return question;
	const periods: readonly { readonly fromUs: number; readonly endUs: number | null }[] =
		subject.work === undefined ? health.reasonsUntil(untilUs) : health.outagesUntil(untilUs);
	const period = periods.find(({ endUs }) => endUs === null || endUs > (sinceUs ?? subject.fromUs)) ?? periods.at(-1);
	return period && { ...question, subject: { ...subject, fromUs: period.fromUs } };
}

/** From a run of its own, because services may return objects that change when the run continues. */
function* stateAt(run: Run, atUs: number): RunSequence<ClusterState | null> {
	let state: ClusterState | null = null;
	const drive = (kernel: Kernel): Pick<Kernel, "advance"> => ({
		advance(limit) {
			const reason = kernel.advance({ ...limit, untilUs: Math.min(atUs + 1, run.untilUs) });
			if (reason !== "until") return reason;
			const entries = run.plan.nodes.map(({ name }, node) => [name, kernel.inspect(node)] as const);
			state = new Map(entries.filter(([, services]) => services !== null)) as ClusterState;
			return reason;
		},
	});
	yield { ...run, observers: [], drive };
	return state;
}

/** @returns null if the run has no such story, or too many events */
export function* reasonCodeIn(services: ServiceTables, run: Run, asked: StoryQuestion): RunSequence<string | null> {
	const { plan, untilUs } = run;
	const log = new MemoryLog();
	const reading = new RunReading(services, plan, [asked.subject]);
	const drive = (kernel: Kernel): Pick<Kernel, "advance"> => ({
		advance: (limit) => kernel.advance({ ...limit, untilUs }),
	});
	if ((yield { ...run, observers: [log, reading], drive }) === null) return null;
	const question = questionIn(reading, asked, untilUs);
	if (question === undefined) return null;

	const telling = tellStory(question, { reading, source: (range) => log.events(range), untilUs });
	let step = telling.next();
	while (step.done !== true) step = telling.next(yield* stateAt(run, step.value));
	return step.value?.reasons[0]?.code ?? null;
}
