/** Reads the timeline of states for an export or a report, in one pass over the log. An excerpt needs a second. */
import { bandsMax } from "../../contract/timeline-views.ts";
import { BandFold } from "../../drawing/bands.ts";
import type { StateTimelineData } from "../../drawing/state-timeline/timeline-data.ts";
import type { FramedCloseUp } from "../../engine/story/close-up/read-close-up.ts";
import { registry } from "../../os/registry.ts";
import { decodeRecord } from "../../shared/events/event-record.ts";
import { eventKindById, eventSchema } from "../../shared/events/event-schema.ts";
import { isSpare } from "../../shared/plan/spares.ts";
import { RunAccount } from "../run/run-account.ts";
import { atUsOf, kindOf, type LogSource } from "../session-store/log-location.ts";
import { nodeHistories } from "./node-histories.ts";
import { ProgramStates } from "./program-states.ts";
import { timesOfRange } from "./sample-times.ts";
import { type SampledStates, StateSampler } from "./state-sampler.ts";
import { readOutcomes, readPoints } from "./timeline-account.ts";
import { findExcerpt, readFrame, type TimelineChoice } from "./timeline-frame.ts";
import { type Sliced, scanEvents, type TimelineLog } from "./timeline-source.ts";

/** They have read the whole branch. */
interface RunFolds {
	readonly account: RunAccount;
	readonly bands: Pick<BandFold, "within" | "switchedOnUs">;
}

interface TimelineParts extends RunFolds, SampledStates {
	readonly programs: ProgramStates;
}

const isControlById = eventKindById.map((kind) => kind !== undefined && eventSchema[kind].class === "control");

export function assembleTimeline(
	log: TimelineLog,
	frame: FramedCloseUp,
	parts: TimelineParts,
): Omit<StateTimelineData, "points"> {
	const { fromUs, toUs, closeUp } = frame;
	const { bands, omitted } = parts.bands.within(fromUs, toUs, bandsMax);
	const { plan } = log.source;
	const histories = nodeHistories(plan, { ...parts, words: parts.programs.wordsDuring(frame) }, frame);
	return {
		fromUs,
		toUs,
		headUs: log.source.head(log.branch).untilUs,
		...histories,
		nodes: histories.nodes.map((history, node) =>
			isSpare(node, plan) ? { ...history, switchedOnUs: parts.bands.switchedOnUs(node) } : history,
		),
		bands,
		bandsOmitted: omitted,
		...(parts.programs.isOverLimit && { omitsProgramStates: true }),
		...readOutcomes(log, parts.account, frame),
		closeUp,
	};
}

/** Also feeds the sampler, which gets a sample at each turning point. */
function* foldRun(log: TimelineLog, sampler: StateSampler): Sliced<RunFolds> {
	const account = new RunAccount(log.source.plan, registry);
	const bands = new BandFold(log.source.plan);
	yield* scanEvents(log, { fromIndex: 0 }, (event) => {
		const { words, start, index } = event;
		const { toldCount } = account;
		sampler.apply(event);
		account.onEvent(words, start, index);
		if (account.toldCount > toldCount) sampler.schedule.suggest(atUsOf(event));
		if (!isControlById[kindOf(event)]) return;
		const decoded = decodeRecord(words, start);
		if (typeof decoded !== "string") bands.take(decoded, index);
	});
	return { account, bands };
}

export function* readStateTimeline(
	source: LogSource,
	{ branch = 0, ...choice }: TimelineChoice & { readonly branch?: number | undefined },
): Sliced<StateTimelineData> {
	const log = { source, branch };
	const frame = readFrame(log, choice);
	const sampler = new StateSampler(log, timesOfRange(log, frame));
	const folds = yield* foldRun(log, sampler);
	const programs = new ProgramStates(source.plan);
	const assemble = (shown: FramedCloseUp, sampled: SampledStates): StateTimelineData => ({
		...assembleTimeline(log, shown, { ...folds, ...sampled, programs }),
		points: readPoints(log, folds.account, shown),
	});
	try {
		yield* programs.catchUp(log);
		const data = assemble(frame, sampler.resultAt(source.head(branch).untilUs));
		const excerpt = findExcerpt(log, choice, data);
		if (excerpt === null) return data;
		return assemble(excerpt, yield* new StateSampler(log, timesOfRange(log, excerpt)).read(log));
	} finally {
		programs.close();
	}
}
