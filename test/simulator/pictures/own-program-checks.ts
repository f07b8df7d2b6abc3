/** Compares what the racks say of a user's program with the messages between its processes and the laptop. */
import { expect } from "vitest";
import type { Comparison, Sent } from "./computer-truth.ts";

/** More tasks than cores. They sleep, which costs the test no time. */
export const poolLines: readonly string[] = [
	"echo 'import time, multiprocessing as m' > nap.py",
	`echo 'if __name__ == "__main__": m.Pool(30).map(time.sleep, [5 + n / 8 for n in range(30)])' >> nap.py`,
	"python nap.py",
];

/** The file has 30 blocks, and the mappers print the first word of each line. */
export const mapReduceLines: readonly string[] = [
	`echo 'import sys, time; time.sleep(3); [print(*line.split()[:1]) for line in sys.stdin]' > m.py`,
	"echo 'import sys, time; time.sleep(3); print(len(sys.stdin.read()))' > r.py",
	"lorem 480KB > book.txt",
	"mapreduce m.py r.py book.txt",
];
const taskCount = 30;

const processesOf = (syncs: readonly Sent[]): ReadonlySet<unknown> => new Set(syncs.map(({ body }) => body.process));
const countOf = (text: string, word: string): number =>
	Number(new RegExp(`(\\d+) (?:\\w+ )?${word}`).exec(text)?.[1] ?? 0);

/** A process talks to the laptop from the instant at which it gets its core. */
function checkOwnTasks({ drawn, truth, plan, context }: Comparison): void {
	for (const { node, tasks } of drawn.machines)
		for (const { description, texts } of tasks) {
			const where = `${description} ${context}`;
			const [, origin] = /from (\S+)$/.exec(texts[0] ?? "") ?? [];
			const from = plan.nodes.findIndex(({ name }) => name === origin);
			if (origin !== undefined) expect(truth.hasPassedWork({ from, to: node }), where).toBe(true);
			const [isOwn, stage = "", number = 0] = /^(?:(map |reduce )?task (\d+) of )?\w+\.py/.exec(description) ?? [];
			const offset = stage === "" ? 0 : stage === "map " ? -1 : taskCount - 1;
			const syncs = truth.requests("jobs.sync").filter((sync) => sync.from === node);
			if (isOwn) expect(processesOf(syncs), where).toContain(Number(number) + offset);
		}
}

/** A task is done when its exit has reached the laptop. The run has one program. */
function checkPool({ drawn, truth, kernel, context }: Comparison): void {
	const [text = ""] = drawn.command?.second?.texts ?? [];
	if (!text.startsWith("Run them")) return;
	const where = `${text} ${context}`;
	const [done, running, waiting, stopped] = ["done", "running", "waiting", "stopped"].map((word) =>
		countOf(text, word),
	) as [number, number, number, number];
	expect(done + running + waiting + stopped, where).toBe(taskCount);
	const syncs = truth.requests("jobs.sync").filter(({ body }) => body.process !== 0);
	const exited = processesOf(
		syncs.filter(({ isDelivered, body }) => isDelivered && String(body.text).includes('["exit"')),
	);
	// An exit can also arrive after the program has stopped its task.
	if (stopped === 0) expect(done, where).toBe(exited.size);
	else expect(done, where).toBeLessThanOrEqual(exited.size);
	const onCores = drawn.machines.flatMap(({ node, tasks }) =>
		tasks.flatMap(({ description }) =>
			kernel.nodes[node]?.status === "down" ? [] : (/^task (\d+)/.exec(description)?.[1] ?? []),
		),
	);
	// A task keeps its core until the store has recorded its end.
	expect(running, where).toBeLessThanOrEqual(new Set(onCores).size);
	if (stopped === 0)
		expect(running, where).toBeGreaterThanOrEqual(new Set(onCores.filter((task) => !exited.has(Number(task)))).size);
}

/** A mapper is done when the laptop has heard of its output, and each arrow of the shuffle is a request for lines. */
function checkMapReduce({ drawn, truth, plan, kernel, context }: Comparison): void {
	const { second, shuffle } = drawn.command ?? {};
	const [text = ""] = second?.texts ?? [];
	if (!/^Map: \d/.test(text)) return;
	const where = `${text} ${context}`;
	const counts = ["done", "running", "waiting", "stopped"].map((word) => countOf(text, word));
	expect(
		counts.reduce((sum, count) => sum + count),
		where,
	).toBe(taskCount);
	const offered = processesOf(
		truth.requests("jobs.sync").filter(({ isDelivered, body }) => isDelivered && "partBytes" in body),
	);
	const mayHaveLost = truth.requests("jobs.relay").length > 0 || text.includes("stopped");
	if (mayHaveLost) expect(counts[0], where).toBeLessThanOrEqual(offered.size);
	else expect(counts[0], where).toBe(offered.size);
	const fetches = truth
		.requests("jobs.fetch")
		.filter(({ from, to }) => from !== to && plan.nodes[from]?.role === "worker");
	const requested = new Set(fetches.map(({ from, to }) => `${to} to ${from}`));
	const flows = new Set(shuffle?.flows.map(({ from, to }) => `${from} to ${to}`));
	expect([...flows.difference(requested)], where).toEqual([]);
	const reducerMachines = new Set(fetches.map(({ from, body }) => `${from} ${body.part}`));
	// A reducer's first machine, and a source that has failed, are no longer drawn.
	const areUp = fetches.every(({ to }) => kernel.nodes[to]?.status !== "down");
	if (!mayHaveLost && areUp && reducerMachines.size <= 3) expect([...requested.difference(flows)], where).toEqual([]);
}

export const ownProgramChecks = [checkOwnTasks, checkPool, checkMapReduce];
