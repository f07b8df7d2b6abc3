/** Tells how a problem develops: its beginning, its peak and its end, or that it outlasted the run. Pure. */
import type { Narration, Source, Telling } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { listText } from "../../shared/narration/turning-point-text.ts";
import { formatAccountTime } from "../../shared/time-text.ts";

export interface ClosingProblem extends Pick<Telling, "detail" | "nodes"> {
	/** Follows "by the end of the run, ". */
	readonly text: string;
	readonly label: string;
}

/** @param describe returns null if there is no problem. It must change nothing. */
export function tellProblemAtEnd(run: Narration, describe: () => ClosingProblem | null): void {
	run.tellAtEnd(() => {
		const problem = describe();
		if (problem === null) return [];
		const text = `by the end of the run, ${problem.text}`;
		return [{ ...problem, topic: "problems that remained", tone: "problem", text }];
	});
}

export interface PeriodWording {
	readonly topic: string;
	readonly label: string;
	readonly beginText: string;
	/** Follows "by the end of the run, ". */
	readonly lastingText: string;
	/** Between either text and the level. Default: a colon. */
	readonly levelPrefix?: string;
}

/** The size of a problem at one time. */
export interface Level {
	readonly count: number;
	/** "3 of 12" */
	readonly text: string;
}

/** A problem with a size. Its peak is known only afterwards, so the line of its end gives it. */
export class Period {
	readonly #run: Narration;
	readonly #wording: PeriodWording;
	#open: { latest: Level; peak: Level; peakUs: number } | null = null;

	constructor(run: Narration, wording: PeriodWording) {
		this.#run = run;
		this.#wording = wording;
		tellProblemAtEnd(run, () => {
			if (this.#open === null) return null;
			const detail = `${wording.levelPrefix ?? ": "}${this.#open.latest.text}${peakText(this.#open)}`;
			return { text: wording.lastingText, detail, label: wording.label };
		});
	}

	get isOpen(): boolean {
		return this.#open !== null;
	}

	/** Begins the period, or continues it. */
	update(level: Level, { atUs }: Source): void {
		const { topic, label, beginText, levelPrefix = ": " } = this.#wording;
		if (this.#open === null)
			this.#run.tell({ topic, tone: "problem", text: beginText, detail: `${levelPrefix}${level.text}`, label });
		if (this.#open === null || level.count > this.#open.peak.count)
			this.#open = { latest: level, peak: level, peakUs: atUs };
		else this.#open.latest = level;
	}

	/** Does nothing outside a period. Only the caller knows whether the end is a recovery. */
	end(ending: Pick<Telling, "tone" | "text" | "detail" | "label">): void {
		if (this.#open === null) return;
		this.#run.tell({ ...ending, topic: this.#wording.topic, detail: `${ending.detail ?? ""}${peakText(this.#open)}` });
		this.#open = null;
	}
}

function peakText({ peak, peakUs }: { readonly peak: Level; readonly peakUs: number }): string {
	return `; the peak was ${peak.text}, at ${formatAccountTime(peakUs)}`;
}

export interface PendingWording {
	/** For one subject or several: "had not finished". */
	readonly predicate: string;
	/** For "and 12 more jobs". */
	readonly subjectNoun: string;
	readonly label: string;
}

/** Work that has begun. Work that never ends has no event, so the end of the run tells of it. */
export class PendingWork {
	readonly #items = new RecentMap<string | number, { readonly subject: string; readonly sinceUs: number }>();

	constructor(run: Narration, { predicate, subjectNoun, label }: PendingWording) {
		tellProblemAtEnd(run, () => {
			const { freePlay, untilUs } = run.plan;
			// In free play some work is always in progress. It is a problem only if it has taken as long as the whole scenario.
			const items = [...this.#items.values()].filter(
				({ sinceUs }) => freePlay === undefined || untilUs - sinceUs >= freePlay.scenarioUs,
			);
			if (items[0] === undefined) return null;
			const subjects = items.map(({ subject }) => subject);
			const detail = `; the ${items.length > 1 ? "longest " : ""}wait began at ${formatAccountTime(items[0].sinceUs)}`;
			return { text: `${listText(subjects, subjectNoun)} ${predicate}`, detail, label };
		});
	}

	/** Work that is already pending keeps its time. */
	begin(key: string | number, subject: string, source: Source): void {
		if (!this.#items.has(key)) this.#items.set(key, { subject, sinceUs: source.atUs });
	}

	/** @returns when it began, if it was pending */
	end(key: string | number): number | undefined {
		const item = this.#items.get(key);
		this.#items.delete(key);
		return item?.sinceUs;
	}
}
