/** Reply schemas for labs, sessions, notes and jobs. Pure. */

import { checkResults } from "../shared/check/result.ts";
import {
	branchNumber,
	count,
	durationUs,
	index,
	jobId,
	labId,
	list,
	sessionId,
	text,
	ticket,
	timeUs,
	z,
} from "../shared/encoding/schema.ts";
import type { LabDescription } from "../shared/lab/describe.ts";
import { labTopics } from "../shared/lab/topics.ts";
import { curve } from "../shared/view/curve.ts";
import { couplingReport } from "./coupling.ts";
import { detail, errorView } from "./views.ts";

export const thumbnailNodesMax = 512;
export const thumbnailLinksMax = 300;

const box = z.strictObject({ left: z.int(), top: z.int(), right: z.int(), bottom: z.int() });

/** Data for a cluster thumbnail, in the pixels of the topology's layout. */
const clusterView = {
	nodes: list(z.strictObject({ x: z.int(), y: z.int(), radius: count, role: text(64) }), thumbnailNodesMax),
	/** The `points` of SVG polylines. */
	links: list(text(4_096), thumbnailLinksMax),
	/** Around groups. */
	frames: list(box, thumbnailNodesMax),
	/** Queues, and the slots of shelves. */
	slots: list(box, thumbnailNodesMax),
};

export const labSummary = z.strictObject({
	id: labId,
	title: text(1_024),
	/** Describes what the lab demonstrates. */
	shows: text(65_536),
	durationUs,
	freePlaySpeed: z.union([z.number(), z.literal("max")]),
	/** The parameters with which its card starts free play. */
	cardValues: z.record(text(63), text(1_024)).optional(),
	topic: z.enum(labTopics).nullable(),
	/** Sort position within the topic. */
	place: z.int().nullable(),
	/** Set for a lab from the user's library. */
	isOwn: z.literal(true).optional(),
	/** Those of its card, for the search. */
	keywords: list(text(256), 1_000),
	/** The titles and keywords of its services, for the search. */
	serviceKeywords: list(text(256), 1_000),
	/** Without switches. */
	nodeCount: count,
	/** The cluster with default parameters. */
	cluster: z.strictObject(clusterView),
});
export const labDescription = z.looseObject({
	id: z.string(),
	title: z.string(),
	shows: z.string(),
	durationUs,
	parameters: z.array(z.looseObject({ name: z.string(), type: z.string() })),
	checks: z.array(z.looseObject({ id: z.string(), expression: z.string(), shows: z.string() })),
	variants: z.array(z.looseObject({ id: z.string(), title: z.string(), breaks: z.string() })),
}) as unknown as z.ZodType<LabDescription>;

export const branchView = z.strictObject({
	branch: branchNumber,
	parent: z.int().min(-1),
	name: text(1_024),
	forkIndex: index,
	forkUs: timeUs,
	eventCount: count,
	untilUs: timeUs,
	finished: z.boolean(),
	checks: list(z.strictObject({ id: text(1_024), result: z.enum(checkResults) }), 65_536),
});

export const thumbnailBuckets = 60;
export const thumbnailMarksMax = 60;

/** Data for a session's thumbnail in the library, from its longest branch. Empty for sessions far down a long list. */
export const thumbnailView = z.strictObject({
	...clusterView,
	/** `counts` divides the time up to `untilUs` into `thumbnailBuckets` equal buckets of event counts. */
	untilUs: timeUs,
	counts: list(count, thumbnailBuckets),
	/** The time and verb of each command. */
	marks: list(z.strictObject({ atUs: timeUs, verb: text(16) }), thumbnailMarksMax),
	marksOmitted: count,
});

const sessionFile = z.strictObject({
	session: sessionId,
	bytes: count,
	/** Modification time in Unix milliseconds. */
	changedMs: z.number(),
});
export const sessionFiles = list(sessionFile, 10_000);

/** Summary of a session file, obtained without reading it completely. */
export const sessionView = z.strictObject({
	...sessionFile.shape,
	/** In a list: when a window last opened, moved in or left it. Absent if none has. */
	viewedMs: z.number().optional(),
	/** Being recorded by a run of this service. */
	isLive: z.boolean(),
	/** In a list: it belongs to the window's learner. Otherwise everybody sees it. */
	isOwn: z.literal(true).optional(),
	/** Null if the file could not be read. */
	content: z
		.strictObject({
			labId: text(1_024),
			/** Equal for the sessions of one lab; see plan/lab-identity.ts. */
			labIdentity: z.string(),
			title: text(65_536),
			variant: text(1_024),
			seed: z.int().min(0),
			detail,
			createdMs: count,
			events: count,
			untilUs: timeUs,
			branches: count,
			/** False if the recording was interrupted; such a run can be continued. */
			finished: z.boolean(),
			/** A run in free play, which never finishes. */
			isEndless: z.literal(true).optional(),
			/** The lab's checks are written for its own scenario, not for a lesson's, so they are not counted. */
			isFromLesson: z.boolean(),
			checksFailed: count,
			checksUndecided: count,
			/** The branch of these two counts: the one with the most failed checks. */
			checksBranch: branchNumber,
			nodes: count,
			thumbnail: thumbnailView,
		})
		.nullable(),
	/** Why the content is missing or incomplete. */
	problem: errorView.nullable(),
});

export const notePin = z.strictObject({ atUs: timeUs, node: z.int().min(-1) });

export const noteView = z.strictObject({
	id: z.int(),
	branch: branchNumber,
	eventIndex: z.int().min(-1),
	wallMs: z.number(),
	text: text(65_536),
	pin: notePin.optional(),
	curve: curve.optional(),
});

const jobStates = ["running", "done", "failed", "cancelled"] as const;
export const jobView = z.strictObject({
	id: jobId,
	kind: z.enum(["verify", "export", "coupling", "sweep", "measurement", "search", "test"]),
	state: z.enum(jobStates),
	/** Progress, such as events processed, out of `total`. */
	done: count,
	total: count,
	error: errorView.nullable(),
	/** Result of a verify job. */
	verdict: z
		.strictObject({
			same: z.boolean(),
			/** `partly`: only a part could be re-executed, and it matched. `nothing`: no event could be re-executed. */
			result: z.enum(["same", "partly", "nothing", "differs"]),
			/** One entry per branch. */
			branches: list(
				z.strictObject({
					branch: branchNumber,
					same: z.boolean(),
					events: count,
					text: text(4_096),
					/** The first event known to differ; null when none does. */
					index: index.nullable(),
					/** Descriptions of that event as recorded and as re-executed. */
					recorded: text(4_096).nullable(),
					repeated: text(4_096).nullable(),
				}),
				4_096,
			),
		})
		.nullable(),
	/** Result of an export job; pass the ticket to `files.save`. */
	file: z.strictObject({ ticket, name: text(255), mediaType: text(255), bytes: count }).nullable(),
	/** Result of a coupling job. */
	coupling: couplingReport.nullable(),
});
