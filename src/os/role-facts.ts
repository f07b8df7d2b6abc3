/**
 * The facts by which services say who leads and who is suspected: the window, exports and "run until a leader" read
 * them by this.
 */
import { NodeRoleResolver } from "../shared/projection/node-roles.ts";
import { electionWon } from "./elections/fact-names.ts";
import { opinionChanged } from "./membership/fact-names.ts";
import { leaderElected, serverState } from "./raft/fact-names.ts";

export const serviceStanding = new NodeRoleResolver({
	elected: [electionWon, leaderElected],
	roles: [serverState],
	opinions: [opinionChanged],
});
