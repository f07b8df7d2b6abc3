/** Selects the events to mark on the overview of a run: faults and repairs. Pure. */
import { eventKinds, eventSchema } from "../../event-schema.ts";

export type RunMark = "fault" | "repair";

/** Control events that are neither faults nor repairs. A command is marked through the event that it causes. */
const unmarkedKindPattern = /^(command|asked$|answered$|nodeBooted$)/;
const repairKindPattern = /Restarting|Healed|Resumed/;

/** Returns null for event kinds that are not marked. */
export function runMarkOf(kind: string): RunMark | null {
	const eventKind = eventKinds.find((candidate) => candidate === kind);
	if (eventKind === undefined || eventSchema[eventKind].class !== "control" || unmarkedKindPattern.test(kind)) return null;
	return repairKindPattern.test(kind) ? "repair" : "fault";
}
