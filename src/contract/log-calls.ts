/**
 * Calls that query a run's log: event pages, causality, density, and the state at a given time. For a live run, a query
 * sees all events up to the time of the call. Pure.
 */

import { citedRequestsMax } from "../shared/check/violation.ts";
import { waitNote, waitNotesMax } from "../shared/check/wait-note.ts";
import { commandOwners } from "../shared/command/command-owners.ts";
import {
	branchNumber,
	bytes,
	commandText,
	count,
	type Infer,
	index,
	list,
	nodeIndex,
	runId,
	text,
	timeUs,
	z,
} from "../shared/encoding/schema.ts";
import { controlMarks } from "../shared/events/control-mark.ts";
import { kind } from "../shared/events/event-kind.ts";
import { restartsMax } from "../shared/failure-text/restart-text.ts";
import { coneMessageSides, coneSides } from "../shared/projection/causal-cone.ts";
import { queryEntriesMax } from "../shared/projection/latest-facts.ts";
import { story, storySubject } from "../shared/story/story.ts";
import {
	lineResumeReply,
	lineStepsReply,
	lineValuesReply,
	sourcePath,
	stepLinesReply,
	stepPlace,
	stopPlace,
	unusedLinesReply,
} from "./line-views.ts";
import { eventPlace, followedRequestView, requestEvents, stepJsonCharsMax, stepReply } from "./step-views.ts";
import { bandsMax, bandView, timelineReply } from "./timeline-views.ts";
import { trafficView } from "./traffic-view.ts";
import { accountReply } from "./turning-point-views.ts";
import {
	arrowView,
	citedRequestViews,
	eventPage,
	factEntryView,
	messageType,
	nodesMax,
	spanView,
	stateView,
	traceSummary,
} from "./views.ts";

export const manualCommandsMax = 100_000;

const branchSummary = z.strictObject({
	branch: branchNumber,
	/** The name that it was given, or else what differs from its parent: "without the partition". May be empty. */
	title: text(1_024),
	/** At its end. `unknown`: it has not run long enough to tell. */
	outcome: z.enum(["works", "recovered", "outage", "checkFailed", "unknown"]),
});
export type BranchSummary = Infer<typeof branchSummary>;

/** Sort orders of `log.traces`. */
export const traceOrders = ["latest", "slowest", "failed"] as const;

/** Inclusive. */
const range = { fromUs: timeUs, toUs: timeUs };
export const nodeFilter = list(nodeIndex, nodesMax).nullable();
export const kindFilter = list(kind, 256).nullable();

const pageEventsMax = 2_000;
const bucketsMax = 4_096;
const pointsMax = 4_096;
/** Maximum number of links in a plan. */
const linksMax = 20_000;

