/** Prepares and starts a branch of a live, recorded or scratch run. */
import type { CallRequest } from "../../../contract/calls.ts";
import { blockEvents } from "../../../core/log-sink.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { formatDurationUs, usMax } from "../../../shared/units.ts";
import { defaultTask } from "../../run/options.ts";
import type { RunTask } from "../../simulation/cluster-protocol.ts";
import type { LiveRun } from "./live-run.ts";
import { fingerprintOfTask, localTimestamp } from "./new-recording.ts";
import { isActive, type RunEntry, requireLive } from "./run-entry.ts";
import { withFastReplay } from "./run-launcher.ts";
import { type RunRegistry, sessionStartingError } from "./run-registry.ts";
import type { RunContext } from "./run-starts.ts";

/**
 * Starts a branch of a run; see `runs.fork` in the contract.
 * @param scenario the commands of a branch in the same session, with their times
 */
export async function forkRun(
	context: RunContext,
	request: CallRequest<"runs.fork">,
	scenario: readonly string[] = request.commands.map((line) => `${formatDurationUs(request.atUs)} ${line}`),
): Promise<RunEntry> {
	const { registry, launcher, library, fileReader, executor, nowMs } = context;
	const { runId, atUs, commands, untilUs, separate, speed, startPaused } = request;
	const parent = registry.get(runId);
	if (parent.scratch !== undefined) return forkScratch(context, parent, parent.scratch.title, request);
	await registry.limit.ensureLiveSlot({ replacedSession: separate ? null : parent.session });
	const { plan, seed, detail, labText, guide, live } = parent;
	const session = separate ? registry.uniqueSessionName(`${parent.session} branch`, context.owner) : parent.session;
	if (!separate) await stopWriters(registry, parent.session);
	if (separate && live !== null && !live.isOver) {
		requireReached(live, atUs);
		const baseTask = defaultTask({ plan, seed, executor, speed });
		const task: RunTask = {
			...baseTask,
			startPaused,
			commands: live.commands.filter((command) => command.atUs < atUs),
			untilUs: untilUs ?? live.task.untilUs,
			fork: { atUs, expected: null },
			initialCommands: commands.map((line) => ({ atUs, line })),
		};
		return launcher.reserveNameAndRecord(
			launcher.withNewSessionFile(task, { session, parent: runId, plan, seed, detail, labText, guide }),
		);
	}
	const task = await fileReader.query("prepareFork", {
		options: {
			path: library.pathOf(parent.session),
			branch: parent.branch,
			atUs,
			untilUs: untilUs ?? undefined,
			story: scenario,
			checkDepth: separate ? "full" : "structure",
			save: separate ? { path: library.pathOf(session), detail, createdMs: nowMs() } : null,
			executor,
			speed,
		},
	});
	return launcher.reserveNameAndRecord({
		session,
		parent: runId,
		plan,
		seed,
		detail,
		labText,
		guide,
		fingerprint: fingerprintOfTask(task, parent.fingerprint),
		task: withFastReplay({ ...task, startPaused }, (task.fork?.expected?.block ?? 0) * blockEvents),
	});
}

/** See `causes.branchWithout` in the contract. */
export async function forkWithoutFault(
	context: RunContext,
	{ runId, fault }: CallRequest<"causes.branchWithout">,
): Promise<RunEntry> {
	const { session, branch, live, scratch } = context.registry.get(runId);
	await live?.flush();
	const path = context.library.pathOf(session);
	const omission = scratch === undefined ? await context.fileReader.query("omitFault", { path, branch, fault }) : null;
	if (omission === null)
		throw new QuorateError("usage", "This fault cannot be left out", {
			advice: "Only a command of the scenario or of yours can.",
		});
	const request = { runId, atUs: omission.forkUs, commands: [], untilUs: null, separate: false, startPaused: true };
	const scenario = omission.commands.map(({ atUs, line }) => `${formatDurationUs(atUs)} ${line}`);
	return forkRun(context, { ...request, speed: "max" }, scenario);
}

/** Replays a scratch run into the main branch of a new library session. */
async function forkScratch(
	context: RunContext,
	parent: RunEntry,
	title: string,
	{ atUs, commands, untilUs, separate, speed, startPaused }: CallRequest<"runs.fork">,
): Promise<RunEntry> {
	const { registry, launcher, executor, nowMs } = context;
	if (!separate)
		throw new QuorateError("usage", "The run of a lesson cannot have branches", {
			advice: "Use “Explore with all tools” first.",
		});
	const { plan, seed, detail, labText, guide } = parent;
	// The workbench's run has usually ended, but its commands are still known.
	const live = parent.live ?? requireLive(parent);
	requireReached(live, atUs);
	if (untilUs !== null && untilUs < atUs)
		throw new QuorateError(
			"usage",
			`A branch from ${formatDurationUs(atUs)} is not possible: the run ends at ${formatDurationUs(untilUs)}`,
		);
	const task: RunTask = {
		...defaultTask({ plan, seed, executor, speed }),
		startPaused,
		commands: live.commands.filter((command) => command.atUs <= atUs || atUs === live.virtualUs),
		untilUs: untilUs ?? (atUs < plan.untilUs ? plan.untilUs : Math.min(usMax, atUs + plan.untilUs)),
		catchUpUs: atUs,
		initialCommands: commands.map((line) => ({ atUs, line })),
	};
	// A lesson's log stores this name, and its format has no combining marks in names.
	const plainTitle = title.normalize("NFC").replace(/\p{M}/gu, "-");
	const session = registry.uniqueSessionName(`${plainTitle} ${localTimestamp(nowMs())}`, context.owner);
	return launcher.reserveNameAndRecord(
		launcher.withNewSessionFile(task, { session, parent: null, plan, seed, detail, labText, guide }, title),
	);
}

/** A session file has one writer, so stop the current one before recording another branch. */
async function stopWriters(registry: RunRegistry, session: string): Promise<void> {
	const writers = registry.all.filter((entry) => entry.session === session && isActive(entry));
	await Promise.all(writers.map(({ live }) => live?.stop()));
	if (registry.isStarting(session)) throw sessionStartingError();
}

function requireReached({ virtualUs }: LiveRun, atUs: number): void {
	if (atUs > virtualUs)
		throw new QuorateError(
			"usage",
			`The run has only reached ${formatDurationUs(virtualUs)}, so no branch can begin at ${formatDurationUs(atUs)}`,
		);
}
