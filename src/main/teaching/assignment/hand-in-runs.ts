/**
 * Verifies the recorded runs in a hand-in (the file that a student submits). Each answer claims to have been given at a
 * "run point": a lab setup, seed, command list and time. The recording must contain that point, and must replay
 * exactly. Discrepancies become flags, which are warnings for the teacher.
 */

import { DigestChain, toHex } from "../../../core/digest.ts";
import type { LessonSimulator } from "../../../engine/lesson/lesson-simulator.ts";
import { registry } from "../../../os/registry.ts";
import { decode } from "../../../shared/codec.ts";
import { canonicalLine } from "../../../shared/command/command-grammar.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { bodyOf, offsetOf, recordLengthWord } from "../../../shared/events/event-record.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { runIdentity } from "../../../shared/plan/run-identity.ts";
import { formatDurationText } from "../../../shared/time-text.ts";
import type { Flag } from "../../../teaching/assignment/marked-hand-in.ts";
import type { RunPoint } from "../../../teaching/lesson/progress/simulation.ts";
import { sha256 } from "../../files/hash.ts";
import { externalCommands } from "../../run/external-commands.ts";
import { changedPartNames } from "../../run/parts.ts";
import { atUsOf, idOf, kindOf } from "../../session-store/log-location.ts";
import type { Session } from "../../session-store/reader.ts";
import { findFirstDifference, type RecordedLog } from "./compare-replay.ts";
import { flagDamage } from "./hand-in-file.ts";
import type { RunReference } from "./hand-in-logs.ts";
import type { Recordings } from "./recordings.ts";

/** A reference to a recording, with the run point that an answer claims for it. */
export interface ClaimedRun extends RunReference {
	readonly point: RunPoint;
}

function readRecording(session: Session, branch: number): RecordedLog {
	const blocks = [...session.blocks({ branch })];
	return {
		eventCount: session.head(branch).eventCount,
		digests: blocks.map(({ digest }) => Buffer.from(digest).toString("hex")),
		events: session.events({ branch }),
		lastUs: blocks.at(-1)?.untilUs ?? 0,
	};
}

const sequenceOffsets = {
	applied: offsetOf("commandApplied", "commandSequence"),
	refused: offsetOf("commandRefused", "commandSequence"),
};

/** Compares the stored command list with the command events. @returns the first command that only one of them has */
function findUnmatchedCommand(session: Session, branch: number): string | null {
	const listedCommands = new Map([...session.commands(branch)].map((command) => [command.sequence, command]));
	const describe = (line: string, atUs: number): string => `${line} at ${formatDurationText(atUs)}`;
	for (const event of session.events({ branch })) {
		const kind = kindOf(event);
		if (kind !== idOf.commandApplied && kind !== idOf.commandRefused) continue;
		const { words, start } = event;
		const sequence = words[
			start + (kind === idOf.commandApplied ? sequenceOffsets.applied : sequenceOffsets.refused)
		] as number;
		const line = String(decode(bodyOf(words, start)));
		const atUs = atUsOf(event);
		const command = listedCommands.get(sequence);
		if (command === undefined || command.atUs !== atUs || !line.startsWith(command.line)) return describe(line, atUs);
		listedCommands.delete(sequence);
	}
	const [unmatched] = listedCommands.values();
	return unmatched === undefined ? null : describe(unmatched.line, unmatched.atUs);
}

function mismatchFlag(session: Session, branch: number, firstMismatchIndex: number): Flag {
	const command = findUnmatchedCommand(session, branch);
	if (command !== null)
		return {
			kind: "commands",
			reason: `The commands in the file do not give these events. The first that does not fit: ${command}.`,
		};
	const [event] = session.events({ branch, fromIndex: firstMismatchIndex });
	const timeText = event === undefined ? "at the end" : `from ${formatDurationText(atUsOf(event))} on`;
	return { kind: "events", reason: `Events in the file were changed: ${timeText}, the run gives other ones.` };
}

/** True if the recording has the point's seed, and the same user commands before the point's time. */
function containsPoint(session: Session, { branch, point }: Pick<ClaimedRun, "branch" | "point">, plan: Plan): boolean {
	const formatAppliedCommands = (commands: RunPoint["commands"]): string =>
		commands
			.filter(({ atUs }) => atUs < point.atUs)
			.toSorted((a, b) => a.atUs - b.atUs)
			.map(({ atUs, line }) => `${atUs} ${canonicalLine(line, plan)}`)
			.join("\n");
	return (
		session.header.seed === point.seed &&
		formatAppliedCommands(point.commands) ===
			formatAppliedCommands(externalCommands(session, branch).filter(({ origin }) => origin === "user"))
	);
}

export interface RunVerification {
	readonly flags: readonly Flag[];
	/**
	 * False if the student saw a different run than this version of Quorate produces. The teacher must then mark the
	 * answers that depend on it.
	 */
	readonly isUsable: boolean;
}

export interface VerifyContext {
	readonly recordings: Recordings;
	readonly simulator: LessonSimulator;
	/** Expressions to evaluate during the run. See `SimulationRequest`. */
	readonly watch: readonly string[];
}

