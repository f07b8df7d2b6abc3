/**
 * The facts from which `leader of` finds a leader. The kernel cannot import services, so they are listed here by name;
 * a test compares the list with the services. Runs depend on this list: a change needs a new engine version, unless it
 * only adds a fact that no existing plan has. Pure.
 */
import type { Plan } from "./plan.ts";

/**
 * A fact's name and the value of its field `role` with which a node claims to lead. Null: the fact is an election win,
 * and the latest counts.
 */
export const leaderRoleByFact: ReadonlyMap<string, string | null> = new Map([
	["raft.server", "leader"],
	["pair.role", "active"],
	["election.won", null],
	["db.role", "primary"],
	["program.leader", null],
]);

export function hasLeaders({ names }: Pick<Plan, "names">): boolean {
	return names.some((name) => leaderRoleByFact.has(name));
}
