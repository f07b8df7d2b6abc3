/** The schema of a timeline of states; see drawing/state-timeline/timeline-data.ts. Pure. */

import { bandKinds } from "../drawing/bands.ts";
import { count, index, list, nodeIndex, text, timeUs, z } from "../shared/encoding/schema.ts";
import { period, sentence } from "./turning-point-views.ts";
import { nodesMax } from "./views.ts";

/** For each list of a timeline. */
export const timelineItemsMax = 20_000;
export const bandsMax = 400;

export const bandView = z.strictObject({
	kind: z.enum(bandKinds),
	node: z.int().min(-1),
	link: z.int().min(-1),
	direction: z.enum(["both", "forward", "backward"]),
	detail: text(100),
	groups: list(list(nodeIndex, nodesMax), nodesMax),
	fromUs: timeUs,
	toUs: timeUs.nullable(),
	index,
});

const span = { fromUs: timeUs, toUs: timeUs };
const flag = z.literal(true).exactOptional();
const counts = list(count, timelineItemsMax);

const activity = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal("command"), id: sentence }),
	z.strictObject({ kind: z.literal("task") }),
	z.strictObject({ kind: z.literal("takeover"), from: list(nodeIndex, nodesMax) }),
]);

const nodeChange = z.strictObject({
	atUs: timeUs,
	text: sentence,
	summary: sentence.exactOptional(),
	activity: activity.exactOptional(),
	isTroubled: flag,
	isOverloaded: flag,
	isLeading: flag,
	term: sentence.exactOptional(),
	isFilled: flag,
	shade: count.exactOptional(),
});

const workHistory = z.strictObject({
	nouns: list(sentence, timelineItemsMax),
	fromUs: timeUs,
	stepUs: timeUs,
	served: counts,
	failed: counts,
	voided: z.strictObject({ text: sentence, counts }).nullable(),
	waits: list(z.strictObject(span), timelineItemsMax),
});

const arrow = z.strictObject({
	index,
	count,
	from: nodeIndex,
	to: nodeIndex,
	sentUs: timeUs,
	endUs: timeUs.nullable(),
	fate: z.enum(["delivered", "lostOnTheWay", "lostAtReceiver", "inTransit"]),
	kind: z.enum(["message", "reply", "refusal"]),
	label: sentence,
	strand: z.literal(1).exactOptional(),
});

const closeUp = z.strictObject({
	subject: z.enum(["range", "request", "excerpt"]),
	arrows: list(arrow, timelineItemsMax),
	omitted: list(z.strictObject({ label: sentence, count }), timelineItemsMax),
});

export const timelineReply = z.strictObject({
	...span,
	headUs: timeUs,
	nodes: list(
		z.strictObject({
			isClient: z.boolean(),
			changes: list(nodeChange, timelineItemsMax),
			switchedOnUs: timeUs.nullable().exactOptional(),
		}),
		nodesMax,
	),
	problems: list(z.strictObject({ ...span, text: sentence }), timelineItemsMax),
	bands: list(bandView, bandsMax),
	bandsOmitted: count,
	omitsProgramStates: z.literal(true).exactOptional(),
	work: workHistory.nullable(),
	outages: list(period, timelineItemsMax),
	failedChecks: list(z.strictObject({ atUs: timeUs, text: sentence }), timelineItemsMax),
	points: list(z.never(), 0),
	actions: list(
		z.strictObject({ atUs: timeUs, nodes: list(nodeIndex, nodesMax), label: sentence, isRepair: z.boolean() }),
		timelineItemsMax,
	),
	closeUp: closeUp.nullable(),
});
