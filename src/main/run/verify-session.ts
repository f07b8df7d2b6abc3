/**
 * Verifies a session: re-executes a branch and finds the first differing event, as precisely as the file's detail level
 * allows. If changed services produce other events, their nodes are played back from the file and only the rest are
 * re-executed (core/playback-executor.ts). The file is read on the calling thread; the re-execution has its own.
 */
import type { ServiceRegistry } from "../../core/node-api.ts";
import { isNeededForPlayback, type PlaybackRecording } from "../../core/playback-executor.ts";
import { digestBytes, type RecordedRun, type Verification } from "../../core/verify.ts";
import { differingResults, readStoredResult } from "../../shared/check/result.ts";
import { deserialiseError, QuorateError } from "../../shared/errors.ts";
import { decodeRecord, RecordBuffer, recordLengthWord, recordNodeWord } from "../../shared/events/event-record.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { programService } from "../../shared/program/program.ts";
import { eventText } from "../../shared/projection/event-text.ts";
import { formatTimestamp } from "../../shared/time-text.ts";
import type { Session } from "../session-store/reader.ts";
import { ClusterClient } from "../simulation/cluster-client.ts";
import type { ExecutorOptions } from "../simulation/cluster-protocol.ts";
import { watchInlineHandlers } from "../simulation/inline-watchdog.ts";
import { externalCommands } from "./external-commands.ts";
import { changedParts, hasCheckRuleChanged, kernelPart, sandboxPart } from "./parts.ts";

/** A mismatch between the file (`recorded`) and the re-execution (`repeated`). Null means no event. */
export interface EventDifference {
	/** The first event known to differ. */
	readonly index: number;
	/** False if earlier events, which the file does not store, may differ too. */
	readonly exact: boolean;
	/** The earliest event that can differ. */
	readonly fromIndex: number;
	readonly recorded: string | null;
	readonly repeated: string | null;
}

/** Why a run cannot be re-executed at all. The file's integrity was checked when it was opened. */
export type Obstacle =
	/** The kernel has changed, which affects every event. */
	| "kernel"
	/** Every node uses a service that has changed. */
	| "services"
	/** A service has changed, and playing back its nodes needs detail `full`. */
	| "detail"
	/** A service has changed, and its nodes have too many events to play back. */
	| "size"
	/** The session comes from a newer version, with unknown lab features. */
	| "later";

export const obstacleMessages: { readonly [obstacle in Obstacle]: string } = {
	kernel: "the simulator has changed since",
	services: "all its nodes use services that have changed since",
	detail: "a service has changed since, and the file does not have every event",
	size: "a service has changed since, and the run is too long to verify the other nodes",
	later: "it was saved by a newer version of Quorate",
};

export type BranchVerification =
	| { readonly kind: "same"; readonly branch: number; readonly events: number; readonly digest: string }
	/** The nodes in `leftOut` were played back because their services have changed; all events match. */
	| {
			readonly kind: "partly";
			readonly branch: number;
			readonly events: number;
			readonly digest: string;
			readonly leftOut: readonly string[];
	  }
	/** All events match. The checks in `ids` have different results, but their rules have changed since the run. */
	| {
			readonly kind: "rulesChanged";
			readonly branch: number;
			readonly events: number;
			readonly digest: string;
			readonly ids: readonly string[];
			/** For each of them: "no-lost-write (saved as passed, now failed)". */
			readonly changes: readonly string[];
	  }
	| { readonly kind: "notRun"; readonly branch: number; readonly events: number; readonly obstacle: Obstacle }
	| { readonly kind: "empty"; readonly branch: number }
	| { readonly kind: "differs"; readonly branch: number; readonly difference: EventDifference }
	/** All events match, but the checks in `ids` have different results. */
	| { readonly kind: "verdicts"; readonly branch: number; readonly ids: readonly string[] };

/** `nothing`: no event was re-executed. */
export type VerifyResult = "same" | "partly" | "nothing" | "differs";

