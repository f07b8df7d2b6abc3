import { describe, expect, test } from "vitest";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { commonPrefix, completions, readLaptops } from "./model.ts";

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

describe("completion", () => {
	const commands = [
		{
			word: "save",
			options: [
				{ name: "copies", values: ["1", "2"] },
				{ name: "layout", values: ["copies-2", "rs-6-3"] },
			],
		},
		{ word: "stop", options: [] },
	];
	const complete = (typed: string) =>
		completions({ commands, history: ["save a.pdf 3MB", "ls", "save b.jpg", "open a.pdf"] }, typed);

	test("completes commands, then known file names and options, then option values", () => {
		expect(complete("s")).toEqual(["save", "stop"]);
		expect(complete("save ")).toEqual(["save b.jpg", "save a.pdf", "save --copies", "save --layout"]);
		expect(complete("save b")).toEqual(["save b.jpg"]);
		expect(complete("save b.jpg --co")).toEqual(["save b.jpg --copies"]);
		expect(complete("save b.jpg --layout ")).toEqual(["save b.jpg --layout copies-2", "save b.jpg --layout rs-6-3"]);
		expect(complete("save --copies 2 --")).toEqual(["save --copies 2 --layout"]);
	});

	test("suggests nothing for empty input or unknown commands", () => {
		for (const typed of ["", "  ", "fly ", "stop z"]) expect(complete(typed), typed).toEqual([]);
	});

	test("finds the longest common prefix", () => {
		expect(commonPrefix(["save --copies", "save --colour"])).toBe("save --co");
		expect(commonPrefix(["save"])).toBe("save");
		expect(commonPrefix([])).toBe("");
	});
});
