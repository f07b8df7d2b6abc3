/**
 * LRU cache of sessions open for reading and of the indexes of their logs. A file that is still being written is
 * refreshed incrementally when it has more committed events than were read.
 */

import type { ServiceRegistry } from "../../core/node-api.ts";
import { QuorateError } from "../../shared/errors.ts";
import { completePlan } from "../run/complete-plan.ts";
import { PastNodes } from "../run/past-nodes.ts";
import { fingerprintOf, type LogLocation, type OpenLog } from "../session-store/log-location.ts";
import { openSession, type Session } from "../session-store/reader.ts";
import { AccountIndex } from "./account-index.ts";
import { DensityIndex } from "./density.ts";
import { StateIndex } from "./state-index.ts";
import { ProgramSteps } from "./steps/program-steps.ts";
import { TimelineIndex } from "./timeline-index.ts";
import { TraceIndex } from "./traces.ts";

interface OpenFile {
	readonly path: string;
	readonly salvage: boolean;
	session: Session;
}

/** What the status, the time bar and the drawing read. */
interface ScreenIndexes {
	readonly account: AccountIndex;
	readonly density: DensityIndex;
	readonly stateIndex: StateIndex;
}

interface LogIndexes extends ScreenIndexes {
	readonly key: string;
	readonly timeline: TimelineIndex;
	readonly traces: TraceIndex;
	readonly programSteps: ProgramSteps;
	readonly pastNodes: PastNodes;
}

/** Indexes that stay behind a live run, never ahead of their account. They have no file open. */
interface Trail {
	readonly path: string;
	readonly branch: number;
	readonly fingerprint: string;
	readonly indexes: ScreenIndexes;
}

const filesMax = 6;
const indexedLogsMax = 4;

export class OpenLogs {
	readonly #registry: ServiceRegistry;
	/** Most recently used first. */
	#files: OpenFile[] = [];
	#indexes: LogIndexes[] = [];
	/** It outlasts `forget`, because the file is released whenever a branch begins. */
	#trail: Trail | null = null;
	/** By path. A file is opened again when it gets an attachment, and its indexes see the new one through their plan. */
	readonly #attachments = new Map<string, Map<string, Uint8Array>>();

	constructor(registry: ServiceRegistry) {
		this.#registry = registry;
	}

	/** @throws QuorateError as `openSession` does, or `usage` for an unknown branch */
	open(location: LogLocation): OpenLog {
		const file = this.#getOrOpenFile(location);
		this.#requireSameSession(file, location);
		const log = findBranchLog(file.session, location.branch);
		if (log !== undefined && isUpToDate(log, location)) return log;
		this.#reopen(file);
		this.#requireSameSession(file, location);
		const reopenedLog = findBranchLog(file.session, location.branch);
		if (reopenedLog === undefined) throw new QuorateError("usage", `Branch ${location.branch} cannot be read`);
		return reopenedLog;
	}

