/** Names several nodes in little room: "web-1, 2, 4…50". Pure. */
import { groupAdjacent, groupBy } from "../../shared/group-by.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { stateTimelineStrings as strings } from "./strings.ts";

const rangeLengthMin = 3;

function listNumbers(numbers: readonly string[]): string {
	return groupAdjacent(numbers, (a, b) => a !== "" && Number(b) - Number(a) === 1)
		.map((run) => (run.length >= rangeLengthMin ? `${run[0]}…${run.at(-1)}` : run.join(", ")))
		.join(", ");
}

/** From the most exact wording to the shortest. */
export function nameNodes(plan: Plan, nodes: readonly number[]): readonly [string, ...string[]] {
	const names = nodes.map((node) => plan.nodes[node]?.name ?? `#${node}`);
	const split = names.map((name) => {
		const stem = name.replace(/\d{1,9}$/, "");
		return { stem, number: name.slice(stem.length) };
	});
	const families = groupBy(split, ({ stem, number }) => `${stem} ${number === ""}`);
	const exact = families.map((family) => family[0].stem + listNumbers(family.map(({ number }) => number))).join(", ");
	if (names.length === 1) return [exact];
	const prefixes = [...new Set(split.map(({ stem }) => stem.split("-", 1).join("")))];
	const counted = prefixes.length === 1 ? [`${names.length} × ${prefixes[0]}`] : [];
	return [exact, ...counted, strings.nodeCount(names.length, plan)];
}
