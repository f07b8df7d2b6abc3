/**
 * All event kinds, for the log, session files, views and exports.
 *
 * A kind has a stable id, a version and a fixed list of fields. Events are encoded as 32-bit words (see
 * event-record.ts), and only this table defines their meaning: decoders, docs/reference/events.md and the checks derive
 * from it. Ids are never reused. A change of meaning needs a new version; docs/reference/session-format.md describes
 * how old versions are read.
 */

/**
 * - `int`: signed 32-bit integer.
 * - `us`: signed 53-bit integer in microseconds (two words).
 * - `node`, `link`, `vertex`, `name`: an index into the plan's table of that name (`-1`: none).
 * - an array of strings: an enumeration; the word holds the index.
 */
export type FieldType = "int" | "us" | "node" | "link" | "vertex" | "name" | readonly string[];

/** Type of the variable-length body, which is encoded with the codec. */
export type BodyType = "none" | "value" | "text";

export type EventClass = "control" | "network" | "node";

export interface EventKindSchema {
	readonly id: number;
	readonly version: number;
	readonly class: EventClass;
	readonly summary: string;
	readonly fields: { readonly [field: string]: FieldType };
	readonly body: BodyType;
	readonly bodySummary?: string;
}

export const dropReasons = [
	"loss", // random loss on the link
	"corruption", // the checksum failed on arrival
	"cut", // the link went down while the message crossed it
	"partition", // a partition separated sender and receiver
	"noRoute", // no live path
	"queueFull", // the bandwidth queue was full
	"nodeDown", // the receiver was down on arrival
	"tooLarge", // over the message limit
	"command", // a `drop` command, or a link's filter
] as const;
export type DropReason = (typeof dropReasons)[number];

export const crashReasons = ["command", "exception", "hung", "outOfMemory"] as const;
export type CrashReason = (typeof crashReasons)[number];

export const directions = ["both", "forward", "backward"] as const;
export type Direction = (typeof directions)[number];

/**
 * `rule`: derived from another command with a role, pattern, duration, repetition or trigger. A replay derives it
 * again.
 */
export const commandOrigins = ["lab", "user", "watchdog", "rule"] as const;
export type CommandOrigin = (typeof commandOrigins)[number];

export const diskOperations = ["append", "put", "remove"] as const;
export const diskFailures = ["full", "readError", "notFound", "corrupt", "dead"] as const;
/** `wear`: random failure over time; `start`: the drive did not come back when its node restarted. */
export const driveFailureCauses = ["wear", "start", "command"] as const;
export type DriveFailureCause = (typeof driveFailureCauses)[number];
export const spanStatuses = ["ok", "error"] as const;
/** Whether the sender of a message waits for a reply to it. */
export const messageExpectations = ["nothing", "reply"] as const;
export const logLevels = ["debug", "info", "warn", "error"] as const;

const traceFields = { traceNode: "node", traceSequence: "int", spanNode: "node", spanSequence: "int" } as const;

