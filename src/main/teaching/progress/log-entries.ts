/**
 * The stored form of an action log: a set of timestamped entries, so that copies from several computers merge by union.
 * Pure.
 */
import { hexId } from "../../../contract/progress-calls.ts";
import { type Infer, z } from "../../../shared/encoding/schema.ts";
import { codeDigest } from "../../../teaching/lesson/exercise.ts";
import {
	type ActionLog,
	isProgramAction,
	lessonAction,
	logLimits,
	programActionGroup,
} from "../../../teaching/lesson/progress/action-log.ts";

/** The range of `Date`. */
export const wallMsMax = 8.64e15;
export const wallMs = z.int().min(0).max(wallMsMax);

/** `atMs` and `writer` identify and order the entries of a log. */
export const logEntry = z.strictObject({ atMs: wallMs, writer: hexId, action: lessonAction });
export type LogEntry = Infer<typeof logEntry>;

export const entryId = ({ atMs, writer }: LogEntry): string => `${atMs} ${writer}`;

/**
 * Timestamps are a hybrid logical clock: new entries sort after all known ones, even if this computer's clock is
 * behind.
 */
export function appendActions(
	entries: readonly LogEntry[],
	actions: ActionLog,
	{ writer, nowMs }: { readonly writer: string; readonly nowMs: number },
): readonly LogEntry[] {
	const firstMs = Math.max(nowMs, (entries.at(-1)?.atMs ?? 0) + 1);
	return compact([...entries, ...actions.map((action, index) => ({ atMs: firstMs + index, writer, action }))]);
}

/** Commutative, associative and idempotent. If an edited file reuses an id, the local entry stays. */
export function mergeEntries(local: readonly LogEntry[], incoming: readonly LogEntry[]): readonly LogEntry[] {
	const union = new Map([...incoming, ...local].map((entry) => [entryId(entry), entry]));
	return compact([...union.values()].sort((a, b) => a.atMs - b.atMs || (a.writer < b.writer ? -1 : 1)));
}

const compact = (entries: readonly LogEntry[]): readonly LogEntry[] =>
	withoutOldCode(withoutReplacedDrafts(entries), logLimits.codeVersions);

/** For each block, its last test that passed, and the kept code of that test. */
function findLastPassed(entries: readonly LogEntry[]): ActionLog {
	const actions = entries.map(({ action }) => action);
	const passed = actions.filter((action) => action.kind === "tested").filter(({ isPassed }) => isPassed);
	const lastTests = new Map(passed.map((test) => [programActionGroup(test), test]));
	const kept = actions.filter((action) => action.kind === "code").filter(({ isKept }) => isKept);
	return [...lastTests.values()].flatMap((test) => {
		const code = kept.findLast(({ block, text }) => block === test.block && test.digest.startsWith(codeDigest(text)));
		return code === undefined ? [test] : [test, code];
	});
}

/** Within a `programActionGroup`, an entry replaces the earlier ones with the same key. */
function replacementKey({ writer, action }: LogEntry): string {
	if (action.kind === "tested") return action.digest;
	return action.kind === "code" && action.isKept ? `kept ${action.text}` : writer;
}

/**
 * Keeps the latest `versionsMax` entries of a `programActionGroup` that are not replaced, and the last version that
 * passed. So typing does not grow a log, and the last text of another tab or computer survives.
 */
export function withoutOldCode(entries: readonly LogEntry[], versionsMax: number): readonly LogEntry[] {
	const lastPassed = new Set(findLastPassed(entries));
	const seenKeys = new Set<string>();
	const counts = new Map<string, number>();
	const isRetained = (entry: LogEntry): boolean => {
		const { action } = entry;
		if (!isProgramAction(action)) return true;
		const group = programActionGroup(action);
		const key = `${group} ${replacementKey(entry)}`;
		if (seenKeys.has(key)) return lastPassed.has(action);
		seenKeys.add(key);
		const count = (counts.get(group) ?? 0) + 1;
		counts.set(group, count);
		return count <= versionsMax || lastPassed.has(action);
	};
	return entries.toReversed().filter(isRetained).reverse();
}

/** Drops a draft if its writer's next entry is a draft of the same block. */
function withoutReplacedDrafts(entries: readonly LogEntry[]): readonly LogEntry[] {
	const latest = new Map<string, LogEntry>();
	const retained = new Set(entries);
	// Entries of programs are skipped, so that the result does not depend on whether they were dropped already.
	for (const entry of entries.filter(({ action }) => !isProgramAction(action))) {
		const previous = latest.get(entry.writer);
		if (
			previous?.action.kind === "draft" &&
			entry.action.kind === "draft" &&
			previous.action.block === entry.action.block
		)
			retained.delete(previous);
		latest.set(entry.writer, entry);
	}
	return [...retained];
}
