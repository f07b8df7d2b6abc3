/**
 * The replies of the workload `kafka`. Pure.
 *
 * @source Maelstrom, doc/workloads.md
 */
import type { Element, Outcome } from "../fact-names.ts";
import { excerpt } from "../json.ts";
import { type ReplyFields, readElement, readInteger, readList } from "../reply-fields.ts";

export type LogEntry = readonly [offset: number, message: Element];

/** Consumers begin at 0, so they could never reach a negative offset. */
function readOffset(value: unknown): number | undefined {
	const offset = readInteger(value);
	return offset !== undefined && offset >= 0 ? offset : undefined;
}

function readEntry(pair: unknown): LogEntry | undefined {
	if (!Array.isArray(pair) || pair.length !== 2) return undefined;
	const offset = readOffset(pair[0]);
	return offset === undefined ? undefined : [offset, readElement(pair[1])];
}

/** Null is an empty map, because Go writes one that way. */
function readMap<Value>(
	map: unknown,
	readValue: (value: unknown) => Value | undefined,
): readonly (readonly [string, Value])[] | undefined {
	if (typeof map !== "object" || Array.isArray(map)) return undefined;
	const entries: (readonly [string, Value])[] = [];
	for (const [key, item] of Object.entries(map ?? {})) {
		const value = readValue(item);
		if (value === undefined) return undefined;
		entries.push([excerpt(key, 40), value]);
	}
	return entries;
}

export const kafkaReplies: ReplyFields = {
	send: { name: "offset", expected: " with an integer of at least 0", read: readOffset },
	poll: {
		name: "msgs",
		expected: " with a map from keys to lists of [offset, message] pairs",
		read(value) {
			const msgs = readMap(value, (entries) => readList(entries, readEntry));
			return msgs && { msgs };
		},
	},
	list_committed_offsets: {
		name: "offsets",
		expected: " with a map from keys to integers",
		read(value) {
			const offsets = readMap(value, readInteger);
			return offsets && { offsets };
		},
	},
};

/** The offset of a successful `send`, or null. */
export const sentOffset = (outcome: Outcome | null): number | null =>
	outcome?.kind === "ok" && typeof outcome.value === "number" ? outcome.value : null;

/** The keys for which a successful `poll` returned messages; none for any other outcome. */
export function polledLogs(outcome: Outcome | null): readonly (readonly [key: string, entries: readonly LogEntry[]])[] {
	const value = outcome?.kind === "ok" ? outcome.value : null;
	if (typeof value !== "object" || value === null || !("msgs" in value)) return [];
	return value.msgs.filter(([, entries]) => entries.length > 0);
}

/** The result of a successful `list_committed_offsets`; empty for any other outcome. */
export function listedOffsets(outcome: Outcome | null): readonly (readonly [key: string, offset: number])[] {
	const value = outcome?.kind === "ok" ? outcome.value : null;
	return typeof value === "object" && value !== null && "offsets" in value ? value.offsets : [];
}
