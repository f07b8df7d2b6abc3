/** Reads the report's data from a session: snapshots, an overview and a detail timeline, check results and notes. */

import type { RecordedCheckResult, SessionBranch, SessionNote } from "../../../application/session/session.ts";
import { CheckSet } from "../../../core/checks/check-set.ts";
import { registry, serviceProfiles } from "../../../os/registry.ts";
import { checkDescription } from "../../../shared/check/check.ts";
import { readStoredResult } from "../../../shared/check/result.ts";
import { nullOnError } from "../../../shared/errors.ts";
import { readUs, recordAtWord, recordKindWord } from "../../../shared/events/event-record.ts";
import { checkLabel, failureOnsetText, readFailedResult } from "../../../shared/overview/failure-text.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { eventText } from "../../../shared/projection/event-text.ts";
import { NameResolver } from "../../../shared/projection/named-fields.ts";
import { type ClusterSnapshot, snapshotsAt } from "../cluster-snapshots.ts";
import { type DrawingOptions, filteredNodes, rangeEndUs } from "../drawings.ts";
import { MessageTable } from "../message-table.ts";
import { type RunOverview, readRunOverview } from "../run-overview.ts";
import { decodeEvent, type ExportFilter, type ExportSource, filteredEvents, toEventQuery } from "../source.ts";
import { readTimelineData, type TimelineData } from "../timeline-data.ts";
import { type ClassifiedNotes, classifyNotes, readGuideQuestions } from "./report-answers.ts";
import { RunHistory } from "./report-history.ts";
import { rowsMax } from "./report-html.ts";
import { type KeyTime, selectKeyTimes, type Violation } from "./report-key-times.ts";
import { rerunCommand } from "./rerun-command.ts";

const timelineEventsMax = 1_500;
const lanesMax = 40;
const focusEventCount = 140;

export interface ReportData {
	readonly source: ExportSource;
	readonly filter: ExportFilter;
	readonly branch: SessionBranch;
	/** End of the reported range. */
	readonly atUs: number;
	readonly finalSnapshot: ClusterSnapshot;
	/** Snapshots to draw, in time order. The last one is the end of the range. */
	readonly keySnapshots: readonly KeySnapshot[];
	/** Number of fault times in the range that have no drawing. */
	readonly undrawnFaultCount: number;
	/** Nodes that have a lane in the timelines. */
	readonly lanes: readonly number[];
	readonly overview: TimelineData;
	/** Detail around the first failed check or fault. Null if the overview already shows single events. */
	readonly focus: TimelineData | null;
	readonly verdicts: readonly RecordedCheckResult[];
	readonly runOverview: RunOverview;
	readonly history: RunHistory;
	/** All notes, in the order of their numbers in the drawings. */
	readonly notes: readonly PinnedNote[];
	readonly classifiedNotes: ClassifiedNotes<PinnedNote>;
	/** Questions of the lab's guide. */
	readonly questions: readonly string[];
	readonly messages: MessageTable;
	/** Shell command that reproduces the run; null if that needs the session file. */
	readonly rerunCommandLine: string | null;
}

export interface KeySnapshot extends KeyTime {
	readonly snapshot: ClusterSnapshot;
}

export interface PinnedNote extends SessionNote {
	/** Null if the note is not attached to an event, or the event is not stored. */
	readonly event: { readonly atUs: number; readonly node: number; readonly text: string } | null;
}

export interface Evidence {
	readonly index?: unknown;
	readonly atUs?: unknown;
	readonly text?: unknown;
}

export function evidenceOf(checkResult: RecordedCheckResult): readonly Evidence[] {
	const { evidence } = checkResult;
	return Array.isArray(evidence) ? evidence.filter((item) => typeof item === "object" && item !== null) : [];
}

