/** Lists the crashes of all nodes of a region or shard as one fault, with one repair. Pure. */
import { formatCommand } from "../../../../../shared/command/command-format.ts";
import type { ActiveFault } from "../../../../../shared/overview/active-faults.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import type { NodeGroup } from "../../../../../shared/view/outline.ts";
import { strings } from "../../../../strings.ts";
import { singleFaults } from "../../status/fault-groups.ts";

const labels = strings.overview.faults;
/** With more crashes outside the groups, the single row that counts all crashes is shorter. */
const strayCrashesMax = 3;

export function mergeWholeGroups(
	faults: readonly ActiveFault[],
	groups: readonly NodeGroup[],
	plan: Plan,
): readonly ActiveFault[] {
	const crashes = singleFaults(faults).filter(({ kind }) => kind === "crash");
	const strayByNode = new Map(crashes.map((crash) => [crash.node, crash]));
	const merged: ActiveFault[] = [];
	// Largest first, because a region can contain other groups.
	for (const { id, title, nodes, isFolded } of groups.toSorted((a, b) => b.nodes.length - a.nodes.length)) {
		const members = nodes.flatMap((node) => strayByNode.get(node) ?? []);
		const [first] = members;
		if (first?.repair == null || nodes.length === 1 || members.length < nodes.length) continue;
		for (const node of nodes) strayByNode.delete(node);
		merged.push({
			...first,
			key: id,
			node: null,
			slots: members.flatMap(({ slots }) => slots),
			// The title of a folded group can be a plural.
			text: isFolded ? labels.foldedGroupDown(title) : labels.groupDown(title),
			repair: { ...first.repair, line: formatCommand({ kind: "restart", nodes }, plan) },
		});
	}
	if (merged.length === 0 || strayByNode.size > strayCrashesMax) return faults;
	return [...merged, ...strayByNode.values(), ...faults.filter(({ kind }) => kind !== "crash")];
}
