/** Runs one task for each item, with a limit on how many run at a time. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { Condition } from "./condition.ts";

/** @param queue is emptied from its start. `run` may add items, to try them again later */
export function* inParallel<Item>(
	ctx: NodeContext,
	{ queue, limit }: { readonly queue: Item[]; readonly limit: number },
	run: (item: Item) => Task,
): Task {
	const finished = new Condition(ctx);
	let runnerCount = limit;
	function* runAll(): Task {
		while (queue.length > 0) yield* run(queue.shift() as Item);
		runnerCount--;
		finished.notify();
	}
	for (let count = 0; count < limit; count++) ctx.spawn(runAll());
	yield* finished.waitUntil(() => runnerCount === 0);
}
