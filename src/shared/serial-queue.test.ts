import * as fc from "fast-check";
import { expect, test } from "vitest";
import { seedCount } from "../../test/support/depth.ts";
import { SerialQueue } from "./serial-queue.ts";

interface TaskPlan {
	readonly method: "add" | "addOrStart";
	readonly isAsync: boolean;
	readonly fails: boolean;
	/** Added by the task itself: before its first wait, and after it. */
	readonly addsFirst: readonly TaskPlan[];
	readonly addsLater: readonly TaskPlan[];
}

function taskPlan(depth: number): fc.Arbitrary<TaskPlan> {
	const children = depth === 0 ? fc.constant([]) : fc.array(taskPlan(depth - 1), { maxLength: 2 });
	return fc.record({
		method: fc.constantFrom("add", "addOrStart"),
		isAsync: fc.boolean(),
		fails: fc.boolean(),
		addsFirst: children,
		addsLater: children,
	});
}

/** Adds planned tasks to a queue, and records what happens beside what must happen. */
class Trial {
	readonly queue = new SerialQueue();
	readonly events: string[] = [];
	readonly outcomes: Promise<string>[] = [];
	readonly expectedOutcomes: string[] = [];
	readonly #scheduler: fc.Scheduler;
	#endedCount = 0;

	constructor(scheduler: fc.Scheduler) {
		this.#scheduler = scheduler;
	}

	add(plan: TaskPlan): void {
		const id = this.expectedOutcomes.length;
		this.expectedOutcomes.push(`${plan.fails ? "error" : "result"} ${id}`);
		const result = this.queue[plan.method](() => this.#start(plan, id));
		this.outcomes[id] = result.catch(({ message }: Error) => message);
		expect(this.queue.length).toBe(this.expectedOutcomes.length - this.#endedCount);
	}

	#start(plan: TaskPlan, id: number): Promise<string> | string {
		this.events.push(`start ${id}`);
		for (const child of plan.addsFirst) this.add(child);
		if (!plan.isAsync) return this.#end(plan, id);
		return this.#scheduler.schedule(Promise.resolve()).then(() => this.#end(plan, id));
	}

	#end(plan: TaskPlan, id: number): string {
		for (const child of plan.addsLater) this.add(child);
		this.events.push(`end ${id}`);
		this.#endedCount++;
		if (plan.fails) throw new Error(`error ${id}`);
		return `result ${id}`;
	}
}

test("every task runs once, in order and alone, whichever tasks fail or add further tasks", async () => {
	const bursts = fc.array(fc.array(taskPlan(2), { maxLength: 3 }), { maxLength: 4 });
	const property = fc.property(fc.scheduler(), bursts, async (scheduler, plans) => {
		const trial = new Trial(scheduler);
		const runBurst = async (burst: readonly TaskPlan[]): Promise<void> => {
			await scheduler.schedule(Promise.resolve());
			for (const plan of burst) trial.add(plan);
			const addedCount = trial.expectedOutcomes.length;
			await trial.queue.settled;
			expect(trial.events.length).toBeGreaterThanOrEqual(2 * addedCount);
		};
		await scheduler.waitFor(Promise.all(plans.map(runBurst)));
		while (trial.queue.length > 0) await scheduler.waitFor(trial.queue.settled);
		expect(trial.events).toEqual(trial.expectedOutcomes.flatMap((_, id) => [`start ${id}`, `end ${id}`]));
		expect(await Promise.all(trial.outcomes)).toEqual(trial.expectedOutcomes);
	});
	await fc.assert(property, { seed: 1, numRuns: seedCount(100, 2_000) });
});

test("only addOrStart starts a task within the call, and only in an empty queue", async () => {
	const queue = new SerialQueue();
	const started: string[] = [];
	void queue.addOrStart(() => started.push("first"));
	void queue.addOrStart(() => started.push("second"));
	void queue.add(() => started.push("third"));
	void queue.addOrStart(() => started.push("fourth"));
	expect(started).toEqual(["first", "second"]);
	await queue.settled;
	expect(started).toEqual(["first", "second", "third", "fourth"]);
});

test("settled does not wait for tasks that are added later", async () => {
	const queue = new SerialQueue();
	void queue.add(() => {});
	const { settled } = queue;
	void queue.add(() => new Promise(() => {}));
	await settled;
	expect(queue.length).toBe(1);
});
