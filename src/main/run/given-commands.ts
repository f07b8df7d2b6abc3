/** The commands of a recorded branch that do not come from its lab's scenario. */
import type { RecordedCommand } from "../../core/kernel.ts";
import type { Session } from "../session-store/reader.ts";

/** The user and watchdog commands needed to reproduce a branch. */
export function givenCommands(session: Session, branch: number): RecordedCommand[] {
	const given: RecordedCommand[] = [];
	for (const { atUs, line, origin } of session.commands(branch)) if (origin !== "lab") given.push({ atUs, line, origin });
	return given;
}
