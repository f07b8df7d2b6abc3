import { expect, test } from "vitest";
import { StateList, statesMax } from "./state-list.ts";

test("an endless run stays bounded, and keeps its one brief split brain without inventing another", () => {
	const list = new StateList();
	const splitUs = 1_234;
	for (let atUs = 0; atUs < 20 * statesMax; atUs++) {
		const leads = (node: number): boolean => atUs === splitUs || atUs % 2 === node;
		const nodes = [0, 1].map((node) => (leads(node) ? ({ text: "", isLeading: true } as const) : { text: "" }));
		list.add({ atUs, nodes, problem: "" });
	}
	const { items } = list;
	expect(items.length).toBeLessThanOrEqual(statesMax);
	const splits = items.flatMap(({ atUs, nodes }, position) =>
		nodes.every(({ isLeading }) => isLeading) ? [[atUs, items[position + 1]?.atUs]] : [],
	);
	expect(splits).toEqual([[splitUs, splitUs + 1]]);
});

test("thinning keeps the exact start and end of each command", () => {
	const list = new StateList();
	const startsUs = Array.from({ length: 500 }, (_, i) => 7 + 31 * i);
	for (let atUs = 0; atUs < 10 * statesMax; atUs++) {
		const startUs = startsUs.find((each) => each <= atUs && atUs < each + 3);
		const activity = startUs === undefined ? {} : ({ activity: { kind: "command", id: String(startUs) } } as const);
		list.add({ atUs, nodes: [{ text: "", ...activity }, { text: String(atUs) }], problem: "" });
	}
	const edges = list.items.filter(({ nodes }, i, all) => i > 0 && nodes[0] !== all[i - 1]?.nodes[0]);
	expect(list.items.length).toBeLessThan(2 * statesMax);
	expect(edges.map(({ atUs }) => atUs)).toEqual(startsUs.flatMap((startUs) => [startUs, startUs + 3]));
});
