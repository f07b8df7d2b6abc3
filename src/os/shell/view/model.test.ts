import { expect, test } from "vitest";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { readLaptops } from "./model.ts";

const names = ["shell.line", "shell.words"];
const plan = {
	names,
	nodes: [
		{ name: "server", services: [{ service: "store" }] },
		{ name: "laptop", services: [{ service: "shell" }] },
	],
} as unknown as Plan;
const entry = (name: string, key: string, value: FactEntry["value"], index = 0): FactEntry => ({
	node: 1,
	name: names.indexOf(name),
	key,
	index,
	atUs: index,
	value,
});
const shell = (facts: readonly FactEntry[]) => readLaptops({ plan, facts, nameOf: ({ name }) => names[name] ?? "" });

test("lists a laptop's commands in input order with their output, and ignores other nodes", () => {
	const words = [
		{ word: "open", usage: "open FILE", means: "Opens a file.", options: [{ name: "from", values: ["a"] }] },
	];
	const [laptop, ...others] = shell([
		entry("shell.line", "10", { key: "10", line: "ls", answer: null, ok: true, span: 4, tookUs: 0 }, 9),
		// As in sessions of format 1, which have no `tookUs`.
		entry("shell.line", "2", { key: "2", line: "opne", answer: "no command", ok: false, span: 0 }, 5),
		entry("shell.words", "", { words }, 1),
	]);
	expect(others).toEqual([]);
	expect(laptop?.name).toBe("laptop");
	expect(laptop?.commands).toEqual(words);
	expect(laptop?.history).toEqual([
		{ key: "2", line: "opne", output: "no command", ok: false, span: 0, durationUs: 0, atUs: 5, eventIndex: 5 },
		{ key: "10", line: "ls", output: null, ok: true, span: 4, durationUs: 0, atUs: 9, eventIndex: 9 },
	]);
});

test("a Unix shell has its commands without publishing them", () => {
	const nodes = [{ name: "laptop", services: [{ service: "shell", config: { unix: "on" } }] }];
	const [laptop] = readLaptops({ plan: { ...plan, nodes } as unknown as Plan, facts: [], nameOf: () => "" });
	expect(laptop?.commands).toContainEqual({ word: "whereis", options: [] });
});