	/** Rejects a file that was replaced by another session, to which the cached indexes do not apply. */
	#requireSameSession({ session, path }: OpenFile, { fingerprint }: LogLocation): void {
		if (fingerprint === undefined || fingerprintOf(session.header) === fingerprint) return;
		this.forget(path);
		throw new QuorateError("session-not-found", `The file of this run was replaced by another session`, {
			kept: "Neither session was changed.",
			advice: "Open it from the start screen.",
		});
	}

	/** The cached indexes of a log, created on first use. */
	indexesFor(location: LogLocation, log: OpenLog): LogIndexes {
		const key = `${location.branch} ${location.path}`;
		const cached = this.#indexes.find((candidate) => candidate.key === key);
		const indexes = cached ?? this.#createIndexes(key, log, this.#takeTrailing(location, log));
		this.#indexes = [indexes, ...this.#indexes.filter((candidate) => candidate !== indexes)];
		for (const evicted of this.#indexes.splice(indexedLogsMax)) closeReruns(evicted);
		return indexes;
	}

	/** The indexes that a branch of this log takes over, because no index can go back. They replace those of another log. */
	trailingIndexesFor({ path, branch }: LogLocation, log: OpenLog): ScreenIndexes {
		const fingerprint = fingerprintOf(log.session.header);
		const indexes = this.#findTrail({ path, branch, fingerprint }) ?? this.#createScreenIndexes(log);
		this.#trail = { path, branch, fingerprint, indexes };
		return indexes;
	}

	forget(path: string): void {
		for (const file of this.#files) if (file.path === path) file.session.close();
		this.#files = this.#files.filter((file) => file.path !== path);
		for (const indexes of this.#indexes) if (indexes.key.endsWith(` ${path}`)) closeReruns(indexes);
		this.#indexes = this.#indexes.filter(({ key }) => !key.endsWith(` ${path}`));
	}

	close(): void {
		for (const { session } of this.#files.splice(0)) session.close();
	}

	#findTrail({ path, branch, fingerprint }: Omit<Trail, "indexes">): ScreenIndexes | undefined {
		const trail = this.#trail;
		return trail?.path === path && trail.branch === branch && trail.fingerprint === fingerprint
			? trail.indexes
			: undefined;
	}

	#takeTrailing({ path, branch }: LogLocation, { session }: OpenLog): ScreenIndexes | undefined {
		const info = session.branches.find((candidate) => candidate.branch === branch);
		if (info === undefined || info.parent === null) return undefined;
		const indexes = this.#findTrail({ path, branch: info.parent, fingerprint: fingerprintOf(session.header) });
		if (indexes === undefined || indexes.account.untilUs > info.forkUs) return undefined;
		this.#trail = null;
		return indexes;
	}

	#createScreenIndexes(log: OpenLog): ScreenIndexes {
		const { plan } = log.session;
		return {
			account: new AccountIndex(plan, this.#registry),
			density: new DensityIndex(plan),
			stateIndex: new StateIndex(log, this.#registry),
		};
	}

	#createIndexes(key: string, log: OpenLog, shared = this.#createScreenIndexes(log)): LogIndexes {
		const { plan } = log.session;
		return {
			key,
			...shared,
			timeline: new TimelineIndex(plan, shared),
			traces: new TraceIndex(),
			programSteps: new ProgramSteps(plan, this.#registry),
			pastNodes: new PastNodes(this.#registry),
		};
	}

	#getOrOpenFile({ path, salvage }: LogLocation): OpenFile {
		const cached = this.#files.find((file) => file.path === path && file.salvage === salvage);
		const file = cached ?? this.#openFile(path, salvage);
		this.#files = [file, ...this.#files.filter((candidate) => candidate !== file)];
		for (const evicted of this.#files.splice(filesMax)) evicted.session.close();
		return file;
	}

	#openFile(path: string, salvage: boolean): OpenFile {
		const isUsed = (used: string): boolean =>
			this.#trail?.path === used ||
			this.#files.some((file) => file.path === used) ||
			this.#indexes.some(({ key }) => key.endsWith(` ${used}`));
		for (const known of this.#attachments.keys()) if (!isUsed(known)) this.#attachments.delete(known);
		const attachments = this.#attachments.get(path) ?? new Map<string, Uint8Array>();
		this.#attachments.set(path, attachments);
		return {
			path,
			salvage,
			session: openSession(path, {
				damaged: salvage ? "prefix" : "refuse",
				depth: "structure",
				completePlan(plan, labText) {
					for (const [id, bytes] of plan.attachments ?? []) attachments.set(id, bytes);
					return { ...completePlan(plan, labText), attachments };
				},
			}),
		};
	}

	#reopen(file: OpenFile): void {
		const refreshed = file.session.refresh();
		if (refreshed !== null) {
			file.session = refreshed;
			return;
		}
		const { session } = this.#openFile(file.path, file.salvage);
		file.session.close();
		file.session = session;
	}
}

function closeReruns({ programSteps, pastNodes, timeline }: LogIndexes): void {
	timeline.close();
	programSteps.close();
	pastNodes.close();
}

function isUpToDate({ session, branch, eventCount }: OpenLog, { committedEvents, isFinished }: LogLocation): boolean {
	return eventCount >= committedEvents && (isFinished !== true || session.head(branch).finished);
}

function findBranchLog(session: Session, branch: number): OpenLog | undefined {
	const match = session.branches.find((candidate) => candidate.branch === branch);
	return match === undefined ? undefined : { session, branch, eventCount: match.head.eventCount };
}
