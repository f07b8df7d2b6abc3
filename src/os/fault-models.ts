/**
 * The faults under which an invariant is not promised, from "Guarantees" in docs/reference/os. A search draws them only
 * on request.
 */
import type { FaultKind } from "../shared/search/fault-kinds.ts";

const crashes: readonly FaultKind[] = ["crash", "powerCut", "wipe", "fullDisk"];
const losses: readonly FaultKind[] = ["partition", "isolate", "cut", "oneWay", "loss", "drop", "failRequests"];
const stalls: readonly FaultKind[] = ["pause", "clog", "slow", "slowDisk"];
/** A delayed message is overtaken, even on a FIFO link. */
const disorder: readonly FaultKind[] = ["delay", "duplicate"];
const clockFaults: readonly FaultKind[] = ["clock", "drift"];

/** By the name of an invariant, or by the prefix of all invariants of a service. */
export const excludedFaults: { readonly [invariant: string]: readonly FaultKind[] } = {
	"broadcast.everyoneIsTold": [...crashes, ...losses],
	"coupling.": crashes,
	"deadlock.": [...crashes, ...losses, ...disorder],
	"election.": [...losses, ...stalls, ...disorder],
	"gossip.everyoneLearns": crashes,
	"maelstrom.": ["wipe", "fullDisk"],
	"membership.noFalseDeath": [...losses, ...stalls, "delay"],
	"mutex.everyoneEnters": [...crashes, ...losses, ...disorder],
	"mutex.messagesAsInTheBook": [...crashes, ...losses, ...disorder],
	"snapshot.": [...crashes, ...losses, ...disorder],
	"time.": clockFaults,
	"time.skewLimited": [...crashes, ...losses, ...stalls],
};

export function faultsExcludedFor(invariant: string): readonly FaultKind[] {
	return Object.entries(excludedFaults).flatMap(([name, kinds]) =>
		name === invariant || (name.endsWith(".") && invariant.startsWith(name)) ? kinds : [],
	);
}
