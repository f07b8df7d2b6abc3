/** Turns the commands that users gave during a run into scenario lines. Runs on a reader thread. */

import { scenarioLine } from "../../shared/command/command-grammar.ts";
import { kindId, offsetOf } from "../../shared/events/event-record.ts";
import { kindOf } from "../session-store/log-location.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

const linesMax = 100_000;
const refusedKindId = kindId("commandRefused");
const sequenceWord = offsetOf("commandRefused", "commandSequence");

/** Leaves out refused commands, and those of the lab, which may be hidden faults. */
export async function manualCommandLines(context: ScanContext): Promise<readonly string[]> {
	const { session, branch } = context.log();
	const commands = [...session.commands(branch)].filter(({ origin }) => origin === "user").slice(0, linesMax);
	const refused = new Set<number | undefined>();
	// The commands table does not say whether a command was refused; the events at its time do.
	for (const atUs of new Set(commands.map((command) => command.atUs)))
		await scanInSlices(context, { fromUs: atUs, toUs: atUs + 1 }, (event) => {
			if (kindOf(event) === refusedKindId) refused.add(event.words[event.start + sequenceWord]);
			return false;
		});
	return commands.filter(({ sequence }) => !refused.has(sequence)).map(scenarioLine);
}
