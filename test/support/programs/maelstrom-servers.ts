/** Correct single-copy servers of Maelstrom's log and transaction workloads, for `runWorkload`. */
import type { Handler } from "./maelstrom-run.ts";

type Offsets = { readonly [key: string]: number };

/** The freedoms that the workload `kafka` leaves to a server. */
export interface LogStyle {
	readonly firstOffset?: number;
	readonly offsetStep?: number;
	/** Of all keys together. */
	readonly messagesPerPollMax?: number;
	/** Added to a committed offset when it is listed. */
	readonly listedAhead?: number;
	/** Listed for a key without a commit. Without it, the key is left out. */
	readonly uncommitted?: number;
	/** Writes empty lists and maps as null. */
	readonly isGo?: boolean;
}

export function logServer(style: LogStyle = {}): Handler {
	const { firstOffset = 0, offsetStep = 1, messagesPerPollMax = 1_000, listedAhead = 0, uncommitted, isGo } = style;
	const logs = new Map<unknown, (readonly [number, unknown])[]>();
	const committed = new Map<string, number>();
	const mapOf = (entries: readonly (readonly [string, unknown])[]): object | null =>
		isGo && entries.length === 0 ? null : Object.fromEntries(entries);

	function poll(offsets: Offsets): object | null {
		let room = messagesPerPollMax;
		return mapOf(
			Object.entries(offsets).map(([key, from]) => {
				const entries = (logs.get(key) ?? []).filter(([offset]) => offset >= from).slice(0, room);
				room -= entries.length;
				return [key, isGo && entries.length === 0 ? null : entries];
			}),
		);
	}

	return ({ type, key, msg, offsets, keys }) => {
		if (type === "poll") return { msgs: poll(offsets as Offsets) };
		if (type === "send") {
			const log = logs.get(key) ?? [];
			const offset = firstOffset + offsetStep * log.length;
			logs.set(key, [...log, [offset, msg]]);
			return { offset };
		}
		if (type === "commit_offsets") {
			for (const [name, offset] of Object.entries(offsets as Offsets)) committed.set(name, offset + listedAhead);
			return {};
		}
		const listed = (keys as string[]).map((name) => [name, committed.get(name) ?? uncommitted] as const);
		return { offsets: mapOf(listed.filter(([, offset]) => offset !== undefined)) };
	};
}

/** Serves both transaction workloads. */
export function transactionServer(): Handler {
	const values = new Map<number, unknown>();
	return ({ txn }) => ({
		txn: (txn as [string, number, unknown][]).map(([kind, key, value]) => {
			if (kind === "r") return [kind, key, values.get(key) ?? null];
			values.set(key, kind === "w" ? value : [...((values.get(key) as unknown[] | undefined) ?? []), value]);
			return [kind, key, value];
		}),
	});
}
