import { expect, test } from "vitest";
import { ActionQueue } from "./action-queue.ts";

/** A queue whose first action, with the key "undo", lasts until `finish` is called. */
function createBusyQueue(shownRun: () => string | null = () => null): {
	readonly queue: ActionQueue<string>;
	readonly first: Promise<string | undefined>;
	finish(): void;
} {
	const queue = new ActionQueue(shownRun);
	const { promise, resolve } = Promise.withResolvers<string>();
	return { queue, first: queue.add(() => promise, "undo"), finish: () => resolve("first") };
}

test("synchronous actions are performed within their calls", () => {
	const queue = new ActionQueue(() => null);
	const performed: number[] = [];
	for (const number of [1, 2]) void queue.add(() => performed.push(number), "step");
	expect(performed).toEqual([1, 2]);
});

test("a waiting action gets the run that is shown when its turn comes", async () => {
	let shown = "old run";
	const { queue, finish } = createBusyQueue(() => shown);
	const waiting = queue.addForRun((run) => run);
	shown = "new run";
	finish();
	expect(await waiting).toBe("new run");
});

test("a double click is ignored, but not a repeat after another action or after the end", async () => {
	const { queue, finish } = createBusyQueue();
	const results = ["undo", "redo", "undo"].map((key) => queue.add(() => key, key));
	finish();
	expect(await Promise.all(results)).toEqual([undefined, "redo", "undo"]);
	expect(await queue.add(() => "again", "undo")).toBe("again");
});

test("at most 256 actions wait", async () => {
	const { queue, finish } = createBusyQueue();
	const results = Array.from({ length: 300 }, () => queue.add(() => true));
	finish();
	expect((await Promise.all(results)).filter(Boolean)).toHaveLength(256);
});

test("clearing drops the waiting actions at once, and new ones do not wait for the one in progress", async () => {
	const { queue, first, finish } = createBusyQueue();
	const performed: string[] = [];
	const dropped = queue.add(() => performed.push("dropped"));
	queue.clear();
	expect(await dropped).toBeUndefined();
	await queue.add(() => performed.push("new"));
	finish();
	expect(await first).toBe("first");
	expect(performed).toEqual(["new"]);
});