/** Combines the results of all branches of a session. */
export function overallResult(results: readonly BranchVerification[]): VerifyResult {
	if (results.some(({ kind }) => kind === "differs" || kind === "verdicts")) return "differs";
	if (results.every(({ kind }) => kind === "same")) return "same";
	return results.some(({ kind }) => kind === "same" || kind === "partly" || kind === "rulesChanged")
		? "partly"
		: "nothing";
}

/** How much can be re-executed: all nodes except `leftOut`, or nothing. */
type Coverage = { readonly leftOut: readonly number[] } | { readonly obstacle: Obstacle };

function determineCoverage(session: Session, registry: ServiceRegistry): Coverage {
	const { plan, header, unknownFields } = session;
	const changed = new Set(changedParts(session, registry).map(({ part }) => part));
	if (unknownFields.length > 0) return { obstacle: "later" };
	if (changed.has(kernelPart)) return { obstacle: "kernel" };
	if (changed.has(sandboxPart)) changed.add(programService);
	const leftOut = plan.nodes.flatMap(({ services }, node) =>
		services.some(({ service }) => changed.has(service)) ? [node] : [],
	);
	if (leftOut.length === plan.nodes.length) return { obstacle: "services" };
	return leftOut.length > 0 && header.detail !== "full" ? { obstacle: "detail" } : { leftOut };
}

/** @throws QuorateError `session-unsupported` if an unchanged service rejects its options */
function requireValidOptions({ path, plan }: Session, registry: ServiceRegistry, leftOut: readonly number[]): void {
	for (const { service, config } of plan.nodes
		.filter((_, node) => !leftOut.includes(node))
		.flatMap(({ services }) => services)) {
		try {
			registry.get(service)?.configure(config);
		} catch (error) {
			throw new QuorateError(
				"session-unsupported",
				`${path} cannot be run again: invalid options for the service ${service}: ${(error as Error).message}`,
				{
					kept: "The file was not changed, and you can still view it.",
				},
			);
		}
	}
}

/** Limits the memory for played-back records. */
const playbackWordsMax = 100_000_000;

/** Collects the records of `nodes` for playback. @returns undefined if they exceed `playbackWordsMax` */
function collectPlayback(session: Session, branch: number, nodes: readonly number[]): PlaybackRecording | undefined {
	const playbackNodes = new Set(nodes);
	const records: Int32Array[] = [];
	let buffer = new RecordBuffer();
	let totalWords = 0;
	const flushBuffer = (): void => {
		records.push(buffer.words.slice(0, buffer.length));
		buffer = new RecordBuffer();
	};
	for (const { words, start } of session.events({ branch })) {
		if (!playbackNodes.has(words[start + recordNodeWord] as number) || !isNeededForPlayback(words, start)) continue;
		const length = words[start + recordLengthWord] as number;
		totalWords += length;
		if (totalWords > playbackWordsMax) return undefined;
		buffer.append(words, start, length);
		if (buffer.length > 1_000_000) flushBuffer();
	}
	flushBuffer();
	return { nodes, records };
}

function loadRecordedRun(session: Session, branch: number): RecordedRun {
	const { eventCount, untilUs, finished } = session.head(branch);
	const blockDigests: Uint8Array[] = [];
	let lastUs = 0;
	for (const block of session.blocks({ branch })) {
		blockDigests.push(block.digest);
		lastUs = block.untilUs;
	}
	const digests = new Uint8Array(blockDigests.length * digestBytes);
	for (const [index, digest] of blockDigests.entries()) digests.set(digest, index * digestBytes);
	return {
		plan: session.plan,
		seed: session.header.seed,
		commands: externalCommands(session, branch),
		eventCount,
		untilUs: finished ? untilUs : lastUs,
		finished,
		digests,
	};
}

export interface VerifyOptions {
	readonly registry: ServiceRegistry;
	readonly executor: ExecutorOptions;
	readonly onProgress?: (events: number) => void;
}

