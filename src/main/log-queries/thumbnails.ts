/**
 * Builds a session's thumbnail for the library: topology, event counts over time and command marks. Long logs are
 * sampled by block start times, so the cost is about constant.
 */

import type { CallReply } from "../../contract/calls.ts";
import { thumbnailBuckets, thumbnailMarksMax } from "../../contract/library-views.ts";
import { blockEvents } from "../../core/log-sink.ts";
import { findFaultRequest } from "../../engine/faults/scenario-faults.ts";
import { registry } from "../../os/registry.ts";
import { type CommandTemplate, descriptors } from "../../shared/command/command.ts";
import { isImmediate } from "../../shared/command/command-rule.ts";
import { isFromHiddenFault } from "../../shared/command/hidden-fault.ts";
import { parseLoggedRule } from "../../shared/command/logged-command.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { FileSummaries } from "../catalog/file-summaries.ts";
import { atUsOf } from "../session-store/log-location.ts";
import type { Session } from "../session-store/reader.ts";
import { buildClusterThumbnail } from "./cluster-thumbnail.ts";

type Thumbnail = NonNullable<CallReply<"sessions.list">["sessions"][number]["content"]>["thumbnail"];

/** Logs up to this size are counted exactly. */
const countedEventsMax = 4 * blockEvents;
const sampledBlocksMax = 256;

export function buildThumbnail(session: Session, branch: number, cache?: FileSummaries): Thumbnail {
	const { eventCount, untilUs } = session.head(branch);
	const counts = new Array<number>(thumbnailBuckets).fill(0);
	const bucketUs = Math.max(1, untilUs + 1) / thumbnailBuckets;
	const histogram: Histogram = { counts, bucketUs };
	if (eventCount <= countedEventsMax)
		for (const event of session.events({ branch }))
			addSegment(histogram, { fromUs: atUsOf(event), toUs: atUsOf(event), events: 1 });
	else for (const segment of segments(session, { branch, eventCount, untilUs })) addSegment(histogram, segment);
	return {
		...buildClusterThumbnail(session.plan, cache),
		untilUs,
		counts: counts.map(Math.round),
		...collectCommandMarks(session, branch),
	};
}

interface Histogram {
	readonly counts: number[];
	readonly bucketUs: number;
}

interface Segment {
	readonly fromUs: number;
	/** Inclusive. */
	readonly toUs: number;
	readonly events: number;
}

/** Splits the log into at most `sampledBlocksMax` segments. */
function* segments(
	session: Session,
	{ branch, eventCount, untilUs }: { readonly branch: number; readonly eventCount: number; readonly untilUs: number },
): Generator<Segment> {
	const blockCount = Math.ceil(eventCount / blockEvents);
	const step = Math.ceil(blockCount / sampledBlocksMax);
	let previous: { readonly index: number; readonly fromUs: number } | null = null;
	for (let block = 0; block < blockCount; block += step) {
		for (const { firstIndex, fromUs } of session.blocks({ branch, fromIndex: block * blockEvents })) {
			if (previous !== null) yield { fromUs: previous.fromUs, toUs: fromUs, events: firstIndex - previous.index };
			previous = { index: firstIndex, fromUs };
			break;
		}
	}
	if (previous !== null)
		yield { fromUs: previous.fromUs, toUs: Math.max(previous.fromUs, untilUs), events: eventCount - previous.index };
}

/** Distributes a segment's events over the buckets that it overlaps. */
function addSegment({ counts, bucketUs }: Histogram, { fromUs, toUs, events }: Segment): void {
	const last = counts.length - 1;
	const first = Math.min(last, Math.floor(fromUs / bucketUs));
	const end = Math.min(last, Math.floor(toUs / bucketUs));
	const lengthUs = Math.max(1, toUs - fromUs);
	for (let bucket = first; bucket <= end; bucket++) {
		const shareUs =
			first === end ? lengthUs : Math.min(toUs, (bucket + 1) * bucketUs) - Math.max(fromUs, bucket * bucketUs);
		counts[bucket] = (counts[bucket] as number) + (events * shareUs) / lengthUs;
	}
}

/** A request that does damage goes by its own word, so that `ask` is always harmless. */
function verbOf(template: CommandTemplate, plan: Plan): string {
	const request = template.kind === "ask" ? findFaultRequest(template, plan, registry) : undefined;
	return request?.word ?? descriptors[template.kind].grammar.verb;
}

/** Marks for the commands of the scenario and of users. */
function collectCommandMarks(session: Session, branch: number): Pick<Thumbnail, "marks" | "marksOmitted"> {
	const marks: { atUs: number; verb: string }[] = [];
	let omittedCount = 0;
	for (const { atUs, line, origin } of session.commands(branch)) {
		// Do not reveal a hidden fault to the student who has to find it.
		if (origin === "lab" && isFromHiddenFault({ atUs, line }, session.plan)) continue;
		if (origin === "rule" && session.plan.hiddenFaults !== undefined) continue;
		const rule = parseLoggedRule(line, session.plan);
		// The commands that follow from such a rule have their own marks.
		if (rule !== null && !isImmediate(rule)) continue;
		// A later release can have commands that this one does not know.
		const verb = rule === null ? "" : verbOf(rule.template, session.plan);
		if (marks.length < thumbnailMarksMax) marks.push({ atUs, verb });
		else if (++omittedCount >= marksCountedMax) break;
	}
	return { marks, marksOmitted: omittedCount };
}

const marksCountedMax = 1_000;
