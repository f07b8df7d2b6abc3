/** Tells how the requests of a service's clients fare: the first answer, when errors begin and stop, a total. Pure. */
import type { FinishedSpan, Narration, Source, Telling } from "../../shared/overview/narration.ts";
import type { LossKind } from "../../shared/overview/outage-list.ts";
import { counted, spanText, turningPointTime } from "../../shared/overview/turning-point-text.ts";
import { formatThousands, usPerSecond } from "../../shared/units.ts";

export interface RequestWording {
	/** The spans of one request each. */
	readonly spans: readonly string[];
	/** Singular and plural: "visit", "visits". */
	readonly noun: readonly [one: string, many: string];
	/** Default: "visits began to fail, first at NODE". */
	readonly firstErrorText?: string;
	/** Why a request failed, as a clause. */
	reasonOf?(span: FinishedSpan): string;
}

/** Errors have stopped once a request succeeds this long after the last one. */
const quietUsMin = usPerSecond;

/** A period with errors. */
interface Episode {
	readonly errorCount: number;
	readonly lastErrorUs: number;
	/** Longer than a failing request takes, because others can be about to fail. */
	readonly quietUs: number;
	readonly failingNodes: Set<number>;
}

class RequestNarration {
	readonly #run: Narration;
	readonly #wording: RequestWording;
	readonly #loss: LossKind;
	#successCount = 0;
	#errorCount = 0;

	#episode: Episode | null = null;

	constructor(run: Narration, wording: RequestWording) {
		this.#run = run;
		this.#wording = wording;
		const [one, many] = wording.noun;
		this.#loss = { id: wording.spans.join(), text: [`${one} failed`, `${many} failed`] };
	}

	onSuccess({ startedUs }: FinishedSpan, { atUs, node }: Source): void {
		const [one, many] = this.#wording.noun;
		if (++this.#successCount === 1)
			this.#run.tell({
				topic: `first ${many}`,
				tone: "progress",
				importance: "minor",
				text: this.#errorCount === 0 ? `the first ${one} succeeded` : `${many} began to succeed`,
				detail: `; ${this.#errorCount === 0 ? "it" : "the first"} took ${spanText(atUs - startedUs)}`,
			});
		const episode = this.#episode;
		if (episode === null) return;
		// The success of one client says nothing about another that is cut off.
		episode.failingNodes.delete(node);
		if (episode.failingNodes.size > 0 || atUs - episode.lastErrorUs < episode.quietUs) return;
		this.#episode = null;
		this.#run.endOutage(this.#loss);
		const lastTime = turningPointTime(episode.lastErrorUs);
		this.#run.tell({
			topic: `ends of failing ${many}`,
			tone: "recovery",
			text: `${many} had stopped failing`,
			detail:
				episode.errorCount === 1
					? ", after 1 error"
					: `, after ${counted(episode.errorCount, "error")}, the last at ${lastTime}`,
			label: "errors stopped",
		});
	}

	onError(span: FinishedSpan, { atUs, node, name }: Source): void {
		const { noun, firstErrorText = `${noun[1]} began to fail, first at ${name}`, reasonOf } = this.#wording;
		const isFirst = ++this.#errorCount === 1;
		this.#run.countLoss(this.#loss);
		if (this.#episode === null)
			this.#run.tell({
				topic: `periods of failing ${noun[1]}`,
				tone: "problem",
				importance: isFirst ? "major" : "normal",
				text: isFirst ? firstErrorText : `${noun[1]} began to fail again`,
				detail: reasonOf === undefined ? "" : `: ${reasonOf(span)}`,
				label: isFirst ? `first failed ${noun[0]}` : "errors again",
			});
		this.#episode = {
			errorCount: (this.#episode?.errorCount ?? 0) + 1,
			lastErrorUs: atUs,
			quietUs: Math.max(quietUsMin, this.#episode?.quietUs ?? 0, atUs - span.startedUs),
			failingNodes: (this.#episode?.failingNodes ?? new Set<number>()).add(node),
		};
	}

	/** A request that succeeded can still have done harm, so the total claims only what the clients saw. */
	total(): readonly Telling[] {
		const count = this.#successCount + this.#errorCount;
		if (count === 0) return [];
		const requests = counted(count, ...this.#wording.noun);
		const errors = formatThousands(this.#errorCount);
		const seen = this.#errorCount === 0 ? `no error in ${requests}` : `an error in ${errors} of ${requests}`;
		return [
			{
				topic: `totals of ${this.#wording.noun[1]}`,
				tone: "progress",
				importance: "minor",
				text: `by the end of the run, clients had seen ${seen}`,
				label: `${counted(this.#errorCount, "error")} in ${requests}`,
			},
		];
	}
}

export function narrateRequests(run: Narration, wording: RequestWording): void {
	const narration = new RequestNarration(run, wording);
	run.tellAtEnd(() => narration.total());
	for (const name of wording.spans)
		run.onSpan(name, (span, source) =>
			span.isOk ? narration.onSuccess(span, source) : narration.onError(span, source),
		);
}
