/** Selects the events to mark on the overview of a run: faults and repairs. Pure. */
import { eventKinds, eventSchema } from "../../events/event-schema.ts";

export type RunMark = "fault" | "repair";

/** Control events that are neither faults nor repairs. A command is marked through the event that it causes. */
const unmarkedKindPattern = /^(command|asked$|answered$|nodeBooted$)/;
const repairKindPattern = /Restarting|Healed|Resumed/;

const marksByKind: ReadonlyMap<string, RunMark> = new Map(
	eventKinds
		.filter((kind) => eventSchema[kind].class === "control" && !unmarkedKindPattern.test(kind))
		.map((kind) => [kind, repairKindPattern.test(kind) ? "repair" : "fault"]),
);

/** Returns null for event kinds that are not marked. */
export const runMarkOf = (kind: string): RunMark | null => marksByKind.get(kind) ?? null;
