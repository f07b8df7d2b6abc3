/**
 * The faults under which an invariant is not promised, from "Guarantees" in docs/reference/os. A search draws them only
 * on request.
 */
import { type FaultCategory, type FaultKind, faultKindInfo, faultKinds } from "../shared/search/fault-kinds.ts";

const kindsOf = (category: FaultCategory): readonly FaultKind[] =>
	faultKinds.filter((kind) => faultKindInfo[kind].category === category);

const crashes = kindsOf("crash");
const losses = kindsOf("loss");
const stalls = kindsOf("stall");
const disorder = kindsOf("disorder");
const clockFaults = kindsOf("clock");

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