function* readPinnedNotes(source: ExportSource, branch: number): Generator<"", readonly PinnedNote[]> {
	const pinned: PinnedNote[] = [];
	for (const note of source.notes()) {
		if (note.branch !== branch || pinned.length >= rowsMax) continue;
		yield "";
		let event: PinnedNote["event"] = null;
		if (note.eventIndex >= 0) {
			for (const stored of source.events({ branch, fromIndex: note.eventIndex, toIndex: note.eventIndex })) {
				const decoded = decodeEvent(stored);
				event = { atUs: decoded.atUs, node: decoded.node, text: eventText(decoded, source.plan) };
			}
		}
		pinned.push({ ...note, event });
	}
	return pinned;
}

/** Returns the recorded results. For an unfinished run, evaluates the checks over the log so far. */
export function* readCheckResults(
	source: ExportSource,
	branch: Pick<SessionBranch, "branch" | "head">,
): Generator<"", readonly RecordedCheckResult[]> {
	const { head } = branch;
	if (head.finished || head.verdicts.length > 0) return head.verdicts;
	// The plan's checks are invalid only in a forged file.
	const checks = nullOnError(() => new CheckSet(source.plan, registry));
	if (checks === null) return [];
	let scannedCount = 0;
	for (const { words, start, index } of source.events({ branch: branch.branch })) {
		if (++scannedCount % 1_024 === 0) yield "";
		if (checks.kindIds.has(words[start + recordKindWord] as number)) checks.onEvent(words, start, index);
	}
	return checks.verdicts(head.untilUs) as unknown as readonly RecordedCheckResult[];
}

/** The earliest evidence of each failed check, in time order. */
export function findViolations(verdicts: readonly RecordedCheckResult[], plan: Plan): readonly Violation[] {
	const violations = verdicts.flatMap((checkResult): readonly Violation[] => {
		if (readStoredResult(checkResult, true) !== "failed") return [];
		const failed = readFailedResult(checkResult);
		const shows = checkDescription(checkResult.id, plan.checks) || checkResult.id;
		const summary = `${failureOnsetText(failed, plan, serviceProfiles)} (${checkLabel({ ...failed, shows })})`;
		const evidence = evidenceOf(checkResult).flatMap(({ atUs, text }) =>
			typeof atUs === "number" && Number.isSafeInteger(atUs) && atUs >= 0
				? [{ summary, atUs, text: String(text ?? "") }]
				: [],
		);
		return evidence.sort((a, b) => a.atUs - b.atUs).slice(0, 1);
	});
	return violations.sort((a, b) => a.atUs - b.atUs);
}

/** Time of the first evidence of a failed check, or else of the first fault. */
function focusTimeUs([violation]: readonly Violation[], { faults }: TimelineData): number | undefined {
	if (violation !== undefined) return violation.atUs;
	return faults.find(({ mark }) => mark === "fault")?.atUs;
}

interface FocusInput {
	readonly filter: ExportFilter;
	readonly overview: TimelineData;
	readonly lanes: readonly number[];
	readonly verdicts: readonly RecordedCheckResult[];
}

function* readFocusTimeline(
	source: ExportSource,
	{ filter, overview, lanes, verdicts }: FocusInput,
): Generator<"", TimelineData | null> {
	if (overview.density === null) return null;
	const aroundUs = focusTimeUs(findViolations(verdicts, source.plan), overview) ?? overview.fromUs;
	// Cover `focusEventCount` events after the focus time, and a third of that duration before it.
	let fromUs = Math.max(overview.fromUs, aroundUs - 1_000);
	let toUs = Math.min(overview.toUs, aroundUs + 1_000);
	let eventCount = 0;
	for (const { atUs } of eventsFrom(source, { ...filter, fromUs: aroundUs, nodes: new Set(lanes) })) {
		toUs = Math.max(toUs, atUs);
		if (++eventCount >= focusEventCount) break;
	}
	fromUs = Math.max(overview.fromUs, aroundUs - Math.ceil((toUs - aroundUs) / 3) - 1);
	return yield* readTimelineData(source, {
		filter: { ...filter, fromUs, toUs },
		nodes: lanes,
		eventsMax: timelineEventsMax,
		buckets: 300,
	});
}

