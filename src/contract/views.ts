/** Schemas for the replies and pushes that describe runs. Pure. */

import { historyCallsMax } from "../shared/check/call-history.ts";
import { checkResults, findingSchema } from "../shared/check/result.ts";
import { citedRequestsMax } from "../shared/check/violation.ts";
import {
	branchNumber,
	bytes,
	count,
	durationUs,
	index,
	list,
	nodeIndex,
	runId,
	sessionId,
	signedUs,
	text,
	timeUs,
	z,
} from "../shared/encoding/schema.ts";
import { errorCodes } from "../shared/errors.ts";
import { kind } from "../shared/events/event-kind.ts";
import { dropReasons } from "../shared/events/event-schema.ts";
import { messageTypeCharsMax, replyFieldsMax } from "../shared/events/program-messages.ts";
import {
	flightWaits,
	linkStatuses,
	nodeStatuses,
	type ProjectionSnapshot,
	programFailures,
} from "../shared/events/snapshot.ts";
import { type MessageShapes, shapeDepthMax } from "../shared/plan/body-shape.ts";
import type { Plan } from "../shared/plan/plan.ts";
import type { FactEntry } from "../shared/projection/latest-facts.ts";
import { sessionDetails } from "../shared/session/session.ts";
import { inlineReason } from "../shared/thread-usage.ts";
import { anomalyView } from "./anomaly-view.ts";
import { capability } from "./capabilities.ts";

export const nodesMax = 1_024;
/** Maximum size of the records in one event page. */
export const pageBytesMax = 8_388_608;

export const speed = z.union([z.number().min(0.01).max(100), z.literal("max")]);
export const messageType = text(messageTypeCharsMax);
export const detail = z.enum(sessionDetails);

/** A serialised `QuorateError`. `kept` tells the user which data is safe; it is empty if none was at risk. */
export const errorView = z.strictObject({
	code: z.enum(errorCodes),
	message: text(65_536),
	kept: text(65_536),
	advice: text(65_536),
	manualPage: text(256).optional(),
});

const planVertex = z.looseObject({ name: z.string(), region: z.int().min(-1) });
/** Validates only what the window relies on; the rest was checked when the lab was compiled or the file was opened. */
export const plan = z
	.looseObject({
		labId: z.string(),
		title: z.string(),
		untilUs: durationUs,
		regions: z.array(z.string()),
		nodes: z.array(planVertex).min(1).max(nodesMax),
		switches: z.array(planVertex),
		links: z.array(z.looseObject({ name: z.string(), a: index, b: index })),
		checks: z.array(z.looseObject({ id: z.string(), expression: z.string() })),
		names: z.array(z.string()),
	})
	.refine(
		({ nodes, switches, links }) => links.every(({ a, b }) => Math.max(a, b) < nodes.length + switches.length),
		"a link has an unknown end",
	)
	.refine(
		({ nodes, switches, regions }) => [...nodes, ...switches].every(({ region }) => region < regions.length),
		"a node or switch has an unknown region",
	) as unknown as z.ZodType<Plan>;

/** Schema of a `BodyShape` with at most `depth` levels of nesting. */
function bodyShapeSchema(depth: number): z.ZodType {
	const optionalName = { name: text(64).optional() };
	if (depth === 0) return text(64);
	const inner = bodyShapeSchema(depth - 1);
	return z.union([
		text(64),
		z.strictObject({ name: text(64), words: list(text(64), 64) }),
		z.strictObject({ ...optionalName, parts: list(inner, 64) }),
		z.strictObject({ ...optionalName, each: inner }),
		z.strictObject({ ...optionalName, within: z.record(text(64), inner) }),
	]);
}
const optionalBodyShape = bodyShapeSchema(shapeDepthMax).optional();
/** Body shapes by message name; see body-shape.ts. */
export const messageShapes = z.record(
	text(200),
	z.strictObject({ body: optionalBodyShape, answer: optionalBodyShape }),
) as unknown as z.ZodType<MessageShapes>;

/** A `live` run accepts commands. A `recorded` run can be viewed and forked. */
const runKinds = ["live", "recorded"] as const;
/** `failed`: the run aborted with an error; its committed events are in the file. */
const runModes = ["running", "paused", "ended", "failed"] as const;

