import { expect, test } from "vitest";
import type { FactEntry } from "../../../../shared/projection/latest-facts.ts";
import type { CaptionProps } from "../../../../shared/view/view.ts";
import { coreUsed } from "../../../jobs/fact-names.ts";
import { lineTyped } from "../../fact-names.ts";
import { readTasks, toCoreTask } from "./tasks.ts";
import { readTimeline } from "./timeline.ts";

function propsWith(name: string, ...values: readonly FactEntry["value"][]): CaptionProps {
	const facts = values.map((value, index) => ({ node: 0, name: 0, key: String(index), index, atUs: 0, value }));
	const plan = { nodes: [{ name: "a1" }] };
	return { plan, facts, atUs: 0, nameOf: () => name, statusOf: () => "up" } as unknown as CaptionProps;
}

test("a core names a user's program by its file, and claims no progress for it", () => {
	const core = { key: "0", job: "1", pid: 3, index: 1, count: 4, block: null, percent: 0, steps: 1 };
	const started = { ...core, resumedAt: 0, origin: null, elapsedUs: 0 };
	const python = (process: number) => ({ ...started, program: "python", own: { file: "rain.py", process } });
	const props = propsWith(coreUsed, python(0), python(41), { ...started, program: "primes" });
	expect(readTasks(props).running.map((task) => toCoreTask(props, task).description)).toEqual([
		"rain.py (process 3) on a1",
		"task 41 of rain.py (process 3) on a1",
		"task 2 of primes (process 3) on a1, 0% done",
	]);
});

test("the laptop's lane shows a program while it prints, but neither its input nor a background process", () => {
	const running = { key: "1", line: "python a.py", answer: null, ok: true, span: 1, state: "running", printed: "1" };
	const input = { ...running, line: "Ada", answer: "", state: "input" };
	const foreground = readTimeline(propsWith(lineTyped, { ...running, tookUs: 60_000_000 }, input));
	expect(foreground.byNode.get(0)).toMatchObject({ text: "python a.py" });
	expect(foreground.fill?.nodes).toEqual([0]);
	const background = readTimeline(propsWith(lineTyped, input, { ...running, isResult: true }));
	expect(background.byNode.get(0)).toBeUndefined();
	expect(background.fill?.nodes).toEqual([]);
});