/**
 * Re-runs a branch that another version recorded. Most changes to a service affect only some of its runs.
 * @returns null if the events differ, or if this version cannot run the plan
 * @throws QuorateError `not-here` if only this host cannot run it
 */
export async function tryReproduce(
	session: Session,
	branch: number,
	options: VerifyOptions,
): Promise<Extract<Verification, { kind: "same" }> | null> {
	if (session.unknownFields.length > 0) return null;
	const recorded = loadRecordedRun(session, branch);
	try {
		const verification = await reexecute(recorded, options);
		return verification.kind === "same" ? verification : null;
	} catch (error) {
		// Includes failed assertions: an old plan can lack services, options or names that this version relies on.
		if (error instanceof QuorateError && error.code !== "not-here") return null;
		throw error;
	}
}

/** The result for a branch whose events all match. */
function compareCheckResults(
	session: Session,
	branch: number,
	match: Extract<Verification, { kind: "same" }>,
	registry: ServiceRegistry,
): BranchVerification {
	const { finished, verdicts } = session.head(branch);
	const { events, digest } = match;
	const ids = finished ? differingResults(verdicts, match.verdicts) : [];
	if (ids.length === 0) return { kind: "same", branch, events, digest };
	const unexplainedIds = ids.filter((id) => !hasCheckRuleChanged(session, id, registry));
	if (unexplainedIds.length > 0) return { kind: "verdicts", branch, ids: unexplainedIds };
	const changes = ids.map((id) => {
		const saved = verdicts.find((verdict) => verdict.id === id);
		const present = match.verdicts.find((verdict) => verdict.id === id);
		return saved && present ? `${id} (saved as ${readStoredResult(saved, true)}, now ${present.result})` : id;
	});
	return { kind: "rulesChanged", branch, events, digest, ids, changes };
}

/** @throws QuorateError if the re-execution fails */
export async function verifyBranch(
	session: Session,
	branch: number,
	options: VerifyOptions,
): Promise<BranchVerification> {
	const { eventCount } = session.head(branch);
	if (eventCount === 0) return { kind: "empty", branch };
	const match =
		changedParts(session, options.registry).length > 0 ? await tryReproduce(session, branch, options) : null;
	if (match !== null) return compareCheckResults(session, branch, match, options.registry);
	const coverage = determineCoverage(session, options.registry);
	if ("obstacle" in coverage) return { kind: "notRun", branch, events: eventCount, obstacle: coverage.obstacle };
	const { leftOut } = coverage;
	requireValidOptions(session, options.registry, leftOut);
	const played = leftOut.length === 0 ? undefined : collectPlayback(session, branch, leftOut);
	if (leftOut.length > 0 && played === undefined)
		return { kind: "notRun", branch, events: eventCount, obstacle: "size" };
	const verification = await reexecute({ ...loadRecordedRun(session, branch), played }, options);
	switch (verification.kind) {
		case "differs":
			return { kind: "differs", branch, difference: firstDifference(session, branch, verification) };
		case "otherLength":
			return { kind: "differs", branch, difference: lengthDifference(session, branch, verification) };
		case "same": {
			const { events, digest } = verification;
			// Check results are not compared: a changed service may evaluate its invariants differently.
			if (played !== undefined)
				return {
					kind: "partly",
					branch,
					events,
					digest,
					leftOut: leftOut.map((node) => session.plan.nodes[node]?.name ?? ""),
				};
			return compareCheckResults(session, branch, verification, options.registry);
		}
	}
}