/** A live or recorded run. */
export const runView = z.strictObject({
	id: runId,
	kind: z.enum(runKinds),
	mode: z.enum(runModes),
	/** The session that it is recorded in. */
	session: sessionId,
	branch: branchNumber,
	/** The run that this one was forked from, while the service still tracks it. */
	parent: runId.nullable(),
	/** 0 for the main branch. */
	forkUs: timeUs,
	labId: text(1_024),
	title: text(65_536),
	variant: text(1_024),
	seed: z.int().min(0),
	/** The run has a hidden fault, which a lesson may ask about. */
	hasHiddenFault: z.boolean(),
	/** For an opened session: a sentence for each correction since it was saved. Absent if there are none. */
	corrections: list(text(1_024), 1_000).optional(),
	/** The capabilities that simulating it takes. Absent if there are none. */
	needs: z.array(capability).optional(),
	detail,
	executor: z.enum(["threads", "inline"]),
	/** Set for a live run with the executor `inline`. */
	inlineReason: inlineReason.optional(),
	/** The simulation time reached so far. */
	virtualUs: timeUs,
	/** See `scratch` of `runs.start`. */
	isScratch: z.literal(true).optional(),
	/** The planned end. A scratch run has none, and reports the later of the lab's duration and `virtualUs`. */
	untilUs: timeUs,
	events: count,
	/** Events that are in the file and so visible to queries. */
	committedEvents: count,
	/** True if the run reached its planned end. */
	finished: z.boolean(),
	error: errorView.nullable(),
});

const nodeView = z.looseObject({
	name: z.string(),
	role: z.string(),
	status: z.enum(nodeStatuses),
	incarnation: count,
	restartedUs: timeUs.exactOptional(),
	downSinceUs: timeUs.exactOptional(),
	programFailure: z.enum(programFailures).exactOptional(),
	/** CPU slowdown in thousandths; 1000 is normal speed. */
	factorMilli: z.int(),
	hasRates: z.boolean(),
	utilisationRatio: z.number(),
	cpuWaitUs: z.number(),
	messagesIn: count,
	messagesOut: count,
	messagesInPerSecond: z.number(),
	messagesOutPerSecond: z.number(),
	crashes: count,
	lastError: z.string(),
	lastErrorUs: signedUs,
});
const linkStatus = z.enum(linkStatuses);
const linkView = z.looseObject({
	name: z.string(),
	forward: linkStatus,
	backward: linkStatus,
	dropped: count,
	changes: z.array(z.string()),
});

/** The state derived from the log; see projection/snapshot.ts. */
const snapshot = z.looseObject({
	virtualUs: timeUs,
	events: count,
	messages: z.looseObject({ sent: count, delivered: count, dropped: z.record(z.string(), count), duplicated: count }),
	nodes: z.array(nodeView).max(nodesMax),
	links: z.array(linkView),
	partition: z.array(z.array(z.int())).nullable(),
	faults: z.array(z.looseObject({ index, atUs: timeUs, kind, text: z.string() })),
	commandsApplied: count,
	commandsRefused: count,
}) as unknown as z.ZodType<ProjectionSnapshot>;

/** A message in transit on one link, or one that was just lost. */
export const flightView = z.strictObject({
	from: z.int(),
	to: z.int(),
	sequence: z.int(),
	/** 0 for the original; positive for a duplicate made by a link. */
	copy: z.int(),
	/** Index into the plan's names. */
	name: z.int(),
	/** The type of a program message. */
	type: messageType.optional(),
	/** The sender marked it as a reply; programs may also respond with plain messages. */
	isReply: z.boolean(),
	/** -1 for a lost message that was on no link. */
	link: z.int(),
	/** True when it crosses its link from b to a. */
	backward: z.boolean(),
	enteredUs: timeUs,
	/** When it leaves the link, by arrival or loss; -1 if unknown. */
	arrivesUs: z.int().min(-1),
	/**
	 * How it leaves the link: `unknown` if a switch forwards it, and in a live run. In the past, a message whose fate is
	 * `lost` is still in transit; `lostUs` tells whether it is lost already.
	 */
	fate: z.enum(["unknown", "delivered", "lost"]),
	/**
	 * For a message that was just lost: the time of the loss, between `enteredUs` and `arrivesUs`. All three are
	 * equal if its progress is unknown. Otherwise null.
	 */
	lostUs: timeUs.nullable(),
	/** Why it was or will be lost. */
	reason: z.enum(dropReasons).optional(),
	waitsFor: z.enum(flightWaits).optional(),
	/** The link's minimum latency when the message entered it; only in the past, where the arrival may be unknown. */
	floorUs: z.number().optional(),
});
export const flightsMax = 2_000;

const clockView = z.strictObject({
	/** The node's wall clock reading. */
	wallUs: signedUs,
	/** Difference from simulation time. */
	skewUs: signedUs,
});

export const callHistoryView = z.strictObject({
	key: text(65_536),
	fromUs: timeUs,
	toUs: timeUs,
	calls: list(
		z.strictObject({
			client: text(1_024),
			label: text(65_536),
			calledUs: timeUs,
			answeredUs: timeUs.nullable(),
			isConflicting: z.boolean(),
		}),
		historyCallsMax,
	),
	omittedCount: count,
});

