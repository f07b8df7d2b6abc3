/**
 * Recovers the run behind a format 1 answer. That format referred to a session file instead of logging the student's
 * commands.
 */
import { logLimits, type RecoveredRun } from "../../teaching/lesson/progress/action-log.ts";
import type { Session } from "../session-store/reader.ts";
import { externalCommands } from "./external-commands.ts";

/** @returns null if the session has no such branch, or too many commands */
export function recoverRun(
	session: Session,
	{ branch, atUs }: { readonly branch: number; readonly atUs: number },
): RecoveredRun | null {
	if (!session.branches.some((known) => known.branch === branch)) return null;
	const commands = externalCommands(session, branch).flatMap((command) =>
		command.origin === "user" && command.atUs <= atUs ? [{ atUs: command.atUs, line: command.line }] : [],
	);
	if (commands.length > logLimits.commands) return null;
	// Format 1 times include the events at that microsecond; the engine's times exclude them.
	return { seed: session.header.seed, commands, atUs: Math.min(atUs + 1, session.plan.untilUs) };
}
