/** Lists, quantities and verbs as the sentences about commands write them. Pure. */
import { ppmPerPercent } from "../text/quantities.ts";
import { formatThousands } from "../units.ts";
import type { TypedTargets } from "./descriptor.ts";

export function joinWithAnd(parts: readonly string[]): string {
	return parts.length < 2 ? parts.join("") : `${parts.slice(0, -1).join(", ")} and ${parts.at(-1)}`;
}

export const percentText = (ratio: number): string => `${Number((ratio * 100).toFixed(2))}%`;

/** Without its sign: `200 ppm`, or from one percent `12.5%`. */
export function driftAmountText(driftPpm: number): string {
	const amountPpm = Math.abs(driftPpm);
	return amountPpm < ppmPerPercent ? `${formatThousands(amountPpm)} ppm` : `${amountPpm / ppmPerPercent}%`;
}

/** A `describe` function whose verb agrees with the number of targets. */
export function agreeing(singular: string, plural: string): (subject: string, typed: TypedTargets["nodes"]) => string {
	return (subject, { nodes }) => `${subject} ${nodes.length > 1 ? plural : singular}`;
}