export const citedRequestViews = list(
	z.strictObject({
		client: text(1_024),
		calledUs: timeUs,
		server: text(1_024).optional(),
		token: text(1_024).optional(),
		isFirstCall: z.boolean().optional(),
		untilUs: timeUs.optional(),
		type: text(1_024).optional(),
	}),
	citedRequestsMax,
);

export const checkResultView = z.strictObject({
	id: text(1_024),
	/** True only for `passed`. */
	ok: z.boolean(),
	/** Before the end of the run, `passed` and `undecided` are provisional. */
	result: z.enum(checkResults),
	/** Why the check is undecided; otherwise empty. */
	reason: text(65_536),
	/** True once nothing that follows can change the result. */
	final: z.boolean(),
	expression: text(65_536),
	observed: text(65_536),
	finding: findingSchema.optional(),
	evidence: list(z.strictObject({ index, atUs: timeUs, text: text(65_536) }), 16),
	requests: citedRequestViews.optional(),
	history: callHistoryView.optional(),
	anomaly: anomalyView.optional(),
});

/** All state that is displayed for one point in time. */
export const stateView = z.strictObject({
	view: snapshot,
	flights: list(flightView, flightsMax),
	/** Number of messages in transit that `flights` does not list. */
	flightsOmitted: count,
	/** In the plan's order of nodes. */
	clocks: list(clockView, nodesMax),
	checks: list(checkResultView, 65_536),
});

/** The latest fact per node, name and key; see projection/latest-facts.ts. */
export const factEntryView = z.strictObject({
	node: nodeIndex,
	/** Index into the plan's names. */
	name: count,
	/** Empty for a fact about the whole node. */
	key: text(256),
	index,
	atUs: timeUs,
	/** Plain data. */
	value: z.unknown(),
	removed: z.strictObject({ index, atUs: timeUs, value: z.unknown() }).optional(),
}) as unknown as z.ZodType<FactEntry>;

export const lineView = z.strictObject({
	index,
	atUs: timeUs,
	tone: z.enum(["fault", "warning", "note"]),
	isAnswer: z.literal(true).optional(),
	/** Of an answer: the node that was asked, and when. */
	ask: z.strictObject({ node: count, fromUs: timeUs }).optional(),
	text: text(4_096),
});

/** Consecutive raw records; decode them with `readEventPage`. */
export const eventPage = z.strictObject({
	/** The event index of each record, ascending. */
	indexes: list(index, 2_000),
	/** The concatenated records: little-endian words as in event-record.ts. */
	words: bytes(pageBytesMax),
	/** The `messageType` of each record, or null. Absent if none has one. */
	messageTypes: list(messageType.nullable(), 2_000).optional(),
	/** Start of the next page in the same direction; null if there are no more matches. */
	nextIndex: index.nullable(),
	/** Total number of queryable events, regardless of the filter. */
	eventCount: count,
});

/** One message in the log, from its send to its delivery or loss. */
export const arrowView = z.strictObject({
	from: nodeIndex,
	to: nodeIndex,
	sequence: z.int(),
	copy: z.int(),
	/** Index into the plan's names. */
	name: z.int(),
	/** The type of a program message. */
	type: messageType.optional(),
	/** The sender marked it as a reply; see `flightView`. */
	isReply: z.boolean(),
	/** The main fields of a program's reply, such as `granted: false`, the most telling one first. */
	replyFields: list(text(200), replyFieldsMax + 1).optional(),
	sentIndex: index,
	sentUs: timeUs,
	/** -1 if still in flight at the end of the log. */
	endIndex: z.int().min(-1),
	endUs: z.int().min(-1),
	/** The outcome; `underWay` means still in flight. */
	fate: z.enum(["delivered", "lost", "underWay"]),
	/** Why it was lost; otherwise null. */
	reason: z.enum(dropReasons).nullable(),
	/** The link on which it was lost, if any. */
	lostOnLink: index.optional(),
});

export const spanView = z.strictObject({
	node: nodeIndex,
	sequence: z.int(),
	parentNode: z.int(),
	parentSequence: z.int(),
	name: z.int(),
	startedUs: timeUs,
	/** -1 if unfinished at the end of the log. */
	finishedUs: z.int().min(-1),
	status: z.enum(["ok", "error", "open"]),
	startIndex: z.int().min(-1),
	finishIndex: z.int().min(-1),
	attributes: z.unknown(),
});

export const traceSummary = z.strictObject({
	traceNode: z.int(),
	traceSequence: z.int(),
	name: z.int(),
	startedUs: timeUs,
	finishedUs: z.int().min(-1),
	status: z.enum(["ok", "error", "open"]),
	spans: count,
});
