/** Counts the faults that took effect. Commands without effect, such as pausing a crashed node, are not counted. */
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { kindId, offsetOf } from "../../../src/shared/events/event-record.ts";
import { crashReasons, diskFailures, dropReasons, type EventKind } from "../../../src/shared/events/event-schema.ts";

const faultNames = [
	...["crash", "pause", "slow processor", "clock set", "clock drift"],
	...[
		"partition",
		"cut link",
		"link cut one way",
		"held messages",
		"message lost",
		"message lost on a cut link",
		"duplicate",
	],
	...["unsynced write lost", "torn write", "read error", "wiped disk"],
] as const;

/** Returns the name of the fault that an event represents, or null. */
type Classifier = (words: Int32Array, start: number) => string | null;

function fieldReader(kind: EventKind, name: string): (words: Int32Array, start: number) => number {
	const offset = offsetOf(kind as never, name as never);
	return (words, start) => words[start + offset] as number;
}

const [readCrashReason, readDirection, readDriftPpm, readFactorMilli, readDropReason, readTornCount, readDiskFailure] =
	[
		fieldReader("nodeCrashed", "reason"),
		fieldReader("linkCut", "direction"),
		fieldReader("clockDriftChanged", "driftPpm"),
		fieldReader("nodeSlowed", "factorMilli"),
		fieldReader("messageDropped", "reason"),
		fieldReader("diskLost", "torn"),
		fieldReader("diskFailed", "reason"),
	];
const faultNameByDropReason: { readonly [reason: number]: string } = {
	[dropReasons.indexOf("loss")]: "message lost",
	[dropReasons.indexOf("cut")]: "message lost on a cut link",
	[dropReasons.indexOf("partition")]: "message lost on a cut link",
};

const classifiers: { readonly [kind in EventKind]?: Classifier } = {
	nodeCrashed: (words, start) => (readCrashReason(words, start) === crashReasons.indexOf("command") ? "crash" : null),
	nodePaused: () => "pause",
	nodeSlowed: (words, start) => (readFactorMilli(words, start) > 1_000 ? "slow processor" : null),
	clockStepped: () => "clock set",
	clockDriftChanged: (words, start) => (readDriftPpm(words, start) !== 0 ? "clock drift" : null),
	networkPartitioned: () => "partition",
	linkCut: (words, start) => (readDirection(words, start) === 0 ? "cut link" : "link cut one way"),
	linkClogged: () => "held messages",
	messageDropped: (words, start) => faultNameByDropReason[readDropReason(words, start)] ?? null,
	messageDuplicated: () => "duplicate",
	diskLost: (words, start) => (readTornCount(words, start) > 0 ? "torn write" : "unsynced write lost"),
	diskFailed: (words, start) =>
		readDiskFailure(words, start) === diskFailures.indexOf("readError") ? "read error" : null,
	diskWiped: () => "wiped disk",
};

const classifierByKindId = new Map(
	(Object.keys(classifiers) as EventKind[]).map((kind) => [kindId(kind), classifiers[kind] as Classifier]),
);

export class FaultTally implements EventObserver {
	readonly kindIds: ReadonlySet<number> = new Set(classifierByKindId.keys());
	readonly #counts = new Map<string, number>();

	onEvent(words: Int32Array, start: number): void {
		const fault = classifierByKindId.get(words[start] as number)?.(words, start) ?? null;
		if (fault !== null) this.#counts.set(fault, (this.#counts.get(fault) ?? 0) + 1);
	}

	/** Names of the faults that occurred fewer than `minCount` times. */
	rarerThan(minCount: number): readonly string[] {
		return faultNames.filter((fault) => (this.#counts.get(fault) ?? 0) < minCount);
	}
}
