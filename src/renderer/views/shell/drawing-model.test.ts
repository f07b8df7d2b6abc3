import { expect, test } from "vitest";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { buildShellModel, shellModelFacts } from "./drawing-model.ts";

const plan = {
	names: [...shellModelFacts],
	nodes: [
		{ name: "laptop", services: [{ service: "shell" }] },
		{ name: "server-1", services: [{ service: "store" }] },
		{ name: "server-2", services: [{ service: "store" }] },
	],
} as unknown as Plan;

const entry = (node: number, name: (typeof shellModelFacts)[number], key: string, value: object): FactEntry => ({
	node,
	name: shellModelFacts.indexOf(name),
	key,
	index: 0,
	atUs: 0,
	value: { key, ...value },
});
const copies = [1, 2].flatMap((node) => [
	entry(node, "store.copy", "file/a.pdf", { version: 1 }),
	entry(node, "store.copy", "file/b.pdf", { version: 2 }),
]);
const typed = (key: string, line: string, answer: string | null, ok = true): FactEntry =>
	entry(0, "shell.line", key, { line, answer, ok, span: 1, tookUs: 5 });
const modelFor = (lines: readonly FactEntry[], down: readonly number[] = [], highlight: readonly string[] = []) =>
	buildShellModel({ plan, facts: [...copies, ...lines], isUp: (node) => !down.includes(node), highlight });

test("shows the nodes that hold a file only after a successful whereis", () => {
	expect(modelFor([typed("1", "open a.pdf", "a.pdf")]).captions.size).toBe(0);
	expect(modelFor([typed("1", "whereis a.pdf", null)]).captions.size).toBe(0);
	const located = modelFor([
		typed("1", "whereis b.pdf", "on 2"),
		typed("2", "whereis a.pdf", "on 2"),
		typed("3", "whereis c.pdf", "not found", false),
	]);
	expect([...located.captions]).toEqual([1, 2].map((node) => [node, { text: "has a.pdf", tone: "good" }]));
	expect(located.laptop?.history.map(({ durationUs }) => durationUs)).toEqual([5, 5, 5]);
});

test("omits crashed nodes", () => {
	expect([...modelFor([typed("1", "whereis a.pdf", "on 2")], [1]).captions.keys()]).toEqual([2]);
});

test("before a whereis, only a highlighted node shows its copy of the saved file", () => {
	const { captions } = modelFor([typed("1", "save a.pdf 1KB", "saved")], [], ["server-2"]);
	expect([...captions]).toEqual([[2, { text: "has a.pdf", tone: "good" }]]);
});
