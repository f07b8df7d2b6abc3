/**
 * Builds the task for a new branch of a saved session: replay up to the fork time, then apply new commands. The parent
 * branch stays in the file.
 */

import { hash } from "node:crypto";
import { basename } from "node:path";
import { LRUCache } from "lru-cache";
import { blockEvents } from "../../core/log-sink.ts";
import { registry } from "../../os/registry.ts";
import { withoutAttachmentId } from "../../shared/command/attachment-clause.ts";
import { parseScheduled } from "../../shared/command/command-grammar.ts";
import { withShortRequest } from "../../shared/command/line-display.ts";
import { QuorateError } from "../../shared/errors.ts";
import { ScenarioAttachments } from "../../shared/lab/scenario-attachments.ts";
import { withAttachments } from "../../shared/plan/attachments.ts";
import type { SourceFiles } from "../../shared/program/attached-files.ts";
import type { SessionDetail } from "../../shared/session/session.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { openSession, type Session } from "../session-store/reader.ts";
import type { ForkPoint, RunTask, Speed } from "../simulation/cluster-protocol.ts";
import { completePlan } from "./complete-plan.ts";
import { externalCommands } from "./external-commands.ts";
import { defaultTask, type ExecutorOverrides, executorOptionsFor, newSession } from "./options.ts";
import { changedPartNames } from "./parts.ts";
import { tryReproduce } from "./verify-session.ts";

export interface BranchOptions {
	readonly path: string;
	readonly branch: number;
	readonly atUs: number;
	/** Default: the end of the session. */
	readonly untilUs?: number | undefined;
	/** Commands of the new branch, such as `8s restart web-3`. */
	readonly story: readonly string[];
	/** The attachments that a `save` among them can take, as a lab carries them. */
	readonly files?: SourceFiles;
	/** Records into a separate file; null adds a branch to the session. */
	readonly save: {
		readonly path: string;
		readonly detail: SessionDetail;
		readonly createdMs: number;
		readonly replaces?: boolean;
	} | null;
	/** Default: full. The writer checks the whole file again before it adds a branch. */
	readonly checkDepth?: "structure" | "full";
	readonly executor: ExecutorOverrides;
	readonly speed: Speed;
}

/** Caches successful checks, so that not every new branch re-runs the whole session. */
const reproducibleCache = new LRUCache<string, true>({ max: 100 });

/**
 * Re-runs the branch if another version recorded it.
 * @throws QuorateError `session-outdated` if its events differ now
 */
export async function requireReproducible(session: Session, branch: number): Promise<void> {
	const changed = changedPartNames(session, registry);
	if (changed.length === 0) return;
	const lastDigest = [...session.blocks({ branch })].at(-1)?.digest;
	const key = hash(
		"sha256",
		JSON.stringify([session.header, session.planText, externalCommands(session, branch), lastDigest]),
	);
	if (
		!reproducibleCache.has(key) &&
		(await tryReproduce(session, branch, { registry, executor: executorOptionsFor("inline") })) === null
	)
		throw new QuorateError(
			"session-outdated",
			`${basename(session.path)} cannot be continued, because this has changed since it was saved: ${changed.join(", ")}`,
			{
				kept: "The file was not changed. You can still view and export it.",
			},
		);
	reproducibleCache.set(key, true);
}

export async function prepareFork(options: BranchOptions): Promise<RunTask> {
	const session = openSession(options.path, { depth: options.checkDepth ?? "full", completePlan });
	try {
		await requireReproducible(session, options.branch);
		return buildForkTask(session, options);
	} finally {
		session.close();
	}
}

function buildForkTask(
	session: Session,
	{ path, branch, atUs, untilUs, story, files, save, executor, speed }: BranchOptions,
): RunTask {
	const { header, labText } = session;
	const head = session.head(branch);
	if (atUs < 0 || atUs > head.untilUs) {
		throw new QuorateError(
			"usage",
			`${path} ends at ${formatDurationUs(head.untilUs)}, so no branch can begin at ${formatDurationUs(atUs)}`,
		);
	}
	const endUs = untilUs ?? Math.max(session.plan.untilUs, head.untilUs);
	if (endUs <= atUs)
		throw new QuorateError(
			"usage",
			`A branch from ${formatDurationUs(atUs)} is not possible: the run ends at ${formatDurationUs(endUs)}`,
		);
	const attachments = new ScenarioAttachments(files ?? new Map(), session.plan);
	const forkCommands = story
		.map((line) => parseScheduled(line, session.plan, atUs))
		.map((command) => ({ ...command, line: attachments.bind(command.line) }));
	const plan = withAttachments(session.plan, attachments.unpack(forkCommands));
	const tooEarlyCommand = forkCommands.find((command) => command.atUs < atUs);
	if (tooEarlyCommand !== undefined)
		throw new QuorateError(
			"usage",
			`"${withShortRequest(withoutAttachmentId(tooEarlyCommand.line))}" at ${formatDurationUs(tooEarlyCommand.atUs)} is earlier than the new branch at ${formatDurationUs(atUs)}`,
		);
	const { seed } = header;
	const task = defaultTask({ plan, seed, executor, speed });
	return {
		...task,
		commands: externalCommands(session, branch).filter((command) => command.atUs < atUs),
		untilUs: endUs,
		fork: { atUs, expected: lastBlockBefore(session, branch, atUs) },
		initialCommands: forkCommands,
		recording:
			save === null
				? { kind: "from-fork", path, parent: branch, name: "" }
				: {
						kind: "at-once",
						target: {
							kind: "create",
							path: save.path,
							replaces: save.replaces === true,
							session: newSession({
								plan,
								seed,
								labText,
								guide: session.guide(),
								detail: save.detail,
								executor: task.executor.name,
								createdMs: save.createdMs,
							}),
						},
					},
	};
}

function lastBlockBefore(session: Session, branch: number, atUs: number): ForkPoint["expected"] {
	let last: ForkPoint["expected"] = null;
	for (const { block, digest, untilUs, eventCount } of session.blocks({ branch })) {
		if (untilUs >= atUs || eventCount < blockEvents) break;
		last = { block, digest };
	}
	return last;
}