function reexecute(recorded: RecordedRun, { executor, onProgress }: VerifyOptions): Promise<Verification> {
	return new Promise((resolve, reject) => {
		let stopWatchdog = (): void => {};
		const end = (settle: () => void): void => {
			stopWatchdog();
			settle();
		};
		const client = new ClusterClient(
			{ kind: "verify", recorded, executor },
			{
				onMessage(message) {
					if (message.kind === "verifyProgress") onProgress?.(message.events);
					else if (message.kind === "verified") end(() => resolve(message.verification));
					else if (message.kind === "failed") end(() => reject(deserialiseError(message.error)));
				},
				onDeath(death) {
					const reason = death.reason === "outOfMemory" ? "ran out of memory" : `failed: ${death.error.message}`;
					end(() =>
						reject(new QuorateError("verify-differs", `the repeated run ${reason}, but the saved run did not`)),
					);
				},
			},
		);
		if (executor.name !== "inline") return;
		stopWatchdog = watchInlineHandlers(client, executor, ({ node, step, atUs }, failure) => {
			const name = recorded.plan.nodes[node]?.name ?? `node ${node}`;
			const symptom = failure === "hung" ? "does not respond" : "uses too much memory";
			const error = new QuorateError(
				"verify-differs",
				`the repeated run ${symptom} at ${formatTimestamp(atUs)}, in handler ${step} of ${name}, but the saved run did not`,
			);
			void client.terminate().then(() => reject(error));
		});
	});
}

// --- locating the first difference

interface RecordSlice {
	readonly words: Int32Array;
	readonly start: number;
	readonly length: number;
}

function describeRecord(record: RecordSlice | undefined, plan: Plan): string | null {
	if (record === undefined) return null;
	const event = decodeRecord(record.words, record.start);
	return typeof event === "string" ? event : `${formatTimestamp(event.atUs)}  ${eventText(event, plan)}`;
}

function areRecordsEqual(a: RecordSlice, b: RecordSlice): boolean {
	if (a.length !== b.length) return false;
	for (let i = 0; i < a.length; i++) if (a.words[a.start + i] !== b.words[b.start + i]) return false;
	return true;
}

function splitRecords(words: Int32Array): RecordSlice[] {
	const records: RecordSlice[] = [];
	for (let start = 0; start < words.length;) {
		const length = words[start + recordLengthWord] as number;
		records.push({ words, start, length });
		start += length;
	}
	return records;
}

function firstDifference(
	session: Session,
	branch: number,
	{ firstIndex, eventCount, words }: Verification & { readonly kind: "differs" },
): EventDifference {
	const { plan } = session;
	const repeatedRecords = splitRecords(words);
	const toIndex = firstIndex + eventCount - 1;
	let firstUnmatchedIndex = firstIndex;
	for (const { index, words: stored, start } of session.events({ branch, fromIndex: firstIndex, toIndex })) {
		const recorded: RecordSlice = { words: stored, start, length: stored[start + recordLengthWord] as number };
		const repeated = repeatedRecords[index - firstIndex];
		if (repeated === undefined || !areRecordsEqual(recorded, repeated)) {
			return {
				index,
				exact: index === firstUnmatchedIndex,
				fromIndex: firstUnmatchedIndex,
				recorded: describeRecord(recorded, plan),
				repeated: describeRecord(repeated, plan),
			};
		}
		firstUnmatchedIndex = index + 1;
	}
	return { index: toIndex, exact: false, fromIndex: firstUnmatchedIndex, recorded: null, repeated: null };
}

function lengthDifference(
	session: Session,
	branch: number,
	verification: Verification & { readonly kind: "otherLength" },
): EventDifference {
	const { recordedEvents, repeatedEvents, lastUs } = verification;
	const index = Math.min(recordedEvents, repeatedEvents);
	if (repeatedEvents > recordedEvents)
		return {
			index,
			exact: true,
			fromIndex: index,
			recorded: null,
			repeated: `another event, by ${formatTimestamp(lastUs)}`,
		};
	for (const { words, start } of session.events({ branch, fromIndex: index, toIndex: index })) {
		return {
			index,
			exact: true,
			fromIndex: index,
			recorded: describeRecord({ words, start, length: words[start + recordLengthWord] as number }, session.plan),
			repeated: null,
		};
	}
	return {
		index,
		exact: true,
		fromIndex: index,
		recorded: "an event that the file does not have in full",
		repeated: null,
	};
}
