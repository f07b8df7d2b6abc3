/** Selects the events to mark on the overview of a run: faults and repairs. Pure. */
import { eventKinds, eventSchema } from "../../event-schema.ts";

export type RunMark = "fault" | "repair";

/** Control events without an effect of their own; a command is marked through the event that it causes. */
const unmarked = /^(command|asked$|answered$|nodeBooted$)/;
const repairs = /Restarting|Healed|Resumed/;

/** Returns null for event kinds that are not marked. */
export function runMarkOf(kind: string): RunMark | null {
	const eventKind = eventKinds.find((candidate) => candidate === kind);
	if (eventKind === undefined || eventSchema[eventKind].class !== "control" || unmarked.test(kind)) return null;
	return repairs.test(kind) ? "repair" : "fault";
}
