/** Builds the fact table that a service view receives, for view model tests. */
import type { FactEntry } from "../../../src/shared/projection/latest-facts.ts";
import { tinyPlan } from "../kernel/tiny-plan.ts";

type FactRow = readonly [node: string, fact: string, value: FactEntry["value"], atUs?: number];

/** @param nodes service names by node name */
export function factTableBuilder(nodes: { readonly [name: string]: readonly string[] }) {
	const nodeNames = Object.keys(nodes);
	const services = new Map(
		Object.values(nodes)
			.flat()
			.map((name) => [name, {} as never]),
	);
	const plan = tinyPlan(
		{
			nodes: Object.fromEntries(
				Object.entries(nodes).map(([name, serviceNames]) => [name, { services: [...serviceNames] }]),
			),
			links: [],
		},
		services,
	);
	/** As in the real fact table, a later fact replaces an earlier one with the same node, name and key. */
	return (facts: readonly FactRow[], { down = [] as readonly string[] } = {}) => {
		const names = [...new Set(facts.map(([, name]) => name))];
		const entries = new Map<string, FactEntry>();
		for (const [index, [node, name, value, atUs = 0]] of facts.entries()) {
			const hasKey = typeof value === "object" && value !== null && "key" in value;
			const key = hasKey ? String(value.key) : "";
			const entryId = `${node} ${name} ${key}`;
			entries.delete(entryId);
			entries.set(entryId, { node: nodeNames.indexOf(node), name: names.indexOf(name), key, index, atUs, value });
		}
		return {
			plan,
			atUs: 0,
			facts: [...entries.values()],
			statusOf: (node: number) => (down.includes(nodeNames[node] ?? "") ? ("down" as const) : ("up" as const)),
			nameOf: ({ name }: FactEntry) => names[name] ?? "",
		};
	};
}
