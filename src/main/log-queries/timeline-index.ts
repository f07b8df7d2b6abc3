/**
 * Answers `log.timeline` for one branch. The whole run is sampled once and continued as the log grows,
 * and a shorter range is sampled from the nearest checkpoint. Runs on the reader thread.
 */
import type { CallReply, CallRequest } from "../../contract/calls.ts";
import type { FramedCloseUp } from "../../engine/story/close-up/read-close-up.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { ProgramStates } from "../timeline/program-states.ts";
import { assembleTimeline } from "../timeline/read-state-timeline.ts";
import { timesOfGrowingRun, timesOfRange } from "../timeline/sample-times.ts";
import { type SampledStates, StateSampler } from "../timeline/state-sampler.ts";
import { readActions } from "../timeline/timeline-account.ts";
import { reachedRange, readFrame } from "../timeline/timeline-frame.ts";
import type { Sliced, TimelineLog } from "../timeline/timeline-source.ts";
import type { AccountIndex } from "./account-index.ts";
import type { DensityIndex } from "./density.ts";
import type { ScanContext } from "./sliced-scan.ts";
import type { StateIndex } from "./state-index.ts";

interface SharedIndexes {
	readonly account: AccountIndex;
	readonly density: DensityIndex;
	readonly stateIndex: StateIndex;
}

/** A range with this share of the run and about this many events uses the samples of the whole run. */
const wideRange = { ratioMin: 0.2, eventsMin: 50_000 } as const;

/** The log as it is now, also after it has grown or another query has reopened the file. */
function pinLog({ log }: ScanContext, flushedUs: number): TimelineLog {
	const { session, branch, eventCount } = log();
	const stored = session.head(branch);
	const head = { ...stored, untilUs: Math.max(stored.untilUs, flushedUs) };
	const source: TimelineLog["source"] = {
		plan: session.plan,
		header: session.header,
		head: () => head,
		commands: () => log().session.commands(branch),
		events(query = {}) {
			const toIndex = Math.min(query.toIndex ?? eventCount, eventCount - 1);
			return toIndex < (query.fromIndex ?? 0) ? [] : log().session.events({ ...query, toIndex });
		},
	};
	return { source, branch };
}

async function runSliced<Result>(work: Sliced<Result>, { yieldControl }: ScanContext): Promise<Result> {
	for (let step = work.next(); ; step = work.next()) {
		if (step.done === true) return step.value;
		await yieldControl();
	}
}

function isWide({ source, branch }: TimelineLog, { fromUs, toUs, closeUp }: FramedCloseUp): boolean {
	const { untilUs, eventCount } = source.head(branch);
	const ratio = (toUs - fromUs) / Math.max(1, untilUs);
	if (closeUp !== null) return false;
	return ratio >= 1 || (ratio >= wideRange.ratioMin && ratio * eventCount >= wideRange.eventsMin);
}

export class TimelineIndex {
	readonly #indexes: SharedIndexes;
	readonly #programs: ProgramStates;
	/** Created by the first query that needs it. */
	#wholeRun: StateSampler | undefined;

	constructor(plan: Plan, indexes: SharedIndexes) {
		this.#programs = new ProgramStates(plan);
		this.#indexes = indexes;
	}

	/**
	 * A cancelled query keeps what it has read of the whole run.
	 * @param flushedUs see `LogLocation`
	 */
	async query(
		context: ScanContext,
		{ fromUs, toUs, nodes }: Omit<CallRequest<"log.timeline">, "runId">,
		flushedUs = 0,
	): Promise<CallReply<"log.timeline">> {
		const { density } = this.#indexes;
		const log = pinLog(context, flushedUs);
		const account = await this.#indexes.account.catchUp(context);
		while (!density.advance(context.log(), context.sliceEvents)) await context.yieldControl();
		const choice = { fromUs: fromUs ?? undefined, toUs: toUs ?? undefined, nodes: nodes ?? undefined };
		const isWholeRun = fromUs === null && toUs === null;
		const frame = isWholeRun ? { ...reachedRange(log, choice), closeUp: null } : readFrame(log, choice);
		const sampled = await runSliced(this.#sample(context, log, frame), context);
		await runSliced(this.#programs.catchUp(log), context);
		const parts = { ...sampled, account, bands: density.bands, programs: this.#programs };
		return { ...assembleTimeline(log, frame, parts), points: [], actions: readActions(log, account, frame) };
	}

	/** Releases the programs' sandboxes. */
	close(): void {
		this.#programs.close();
	}

	*#sample(context: ScanContext, log: TimelineLog, frame: FramedCloseUp): Sliced<SampledStates> {
		if (isWide(log, frame)) {
			this.#wholeRun ??= new StateSampler(log, timesOfGrowingRun(log.source.plan));
			return yield* this.#wholeRun.read(log);
		}
		const { stateIndex } = this.#indexes;
		const beforeUs = Math.min(frame.fromUs, log.source.head(log.branch).untilUs) - 1;
		while (!stateIndex.advanceTowards(context.log(), beforeUs, context.sliceEvents)) yield "";
		const checkpoint = stateIndex.checkpointAt(context.log(), beforeUs);
		return yield* new StateSampler(log, timesOfRange(log, frame), checkpoint).read(log);
	}
}
