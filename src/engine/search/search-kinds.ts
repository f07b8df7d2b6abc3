/** The kinds of faults that a search or a test draws if neither the user nor the lab selects any. Pure. */

import type { Plan } from "../../shared/plan/plan.ts";
import type { FaultKind } from "../../shared/search/fault-kinds.ts";
import type { ServiceTables } from "../context.ts";
import { canTolerate } from "../services/fault-models.ts";

const losses: readonly FaultKind[] = ["partition", "isolate", "cut", "oneWay", "loss", "drop"];
const stalls: readonly FaultKind[] = ["pause", "clog"];

/** The order determines the faults of each seed. */
const usualKinds: readonly FaultKind[] = [
	"crash",
	"pause",
	"partition",
	"isolate",
	"cut",
	"oneWay",
	"clog",
	"loss",
	"delay",
	"drop",
];

export interface SearchTargets {
	readonly plan: Plan;
	readonly nodes: readonly string[];
}

/** The usual kinds that all these invariants tolerate at all these nodes. */
export function toleratedKinds(
	services: ServiceTables,
	invariants: readonly string[],
	{ plan, nodes }: SearchTargets,
): readonly FaultKind[] {
	return usualKinds.filter((kind) =>
		invariants.every((invariant) => canTolerate(services, invariant, { kind, nodes }, plan)),
	);
}

/**
 * By the start of an invariant's name. The marks of assignments that were handed out depend on this table, so it must
 * not follow corrections of the fault models.
 */
const leftOutOfTests: { readonly [prefix: string]: readonly FaultKind[] } = {
	"broadcast.everyoneIsTold": ["crash", ...losses],
	"coupling.": ["crash"],
	"deadlock.": ["crash", ...losses, "delay"],
	"election.": [...losses, ...stalls, "delay"],
	"gossip.everyoneLearns": ["crash"],
	"membership.noFalseDeath": [...losses, ...stalls, "delay"],
	"mutex.everyoneEnters": ["crash", ...losses, "delay"],
	"mutex.messagesAsInTheBook": ["crash", ...losses, "delay"],
	"snapshot.": ["crash", ...losses, "delay"],
	"time.skewLimited": ["crash", ...losses, ...stalls],
};

export function testKinds(invariants: readonly string[]): readonly FaultKind[] {
	const leftOut = Object.entries(leftOutOfTests).flatMap(([prefix, kinds]) =>
		invariants.some((invariant) => invariant.startsWith(prefix)) ? kinds : [],
	);
	return usualKinds.filter((kind) => !leftOut.includes(kind));
}