/**
 * Recomputes the run's final digest from its stored events.
 * @returns null if events are missing, or do not match the stored digests
 */
function recomputeDigest(session: Session, branch: number): string | null {
	const chain = new DigestChain(session.header.digestHeader, sha256);
	const blockDigests: string[] = [];
	for (const { words, start } of session.events({ branch }))
		if (chain.add(words, start, words[start + recordLengthWord] as number))
			blockDigests.push(toHex(chain.closeBlock()));
	if (chain.openBlockEventCount > 0) blockDigests.push(toHex(chain.value()));
	return blockDigests.join() === readRecording(session, branch).digests.join() ? toHex(chain.value()) : null;
}

/** The fast path: marking simulates the run anyway, and students with the same run share its cached digest. */
function matchesSimulation(
	session: Session,
	{ branch, point }: ClaimedRun,
	{ simulator, watch }: VerifyContext,
): boolean {
	const { untilUs } = session.head(branch);
	const recordedCommands = externalCommands(session, branch);
	if (untilUs > Math.max(point.atUs, session.plan.untilUs) || recordedCommands.some(({ origin }) => origin !== "user"))
		return false;
	// The cache is keyed by commands as they were typed, whereas the file stores their canonical form.
	const pointAsTyped = { ...point, atUs: untilUs };
	const endPoint = containsPoint(session, { branch, point: pointAsTyped }, session.plan)
		? pointAsTyped
		: {
				...pointAsTyped,
				seed: session.header.seed,
				commands: recordedCommands.map(({ atUs, line }) => ({ atUs, line })),
			};
	return recomputeDigest(session, branch) === simulator.digestAt(endPoint, watch);
}

/** @returns null if the recording replays exactly and contains the points of all claims */
function findDiscrepancy(session: Session, claims: readonly ClaimedRun[], context: VerifyContext): Flag | null {
	const lastClaim = claims.at(-1) as ClaimedRun;
	const { run, branch, point } = lastClaim;
	const { labId, labVersion, seed } = session.header;
	// The digest covers the lab's id and version. They affect no event, so the recording's values are used.
	const plan = { ...context.simulator.planOf(point.setup), labId, labVersion };
	if (!matchesSimulation(session, lastClaim, context)) {
		const firstMismatchIndex = findFirstDifference({
			plan,
			seed,
			commands: externalCommands(session, branch),
			recorded: readRecording(session, branch),
		});
		if (firstMismatchIndex !== null) return mismatchFlag(session, branch, firstMismatchIndex);
	}
	// Many questions are about the same point of a run.
	const distinctClaims = new Map(
		claims.map((claim) => [JSON.stringify([claim.point.seed, claim.point.atUs, claim.point.commands]), claim]),
	);
	return [...distinctClaims.values()].every((claim) => containsPoint(session, claim, plan))
		? null
		: { kind: "commands", reason: `Run ${run + 1} is not the run that the answers describe.` };
}

function versionMismatch(session: Session, changedComponents: readonly string[]): RunVerification {
	const { run, header } = session;
	const reason = `Run ${run + 1} (${header.labId}) cannot be repeated, because this differs in your Quorate: ${changedComponents.join(", ")}. Mark the questions about it yourself.`;
	return { flags: [{ kind: "version", reason }], isUsable: false };
}

function verifySession(session: Session, claims: readonly ClaimedRun[], context: VerifyContext): RunVerification {
	const { run, point } = claims.at(-1) as ClaimedRun;
	const plan = context.simulator.planOf(point.setup);
	const changedComponents = changedPartNames(session, registry);
	// Only the labs of the assignment are run, whatever the file contains.
	if (runIdentity(plan) !== runIdentity(session.plan)) {
		const isAssignedLab =
			point.setup.labText === undefined ? plan.labId === session.plan.labId : point.setup.labText === session.labText;
		if (isAssignedLab) return versionMismatch(session, [...changedComponents, "the setup of the lab"]);
		return {
			flags: [{ kind: "assignment", reason: `Run ${run + 1} (${session.header.labId}) is none of this assignment.` }],
			isUsable: false,
		};
	}
	if (session.damage !== null) return { flags: flagDamage(session), isUsable: changedComponents.length === 0 };
	try {
		const flag = findDiscrepancy(session, claims, context);
		if (flag === null) return { flags: [], isUsable: true };
		if (changedComponents.length === 0) return { flags: [flag], isUsable: true };
	} catch (error) {
		// A newer version may have commands that this one does not know.
		if (!(error instanceof QuorateError) || error.code !== "command-invalid") throw error;
		return versionMismatch(session, [...changedComponents, "the commands"]);
	}
	return versionMismatch(session, changedComponents);
}

/** @param claims at least one, all about the same recording, in the order of the lesson */
export function verifyRun(claims: readonly ClaimedRun[], context: VerifyContext): RunVerification {
	return context.recordings.use((claims[0] as ClaimedRun).run, (session) => verifySession(session, claims, context));
}