function* eventsFrom(source: ExportSource, filter: ExportFilter): Generator<{ readonly atUs: number }> {
	for (const event of filteredEvents(source, filter)) if (event !== null) yield event;
}

/** Starts at time 0 regardless of the filter, because earlier faults explain the reported range. */
function* readHistory(source: ExportSource, filter: ExportFilter): Generator<"", RunHistory> {
	const history = new RunHistory(source.plan);
	const { fromUs: _, ...queryFromStart } = toEventQuery(filter);
	let scannedCount = 0;
	for (const stored of source.events(queryFromStart)) {
		if (++scannedCount % 1_024 === 0) yield "";
		if (readUs(stored.words, stored.start + recordAtWord) <= (filter.toUs ?? Number.POSITIVE_INFINITY))
			history.apply(stored);
	}
	return history;
}

/** Above `lanesMax` nodes, selects the crashed and the busiest ones, in node order. */
function selectLaneNodes(nodes: readonly number[], { view }: ClusterSnapshot): readonly number[] {
	if (nodes.length <= lanesMax) return nodes;
	const weight = (node: number): number => {
		const { crashes = 0, messagesIn = 0, messagesOut = 0 } = view.nodes[node] ?? {};
		return crashes > 0 ? Number.POSITIVE_INFINITY : messagesIn + messagesOut;
	};
	const heaviest = nodes
		.toSorted((a, b) => Number(weight(b) > weight(a)) - Number(weight(b) < weight(a)) || a - b)
		.slice(0, lanesMax);
	return heaviest.sort((a, b) => a - b);
}

/** Yields periodically to allow cancellation. */
export function* readReportData(
	source: ExportSource,
	filter: ExportFilter,
	options: DrawingOptions,
): Generator<"", ReportData> {
	const branch = source.branches.find((candidate) => candidate.branch === (filter.branch ?? 0)) as SessionBranch;
	const atUs = rangeEndUs(source, filter);
	const verdicts = yield* readCheckResults(source, branch);
	const messages = new MessageTable(new NameResolver(source.plan));
	for (const event of filteredEvents(source, filter)) {
		if (event === null) yield "";
		else messages.add(event);
	}
	const notes = yield* readPinnedNotes(source, branch.branch);
	const questions = readGuideQuestions(source);
	const history = yield* readHistory(source, filter);
	const { keyTimes, undrawnCount } = selectKeyTimes({
		history,
		violations: findViolations(verdicts, source.plan),
		nodeCount: source.plan.nodes.length,
		filter,
		endUs: atUs,
		options,
	});
	const snapshots = yield* snapshotsAt(source, {
		branch: branch.branch,
		timesUs: keyTimes.map((keyTime) => keyTime.atUs),
	});
	const lanes = selectLaneNodes(filteredNodes(source, filter), snapshots.at(-1) as ClusterSnapshot);
	const overview = yield* readTimelineData(source, {
		filter,
		nodes: lanes,
		eventsMax: timelineEventsMax,
		buckets: 300,
	});
	return {
		source,
		filter,
		branch,
		atUs,
		verdicts,
		lanes,
		overview,
		messages,
		finalSnapshot: snapshots.at(-1) as ClusterSnapshot,
		keySnapshots: keyTimes.map((keyTime, i) => ({ ...keyTime, snapshot: snapshots[i] as ClusterSnapshot })),
		undrawnFaultCount: undrawnCount,
		focus: yield* readFocusTimeline(source, { filter, overview, lanes, verdicts }),
		runOverview: yield* readRunOverview(source, filter, verdicts),
		history,
		notes,
		classifiedNotes: classifyNotes(notes, questions.length, options.by),
		questions,
		rerunCommandLine: rerunCommand(source, branch.branch),
	};
}
