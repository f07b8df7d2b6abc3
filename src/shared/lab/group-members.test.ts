import { expect, test } from "vitest";
import type { Plan } from "../plan/plan.ts";
import { compileLab } from "./compile.ts";

function compile(group: string): Plan {
	const text = `id: a
title: A
shows: A.
duration: 1s
regions:
  - { name: east, latency: 1ms, position: [0.2, 0.5] }
  - { name: west, latency: 2ms }
nodes:
  - { name: "db-{n}", region: east, latency: 7ms, ${group} }
links:
  - { between: [east, west], latency: 40ms }
`;
	return compileLab({ text, fileName: "lab.yaml", services: [] }).plan;
}

test("a group with skipped numbers still has its count of nodes", () => {
	expect(compile("count: 3, skip: [2]").nodes.map(({ name }) => name)).toEqual(["db-1", "db-3", "db-4"]);
});

test("a member has its own position, and the latency of its own region", () => {
	const members = "[{ number: 2, region: west, position: [1, 0] }, { number: 9, region: west }]";
	const { nodes, links } = compile(`count: 2, members: ${members}`);
	expect(nodes.map(({ region, position }) => [region, position])).toEqual([
		[0, undefined],
		[1, [1, 0]],
	]);
	expect(links.slice(0, 2).map(({ name, forward }) => [name, forward.floorUs])).toEqual([
		["db-1--east", 7_000],
		["db-2--west", 2_000],
	]);
});

test.each([
	["[{ number: 2, region: south }]", "unknown region: south"],
	["[{ number: 2 }, { number: 2 }]", "duplicate member: 2"],
	["[{ number: 2, region: null }]", "db-2 has no links"],
])("the members %s are an error", (members, message) => {
	expect(() => compile(`count: 2, members: ${members}`)).toThrow(message);
});
