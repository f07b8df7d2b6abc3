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
