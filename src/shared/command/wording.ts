/** Lists, quantities and verbs as the sentences about commands write them. Pure. */
import { formatDurationText } from "../units.ts";
import type { TypedTargets } from "./descriptor.ts";

export function joinWithAnd(parts: readonly string[]): string {
	return parts.length < 2 ? parts.join("") : `${parts.slice(0, -1).join(", ")} and ${parts.at(-1)}`;
}

export const percentText = (ratio: number): string => `${Number((ratio * 100).toFixed(2))}%`;

/** Three decimals tell a fault from the messages around it. */
export function timeText(us: number): string {
	if (us < 1_000_000) return `${Number((us / 1_000).toFixed(1))} ms`;
	return us < 180_000_000 ? `${Number((us / 1_000_000).toFixed(3))} s` : formatDurationText(us);
}

/** A `describe` function whose verb agrees with the number of targets. */
export function agreeing(singular: string, plural: string): (subject: string, typed: TypedTargets["nodes"]) => string {
	return (subject, { nodes }) => `${subject} ${nodes.length > 1 ? plural : singular}`;
}
