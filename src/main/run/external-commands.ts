/**
 * The external commands of a recorded branch: those from the user or the watchdog, not from the lab's scenario or
 * derived from a rule.
 */
import type { RecordedCommand } from "../../core/kernel.ts";
import type { LogSource } from "../session-store/log-location.ts";

/** Together with the plan and the seed, these commands reproduce the branch. */
export function externalCommands(session: LogSource, branch: number): RecordedCommand[] {
	const commands: RecordedCommand[] = [];
	for (const { atUs, line, origin } of session.commands(branch))
		if (origin === "user" || origin === "watchdog") commands.push({ atUs, line, origin });
	return commands;
}
