/** Reads the report's data from a session: snapshots, timelines, check results and notes. */

import { CheckSet } from "../../../core/checks/check-set.ts";
import { type DiagramPin, toDiagramPins } from "../../../drawing/note-pin.ts";
import type { StateTimelineData } from "../../../drawing/state-timeline/timeline-data.ts";
import { registry, serviceProfiles } from "../../../os/registry.ts";
import { checkDescription } from "../../../shared/check/check.ts";
import { readStoredResult } from "../../../shared/check/result.ts";
import { nullOnError } from "../../../shared/errors.ts";
import { readUs, recordAtWord, recordKindWord } from "../../../shared/events/event-record.ts";
import { checkLabel, failureOnsetText, readFailedResult } from "../../../shared/failure-text/failure-text.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { eventText } from "../../../shared/projection/event-text.ts";
import { NameResolver } from "../../../shared/projection/named-fields.ts";
import type { NumberedNote } from "../../../shared/session/note-pins.ts";
import type { RecordedCheckResult, SessionBranch, SessionNote } from "../../../shared/session/session.ts";
import { readStateTimeline } from "../../timeline/read-state-timeline.ts";
import { type ClusterSnapshot, snapshotsAt } from "../cluster-snapshots.ts";
import { type DrawingOptions, filteredNodes, rangeEndUs } from "../drawings.ts";
import { MessageTable } from "../message-table.ts";
import { readNumberedNotes } from "../note-pins.ts";
import { type RunOverview, readRunOverview } from "../run-overview.ts";
import { decodeEvent, type ExportFilter, type ExportSource, filteredEvents, toEventQuery } from "../source.ts";
import { readTimelineData, type TimelineData } from "../timeline-data.ts";
import { type ClassifiedNotes, classifyNotes, readGuideQuestions } from "./report-answers.ts";
import { RunHistory } from "./report-history.ts";
import { rowsMax } from "./report-html.ts";
import { RunPrograms } from "./report-programs.ts";
import { Transcript } from "./report-transcript.ts";
import { rerunCommand } from "./rerun-command.ts";

const timelineEventsMax = 1_500;
const lanesMax = 40;
/** Thousands of printed pages. A file may hold more notes than fit into one string. */
const noteCharsMax = 10_000_000;

export interface ReportData {
	readonly source: ExportSource;
	readonly filter: ExportFilter;
	readonly branch: SessionBranch;
	/** End of the reported range. */
	readonly atUs: number;
	readonly finalSnapshot: ClusterSnapshot;
	/** The time that the user selected, if it is in the range; otherwise `atUs`. */
	readonly shownUs: number;
	readonly shownSnapshot: ClusterSnapshot;
	readonly states: StateTimelineData;
	/** Nodes that have a lane in the drawing of every event. */
	readonly lanes: readonly number[];
	readonly overview: TimelineData;
	readonly verdicts: readonly RecordedCheckResult[];
	readonly runOverview: RunOverview;
	readonly history: RunHistory;
	readonly transcript: Transcript;
	readonly programs: RunPrograms;
	/** The branch's own notes and those that it inherits, in the order of writing. */
	readonly notes: readonly ReportedNote[];
	readonly pins: readonly DiagramPin[];
	/** Those of other branches, and those beyond `noteCharsMax`. */
	readonly otherNoteCount: number;
	readonly classifiedNotes: ClassifiedNotes<ReportedNote>;
	/** Questions of the lab's guide. */
	readonly questions: readonly string[];
	readonly messages: MessageTable;
	/** Shell command that reproduces the run; null if that needs the session file. */
	readonly rerunCommandLine: string | null;
}

/** The first violation of a check. */
interface Violation {
	readonly check: string;
	/** What happened at that time, with the check's name; without a capital or a full stop. */
	readonly summary: string;
	readonly atUs: number;
	readonly text: string;
}

export interface ReportedNote extends SessionNote {
	/** Null if it has no pin. */
	readonly place: Omit<NumberedNote<SessionNote>, "note"> | null;
	/** Null if the note is not attached to an event, or the event is not stored. Only `rowsMax` events are read. */
	readonly eventText: string | null;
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

function* readNotes(
	source: ExportSource,
	branch: number,
): Generator<"", Pick<ReportData, "notes" | "otherNoteCount" | "pins">> {
	const numbered = readNumberedNotes(source, branch);
	const pinsById = new Map(numbered.map((each) => [each.note.id, each]));
	const notes: ReportedNote[] = [];
	let noteCount = 0;
	let charCount = 0;
	for (const note of source.notes()) {
		noteCount++;
		const place = pinsById.get(note.id) ?? null;
		if ((note.branch !== branch && place === null) || charCount > noteCharsMax) continue;
		charCount += note.text.length;
		yield "";
		const query = { branch: note.branch, fromIndex: note.eventIndex, toIndex: note.eventIndex };
		const [stored] = note.eventIndex >= 0 && notes.length < rowsMax ? source.events(query) : [];
		notes.push({
			...note,
			place,
			eventText: stored === undefined ? null : eventText(decodeEvent(stored), source.plan),
		});
	}
	return { notes, otherNoteCount: noteCount - notes.length, pins: toDiagramPins(numbered) };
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
				? [{ check: checkResult.id, summary, atUs, text: String(text ?? "") }]
				: [],
		);
		return evidence.sort((a, b) => a.atUs - b.atUs).slice(0, 1);
	});
	return violations.sort((a, b) => a.atUs - b.atUs);
}

/** Starts at time 0 regardless of the filter, because earlier faults explain the reported range. */
function* readHistory(
	source: ExportSource,
	filter: ExportFilter,
): Generator<"", Pick<ReportData, "history" | "transcript" | "programs">> {
	const history = new RunHistory(source.plan);
	const transcript = new Transcript(source.plan, filter.fromUs);
	const programs = new RunPrograms(source.plan);
	const { fromUs: _, ...queryFromStart } = toEventQuery(filter);
	let scannedCount = 0;
	for (const stored of source.events(queryFromStart)) {
		if (++scannedCount % 1_024 === 0) yield "";
		if (readUs(stored.words, stored.start + recordAtWord) > (filter.toUs ?? Number.POSITIVE_INFINITY)) continue;
		history.apply(stored);
		transcript.apply(stored);
		programs.apply(stored);
	}
	return { history, transcript, programs };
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
	const { notes, otherNoteCount, pins } = yield* readNotes(source, branch.branch);
	const questions = readGuideQuestions(source);
	const { history, transcript, programs } = yield* readHistory(source, filter);
	const { atUs: selectedUs = atUs } = options;
	const shownUs = selectedUs >= (filter.fromUs ?? 0) ? Math.min(selectedUs, atUs) : atUs;
	const snapshots = yield* snapshotsAt(source, { branch: branch.branch, timesUs: [...new Set([shownUs, atUs])] });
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
		shownUs,
		shownSnapshot: snapshots[0] as ClusterSnapshot,
		states: yield* readStateTimeline(source, {
			...toEventQuery(filter),
			branch: branch.branch,
			...(filter.nodes && { nodes: filteredNodes(source, filter) }),
		}),
		runOverview: yield* readRunOverview(source, filter, verdicts),
		history,
		transcript,
		programs,
		notes,
		pins,
		otherNoteCount,
		classifiedNotes: classifyNotes(
			notes.filter(({ curve }) => curve === undefined),
			questions.length,
			options.by,
		),
		questions,
		rerunCommandLine: rerunCommand(source, branch.branch),
	};
}
