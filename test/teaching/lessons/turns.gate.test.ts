/** How much time passes after a command in a task that has `lineTurn`. */
import { expect, test } from "vitest";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache, parseWithLabs } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import type { ParsedLesson } from "../../../src/teaching/lesson/parsing/parse-lesson.ts";
import { laptopCommand } from "./task-cases/task-case.ts";
import { attemptTask } from "./task-driver.ts";

function parseTask(attributes: string, { view = "shell", goal = "crashes of c1 >= 1" } = {}): ParsedLesson {
	const head = "---\ntitle: T\nsummary: S\nlab: one-computer\nvariant: no-faults\nvalues: { c1: crashes }\n---\n";
	const start = `## One\n\n::show[A]{view=${view}}\n\n::run[Go]{until=5s commands='3s ask laptop "echo a > a"'}\n`;
	const task = `## Two\n\n:::task{#goal condition="${goal}" ${attributes}}\nCrash one.\n:::\n`;
	return parseWithLabs({ text: [head, start, task].join("\n"), fileName: "lesson.md", id: "turns", language: "en" });
}

const lesson = parseTask('solution="crash c1" turn=0s lineTurn=6s backgroundTurn=2s');
const endless = laptopCommand("primes 200000000");

test.each<[subject: string, inputs: readonly string[], minMs: number, maxMs: number]>([
	["a fault", ["crash a1"], 0, 1],
	["a line that the laptop answers itself", [laptopCommand("pwd")], 100, 100],
	["a line that needs the cluster", [laptopCommand("primes 60000")], 1_000, 5_000],
	["a line that does not end", [endless], 6_000, 6_000],
	["Ctrl+C after such a line", [endless, laptopCommand("^C")], 6_100, 6_100],
	["a line whose laptop has crashed since", [endless, "crash laptop", laptopCommand("pwd")], 6_100, 6_101],
	["a line with &", [laptopCommand("primes 200000000 & ")], 2_100, 3_500],
	["a line with & in its text", [laptopCommand("echo '&'")], 100, 100],
	["letting time pass", ["wait"], 5_000, 5_000],
])("the turn after %s has its own length", (_, inputs, minMs, maxMs) => {
	const { clock } = attemptTask({ lesson, task: "goal", inputs }).progress;
	expect(clock?.elapsedUs).toBeGreaterThanOrEqual(minMs * 1_000);
	expect(clock?.elapsedUs).toBeLessThanOrEqual(maxMs * 1_000);
});

test("a solution takes a node's name from the run, and the check reports one that gives no command", () => {
	const check = (value: string) =>
		walkLesson(engineContext, parseTask(`solution="crash {${value}}"`, { goal: "nodes files.held == 2" }), {
			seed: 1,
			planOf: createPlanCache(),
		});
	expect(check("latest shell.route machines.0 with kind=write")).toEqual([]);
	expect(check("latest shell.route word")).toMatchObject([{ message: expect.stringContaining("does not make") }]);
	expect(() => parseTask('solution="crash {latest shell.rout word}"')).toThrow("shell.rout");
});

test("a condition takes a node's name from the start of its task, or else accepts every node", () => {
	const isSolvedBy = (value: string, line: string): boolean =>
		attemptTask({
			lesson: parseTask('solution="crash a* b* c*"', { goal: `crashes of {${value}} >= 1` }),
			task: "goal",
			inputs: [line],
		}).isSolved;
	const machines = ["a", "b", "c"].flatMap((rack) => [1, 2, 3, 4].map((number) => `${rack}${number}`));
	const accepted = machines.filter((name) => isSolvedBy("latest shell.route machines.0", `crash ${name}`));
	expect(accepted).toHaveLength(1);
	expect(isSolvedBy("latest shell.route machines.0 with kind=read", "crash names-a")).toBe(true);
	expect(() => parseTask('solution="crash c1"', { goal: "crashes of {latest shell.rout word} >= 1" })).toThrow(
		"shell.rout",
	);
});

test("a group of a partition stays a group, even if a value has its name", () => {
	const solution = "partition {c1} {laptop}";
	const { steps } = parseTask(`solution="${solution}"`).lesson;
	expect(steps[1]?.blocks[0]).toMatchObject({ solution: [solution] });
});

test("backgroundTurn needs lineTurn", () => {
	expect(() => parseTask('solution="crash c1" backgroundTurn=2s')).toThrow("expected lineTurn too");
});
