/** Lists the commands that users gave during a run. Runs on a reader thread. */

import { manualCommandsMax } from "../../contract/log-calls.ts";
import { kindId, offsetOf } from "../../shared/events/event-record.ts";
import type { ScheduledCommand } from "../../shared/plan/plan.ts";
import { kindOf } from "../session-store/log-location.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

const refusedKindId = kindId("commandRefused");
const sequenceWord = offsetOf("commandRefused", "commandSequence");

/** Leaves out refused commands, and those of the lab, which may be hidden faults. */
export async function manualCommands(context: ScanContext): Promise<readonly ScheduledCommand[]> {
	const { session, branch } = context.log();
	const commands = [...session.commands(branch)].filter(({ origin }) => origin === "user").slice(0, manualCommandsMax);
	const refused = new Set<number | undefined>();
	// The commands table does not say whether a command was refused; the events at its time do.
	for (const atUs of new Set(commands.map((command) => command.atUs)))
		await scanInSlices(context, { fromUs: atUs, toUs: atUs + 1 }, (event) => {
			if (kindOf(event) === refusedKindId) refused.add(event.words[event.start + sequenceWord]);
			return false;
		});
	return commands.filter(({ sequence }) => !refused.has(sequence)).map(({ atUs, line }) => ({ atUs, line }));
}