export const logCalls = {
	/**
	 * A page of events, in reverse order if `backwards`. Bounds are inclusive; null is unbounded. `text` is a
	 * case-insensitive substring of the event's description. `messageNames` leaves out sent messages with other names.
	 */
	"log.events": {
		request: z.strictObject({
			runId,
			fromIndex: index.nullable(),
			toIndex: index.nullable(),
			fromUs: timeUs.nullable(),
			toUs: timeUs.nullable(),
			kinds: kindFilter,
			nodes: nodeFilter,
			text: text(200).nullable(),
			messageNames: z.array(text(200)).max(16).optional(),
			limit: z.int().min(1).max(pageEventsMax),
			backwards: z.boolean(),
		}),
		reply: eventPage,
	},
	/** One event and its immediate causal neighbours. */
	"log.event": {
		request: z.strictObject({ runId, index }),
		reply: z.strictObject({
			page: eventPage,
			neighbours: list(
				z.strictObject({
					index,
					atUs: timeUs,
					/** Relation to the requested event. */
					relation: z.enum(["before", "after", "sending", "delivery", "loss", "request", "reply", "command"]),
					text: text(1_024),
				}),
				64,
			),
		}),
	},
	/**
	 * The causal past and future of an event, nearest first, and the nodes, links and messages involved; see
	 * projection/causal-cone.ts.
	 */
	"log.causality": {
		request: z.strictObject({ runId, index, limit: z.int().min(1).max(20_000) }),
		reply: z.strictObject({
			past: list(index, 20_000),
			future: list(index, 20_000),
			nodes: list(z.strictObject({ node: nodeIndex, side: z.enum(coneSides) }), nodesMax),
			links: list(z.strictObject({ link: index, side: z.enum(coneSides) }), linksMax),
			messages: list(z.strictObject({ from: nodeIndex, sequence: z.int(), side: z.enum(coneMessageSides) }), 20_000),
			nearest: z.strictObject({ past: list(nodeIndex, nodesMax), future: list(nodeIndex, nodesMax) }),
			truncated: z.boolean(),
		}),
	},
	/**
	 * Event counts per node and time bucket. `counts` is a matrix of 32-bit integers with one row per node, in the
	 * requested order.
	 */
	"log.density": {
		request: z.strictObject({ runId, ...range, buckets: z.int().min(1).max(bucketsMax), nodes: nodeFilter }),
		reply: z.strictObject({
			fromUs: timeUs,
			/** May be a fraction. */
			bucketUs: z.number().min(0),
			buckets: count,
			nodes: list(nodeIndex, nodesMax),
			counts: bytes(33_554_432),
			/** Lost messages by their receiver, laid out like `counts`. */
			lost: bytes(33_554_432),
			/** Faults and commands, for markers; the most recent if there are too many. */
			faults: list(
				z.strictObject({
					index,
					atUs: timeUs,
					kind,
					node: z.int(),
					mark: z.enum(controlMarks).nullable(),
					isSpeedUp: z.boolean().optional(),
					link: z.int().optional(),
					load: z.strictObject({ perSecond: z.number(), owner: z.enum(commandOwners).nullable() }).optional(),
					text: text(1_024),
				}),
				1_000,
			),
			faultsOmitted: count,
			/** Fault intervals that overlap the range (see drawing/bands.ts); the longest if there are too many. */
			bands: list(bandView, bandsMax),
			bandsOmitted: count,
		}),
	},
	/** The account of the range in `points`, and that of the rest of the log in `later`. */
	"log.turningPoints": {
		request: z.strictObject({ runId, ...range }),
		reply: accountReply,
	},
	/**
	 * The window's timeline of states, without turning points. A null time stands for the start or the end of the run.
	 * If both are null, the reply has no close-up, and only the new events of a live run are read.
	 */
	"log.timeline": {
		request: z.strictObject({
			runId,
			fromUs: timeUs.nullable(),
			toUs: timeUs.nullable(),
			/** Only their messages get arrows. */
			nodes: nodeFilter,
		}),
		reply: timelineReply,
	},
	/** Messages that were in flight at any time within the range. */
	"log.messages": {
		request: z.strictObject({ runId, ...range, nodes: nodeFilter, limit: z.int().min(1).max(5_000) }),
		reply: z.strictObject({ messages: list(arrowView, 5_000), truncated: z.boolean() }),
	},
	/** The state after all events up to and including `atUs`. */
	"log.view": { request: z.strictObject({ runId, atUs: timeUs }), reply: stateView },
	/**
	 * The fact table at `atUs`: the latest value per name, node and key, oldest first. Null means the end of the log, or
	 * the present of a live run.
	 */
	"log.facts": {
		request: z.strictObject({
			runId,
			atUs: timeUs.nullable(),
			names: list(index, 256),
			withTraffic: z.boolean().optional(),
		}),
		reply: z.strictObject({
			atUs: timeUs,
			entries: list(factEntryView, queryEntriesMax),
			omitted: count,
			/** At the same time, if it was requested and the recording has messages. */
			traffic: trafficView.optional(),
		}),
	},
	/**
	 * Each node's most telling timer after all events up to `atUs`; null means the latest. The past needs a rerun, so a
	 * run that cannot be repeated or that another version recorded has none.
	 */
	"log.timers": {
		request: z.strictObject({ runId, atUs: timeUs.nullable() }),
		reply: z.strictObject({
			timers: list(
				z.strictObject({ node: nodeIndex, label: text(64), leaderLabel: text(64), startUs: timeUs, dueUs: timeUs }),
				nodesMax,
			),
		}),
	},
	/**
	 * The latest step of a program at `atUs`, on `node` or on any node, and the states of all programs. If `index` names
	 * an event at that time, later events at the same time are ignored. The first call for a time repeats the run up to
	 * it. With `messageType`, only the steps that receive or send such a message count.
	 */
	"log.step": {
		request: z.strictObject({
			runId,
			atUs: timeUs,
			index: index.nullable(),
			node: nodeIndex.nullable(),
			messageType: messageType.nullable().optional(),
			/** Only the steps that contain one of these events. */
			events: requestEvents.nullable().optional(),
		}),
		reply: stepReply,
	},
	/**
	 * The nearest step before or after the step `from` that changes a program's state, or one `field` of it. `from` is
	 * null before the first step.
	 */
	"log.stepChange": {
		request: z.strictObject({
			runId,
			from: eventPlace.nullable(),
			direction: z.enum(["previous", "next"]),
			node: nodeIndex.nullable(),
			messageType: messageType.nullable(),
			events: requestEvents.nullable().optional(),
			field: text(stepJsonCharsMax).nullable(),
		}),
		reply: z.strictObject({ step: eventPlace.nullable(), stateProblem: stepReply.shape.stateProblem }),
	},
	/** The send event of the program's message in which a violation was found; null if none is known. */
	"log.breakingStep": {
		request: z.strictObject({ runId, atUs: timeUs, eventIndex: count.nullable() }),
		reply: z.strictObject({ step: eventPlace.nullable() }),
	},
	/** The lines that a step ran. Like the next calls, it traces a throw-away copy of the step's program. */
	"log.stepLines": { request: z.strictObject({ runId, step: stepPlace }), reply: stepLinesReply },
	/** The variables at one stop of a step. */
	"log.lineValues": { request: stopPlace.extend({ runId }), reply: lineValuesReply },
	/** Where the function continues that waits at this stop. */
	"log.lineResume": { request: stopPlace.extend({ runId }), reply: lineResumeReply },
	/** The steps of the whole run that ran a line. */
	"log.lineSteps": {
		request: z.strictObject({ runId, path: sourcePath, line: index, atUs: timeUs }),
		reply: lineStepsReply,
	},
	/** The lines of a file that no step of the whole run ran. */
	"log.unusedLines": { request: z.strictObject({ runId, path: sourcePath }), reply: unusedLinesReply },
	/** Follows the requests that a failed check names through the programs' messages. */
	"log.requests": {
		request: z.strictObject({ runId, requests: citedRequestViews, untilUs: timeUs.nullable(), observed: text(65_536) }),
		reply: z.strictObject({ requests: list(followedRequestView, citedRequestsMax), reason: text(100_000) }),
	},
	/** Repeats the run, to find where the handler of a request that a failed check names is waiting. */
	"log.waits": {
		request: z.strictObject({ runId, requests: citedRequestViews, untilUs: timeUs.nullable() }),
		reply: z.strictObject({ notes: list(waitNote, waitNotesMax) }),
	},
	/** What the programs read from their disks after the last restarts before `untilUs`, or before the end. */
	"log.restarts": {
		request: z.strictObject({ runId, untilUs: timeUs.nullable() }),
		reply: z.strictObject({
			restarts: list(z.strictObject({ index: count, atUs: timeUs, text: text(100_000) }), restartsMax),
		}),
	},
	"log.traces": {
		/**
		 * Selects requests that ended in the range or still waited at its end. `order` sorts them or restricts them to
		 * failed ones. Events after `asOfUs` are ignored.
		 */
		request: z.strictObject({
			runId,
			...range,
			order: z.enum(traceOrders),
			limit: z.int().min(1).max(500),
			asOfUs: timeUs.optional(),
		}),
		/** @property count total including omitted traces; a lower bound if `truncated` */
		reply: z.strictObject({ traces: list(traceSummary, 500), count, truncated: z.boolean() }),
	},
	"log.spans": {
		/** Events after `asOfUs` are ignored. */
		request: z.strictObject({ runId, traceNode: z.int(), traceSequence: z.int(), asOfUs: timeUs.optional() }),
		/** @property messages the trace's messages, in send order */
		reply: z.strictObject({ spans: list(spanView, 2_000), messages: list(arrowView, 2_000), truncated: z.boolean() }),
	},
	/** The story of a failure or of a request, from the events up to `atUs`. */
	"log.story": {
		request: z.strictObject({ runId, subject: storySubject, atUs: timeUs }),
		/** @property story null if the log has no such subject, and in lessons and labs with hidden faults */
		reply: z.strictObject({ story: story.nullable() }),
	},
	/** The nodes involved in a request and the work that each did for it, up to `toUs`. */
	"log.xray": {
		request: z.strictObject({ runId, traceNode: z.int(), traceSequence: z.int(), ...range }),
		reply: z.strictObject({
			/** In order of first involvement. */
			machines: list(
				z.strictObject({
					node: nodeIndex,
					firstUs: timeUs,
					lastUs: timeUs,
					received: count,
					sent: count,
					/** CPU time. */
					computeUs: count,
					diskWrites: count,
					diskSyncs: count,
					diskReads: count,
				}),
				nodesMax,
			),
			/** The scan hit its limit. */
			truncated: z.boolean(),
		}),
	},
	/** Time series for charts, with `points` samples each. NaN marks a sample without data. */
	"log.series": {
		request: z.strictObject({ runId, ...range, points: z.int().min(1).max(pointsMax), nodes: nodeFilter }),
		reply: z.strictObject({
			fromUs: timeUs,
			stepUs: z.number().min(0),
			points: count,
			/** The end of the log. A sample that extends beyond it is incomplete. */
			reachUs: timeUs,
			nodes: list(nodeIndex, nodesMax),
			/** 0..1 as 32-bit floats, one row per node. */
			utilisation: bytes(33_554_432),
			/** Durations of finished requests (root spans) in microseconds, as 32-bit floats. */
			p50Us: bytes(65_536),
			p99Us: bytes(65_536),
			delivered: bytes(65_536),
			lost: bytes(65_536),
		}),
	},
	/** Each node's wall clock at the times `fromUs + i * stepUs`: 64-bit floats, one row per node. */
	"log.clocks": {
		request: z.strictObject({ runId, ...range, points: z.int().min(2).max(512), nodes: nodeFilter }),
		reply: z.strictObject({
			fromUs: timeUs,
			stepUs: z.number().min(0),
			points: count,
			nodes: list(nodeIndex, nodesMax),
			wallUs: bytes(8_388_608),
		}),
	},
	/** The commands that users gave and that took effect, in order, including those inherited from the parent branch. */
	"log.commands": {
		request: z.strictObject({ runId }),
		reply: z.strictObject({ commands: list(z.strictObject({ atUs: timeUs, line: commandText }), manualCommandsMax) }),
	},
	/** The end of the branch as it is saved, for the metadata of an export. */
	"log.head": {
		request: z.strictObject({ runId }),
		reply: z.strictObject({ events: count, untilUs: timeUs, digest: text(128) }),
	},
	/** All branches of the run's session. Without `hasOutcomes`, an outcome is only given if it is already known. */
	"log.branches": {
		request: z.strictObject({ runId, hasOutcomes: z.boolean() }),
		reply: z.strictObject({ branches: list(branchSummary, 4_096) }),
	},
	/** Finds the first event in which two runs differ. */
	"log.compare": {
		request: z.strictObject({ runId, otherRunId: runId }),
		reply: z.strictObject({
			/** Length of the common prefix. */
			sameEvents: count,
			/** The differing event of each run; null if that run has no more events. */
			event: z.strictObject({ index, atUs: timeUs, text: text(1_024) }).nullable(),
			otherEvent: z.strictObject({ index, atUs: timeUs, text: text(1_024) }).nullable(),
		}),
	},
} as const;