export const eventSchema = {
	// --- control: faults and commands, applied before any node runs at the same time
	commandApplied: {
		id: 1,
		version: 2,
		class: "control",
		summary: "A command took effect.",
		fields: { commandSequence: "int", origin: commandOrigins },
		body: "text",
		bodySummary: "the command's canonical line",
	},
	commandRefused: {
		id: 2,
		version: 2,
		class: "control",
		summary: "A command had no effect, because it was not possible at that time.",
		fields: { commandSequence: "int", origin: commandOrigins },
		body: "text",
		bodySummary: "the command, a colon, and the reason",
	},
	nodeBooted: {
		id: 3,
		version: 1,
		class: "control",
		summary: "A node started, with empty memory and the data on its disk.",
		fields: { incarnation: "int" },
		body: "none",
	},
	nodeCrashed: {
		id: 4,
		version: 1,
		class: "control",
		summary: "A node crashed. Its memory is lost; synced data on its disk is kept.",
		fields: { incarnation: "int", reason: crashReasons },
		body: "text",
		bodySummary: "the error, or empty",
	},
	nodeRestarting: {
		id: 5,
		version: 1,
		class: "control",
		summary: "A node is starting and will be up at readyUs.",
		fields: { readyUs: "us" },
		body: "none",
	},
	nodePaused: {
		id: 6,
		version: 1,
		class: "control",
		summary: "A node was paused and kept its memory.",
		fields: {},
		body: "none",
	},
	nodeResumed: {
		id: 7,
		version: 1,
		class: "control",
		summary: "A paused node was resumed. It now handles the events that were waiting.",
		fields: {},
		body: "none",
	},
	nodeSlowed: {
		id: 8,
		version: 1,
		class: "control",
		summary: "A node's CPU now needs factorMilli / 1000 times as long.",
		fields: { factorMilli: "int" },
		body: "none",
	},
	diskWiped: { id: 9, version: 1, class: "control", summary: "A node's disks are empty.", fields: {}, body: "none" },
	diskLost: {
		id: 10,
		version: 1,
		class: "control",
		summary: "Disk operations that were not synced were lost in a crash.",
		fields: { lost: "int", torn: "int" },
		body: "none",
	},
	clockStepped: {
		id: 11,
		version: 1,
		class: "control",
		summary: "A node's clock was changed by deltaUs.",
		fields: { deltaUs: "us" },
		body: "none",
	},
	clockDriftChanged: {
		id: 12,
		version: 1,
		class: "control",
		summary: "The drift of a node's clocks is now driftPpm (positive: fast, negative: slow).",
		fields: { driftPpm: "int" },
		body: "none",
	},
	linkCut: {
		id: 13,
		version: 1,
		class: "control",
		summary: "A link was cut in this direction. Messages in transit on it are lost.",
		fields: { link: "link", direction: directions },
		body: "none",
	},
	linkHealed: {
		id: 14,
		version: 1,
		class: "control",
		summary: "A link works again. Messages that it held are sent on.",
		fields: { link: "link", direction: directions },
		body: "none",
	},
	linkClogged: {
		id: 15,
		version: 1,
		class: "control",
		summary: "A link holds its messages until it is healed.",
		fields: { link: "link", direction: directions },
		body: "none",
	},
	linkChanged: {
		id: 16,
		version: 1,
		class: "control",
		summary: "A property of a link was changed.",
		fields: { link: "link", direction: directions },
		body: "value",
		bodySummary: "{ property, value }, and restored: true if a heal reset it to the value of the lab",
	},
	networkPartitioned: {
		id: 17,
		version: 1,
		class: "control",
		summary: "Groups of nodes can no longer reach each other.",
		fields: {},
		body: "value",
		bodySummary: "node indexes, one array per group",
	},
	networkHealed: {
		id: 18,
		version: 1,
		class: "control",
		summary: "All links work again, and partitions are removed.",
		fields: {},
		body: "none",
	},
	asked: {
		id: 19,
		version: 1,
		class: "control",
		summary: "A node received a request from the user or the scenario.",
		fields: { askSequence: "int" },
		body: "text",
		bodySummary: "the line",
	},
	driveFailed: {
		id: 20,
		version: 1,
		class: "control",
		summary: "A drive failed permanently. Its data is lost.",
		fields: { drive: "int", cause: driveFailureCauses },
		body: "none",
	},
	partitionHealed: {
		id: 21,
		version: 1,
		class: "control",
		summary: "The partition ended. Faults of single links remain.",
		fields: {},
		body: "none",
	},
	diskSlowed: {
		id: 22,
		version: 1,
		class: "control",
		summary: "A node's disk operations now need factor times as long.",
		fields: { factor: "int" },
		body: "none",
	},
	diskFilled: {
		id: 23,
		version: 1,
		class: "control",
		summary: "A node's drives have no free space.",
		fields: {},
		body: "none",
	},
	diskFreed: {
		id: 24,
		version: 1,
		class: "control",
		summary: "A node's drives have their free space again.",
		fields: {},
		body: "none",
	},
	errorRateChanged: {
		id: 25,
		version: 1,
		class: "control",
		summary: "A node now answers errorPpm of a million requests at once with an error.",
		fields: { errorPpm: "int" },
		body: "none",
	},
	nodeSwitchedOn: {
		id: 26,
		version: 1,
		class: "control",
		summary: "A spare was switched on and will be up at readyUs.",
		fields: { readyUs: "us" },
		body: "none",
	},

	// --- network
	messageSent: {
		id: 32,
		version: 1,
		class: "network",
		summary: "A program sent a message.",
		fields: {
			sequence: "int",
			to: "node",
			name: "name",
			expects: messageExpectations,
			inReplyTo: "int",
			...traceFields,
		},
		body: "value",
		bodySummary: "the content of the message",
	},
	messageDelivered: {
		id: 33,
		version: 1,
		class: "network",
		summary: "A message was delivered (node is the receiver).",
		fields: { from: "node", sequence: "int", copy: "int", name: "name", inReplyTo: "int", sentUs: "us" },
		body: "none",
	},
	messageDropped: {
		id: 34,
		version: 1,
		class: "network",
		summary: "A message was lost (node is the sender).",
		fields: { sequence: "int", copy: "int", to: "node", name: "name", link: "link", reason: dropReasons },
		body: "none",
	},
	messageDuplicated: {
		id: 35,
		version: 1,
		class: "network",
		summary: "A link duplicated a message (node is the sender).",
		fields: { sequence: "int", copy: "int", link: "link" },
		body: "none",
	},
	messageHeld: {
		id: 36,
		version: 1,
		class: "network",
		summary: "A link holds a message until it is healed (node is the sender).",
		fields: { sequence: "int", copy: "int", link: "link" },
		body: "none",
	},
	messageForwarded: {
		id: 37,
		version: 1,
		class: "network",
		summary: "A switch or region forwarded a message (node is the sender).",
		fields: { sequence: "int", copy: "int", vertex: "vertex", link: "link" },
		body: "none",
	},

	// --- node: activity of programs
	timerFired: {
		id: 48,
		version: 1,
		class: "node",
		summary: "A timer fired. It follows the node's own clock.",
		fields: { name: "name", timerSequence: "int" },
		body: "none",
	},
	computeFinished: {
		id: 49,
		version: 1,
		class: "node",
		summary: "The CPU finished work that was requested at askedUs and started at startedUs.",
		fields: { askedUs: "us", startedUs: "us" },
		body: "none",
	},
	diskWritten: {
		id: 50,
		version: 1,
		class: "node",
		summary: "A write reached the drive's cache. It is synced after a later diskSynced event.",
		fields: { drive: "int", diskSequence: "int", operation: diskOperations },
		body: "value",
		bodySummary: "[path, bytes]",
	},
	diskSynced: {
		id: 51,
		version: 1,
		class: "node",
		summary: "All writes of the drive up to diskSequence are synced.",
		fields: { drive: "int", diskSequence: "int" },
		body: "none",
	},
	diskRead: {
		id: 52,
		version: 1,
		class: "node",
		summary: "A file was read.",
		fields: { drive: "int", diskSequence: "int", bytes: "int" },
		body: "text",
		bodySummary: "the path",
	},
	diskFailed: {
		id: 53,
		version: 2,
		class: "node",
		summary: "A disk operation failed.",
		fields: { drive: "int", diskSequence: "int", reason: diskFailures },
		body: "text",
		bodySummary: "the path",
	},
	spanStarted: {
		id: 54,
		version: 1,
		class: "node",
		summary: "A span started: a part of the work for a request (W3C trace context, with node and sequence as ids).",
		fields: {
			spanSequence: "int",
			name: "name",
			traceNode: "node",
			traceSequence: "int",
			parentNode: "node",
			parentSequence: "int",
		},
		body: "none",
	},
	spanFinished: {
		id: 55,
		version: 1,
		class: "node",
		summary: "A span ended.",
		fields: { spanSequence: "int", name: "name", status: spanStatuses, startedUs: "us" },
		body: "value",
		bodySummary: "attributes",
	},
	logLine: {
		id: 56,
		version: 1,
		class: "node",
		summary: "A program logged a line.",
		fields: { level: logLevels },
		body: "text",
		bodySummary: "the line",
	},
	measured: {
		id: 57,
		version: 1,
		class: "node",
		summary: "A program reported a measured value.",
		fields: { name: "name", value: "us" },
		body: "none",
	},
	answered: {
		id: 58,
		version: 1,
		class: "node",
		summary: "A node answered a request from the user or the scenario.",
		fields: { askSequence: "int" },
		body: "text",
		bodySummary: "the answer",
	},
	factStated: {
		id: 59,
		version: 1,
		class: "node",
		summary: "A program published a fact, for the views and the invariants of its service.",
		fields: { name: "name" },
		body: "value",
		bodySummary: "the fact",
	},
} as const satisfies { readonly [kind: string]: EventKindSchema };

export type EventKind = keyof typeof eventSchema;
export type EventFields<K extends EventKind> = keyof (typeof eventSchema)[K]["fields"] & string;

export const eventKinds = Object.keys(eventSchema) as readonly EventKind[];

/** Kind by id; holes are undefined. */
export const eventKindById: readonly (EventKind | undefined)[] = (() => {
	const byId: (EventKind | undefined)[] = [];
	for (const kind of eventKinds) byId[eventSchema[kind].id] = kind;
	return byId;
})();

/** Version of the whole table; increment it when a kind is added or changed. */
export const eventSchemaVersion = 5;
