/**
 * Sequences in which the register's judge keeps one value from a node or from a disk. Pings and heartbeats still arrive,
 * so waiting and repeating do not help a program, and the result does not depend on the timing of the fault.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { allOf, ms, sleepBetween, sleepUntil } from "./judging.ts";
import { type RegisterDriver, shortPause } from "./register-driver.ts";

export interface Roles {
	readonly key: number;
	readonly writer: string;
	readonly helping: string;
	/** Never gets the value. */
	readonly absent: string;
}

export type Sequence = (ctx: NodeContext, driver: RegisterDriver, roles: Roles) => Task;

/** In the lab, a disk stalls for this long, which is longer than a request may take. */
export const stallUs = 1_200 * ms;
/** In the lab, the other nodes store a write's value about this long before its reply. */
const cacheLeadUsMax = 20 * ms;

/** A majority has the value. The third node must not answer from its own copy, or take a version from it. */
export function* hideFromOne(ctx: NodeContext, driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
	const read = { type: "read", key };
	const write = driver.drawWrite(key);

	function* fillCache(): Task {
		const maxUs = driver.fastestWriteUs;
		yield* sleepBetween(ctx, { minUs: Math.max(0, maxUs - cacheLeadUsMax), maxUs });
		yield* driver.send(absent, read);
	}

	yield* driver.faults.filter(absent, write.value);
	if (ctx.random.chance(0.5)) ctx.spawn(fillCache());
	if (!(yield* driver.send(writer, write))) return;
	if (ctx.random.chance(0.5)) yield* driver.send(absent, read);
	else if (yield* driver.send(absent, driver.drawWrite(key))) yield* driver.send(helping, read);
}

/** Only one node has the value. If the write succeeds or a read returns it, the loss of that node shows the mistake. */
export function* keepOnOne(ctx: NodeContext, driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
	const { faults } = driver;
	const read = { type: "read", key };
	const write = driver.drawWrite(key);
	// Some writers store the value only after another node has acknowledged it.
	const holder = ctx.random.pick([writer, writer, helping]);
	if (holder === helping) faults.mute(helping);
	yield* faults.filter(holder === helping ? absent : "all", write.value);
	if (!(yield* driver.send(writer, write))) {
		if (holder === helping) {
			faults.repair();
			yield* faults.filter("all", write.value);
		}
		if (!(yield* driver.send(holder, read))) return;
	}
	faults.repair();
	faults.isolate(holder);
	yield* driver.insist(absent, () => read);
}

/** Two nodes have the value, but only one can save it. If a request succeeds, a restart without that node loses it. */
export function* stallOneDisk(ctx: NodeContext, driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
	const read = { type: "read", key };
	const endUs = ctx.monoUs() + stallUs;
	const stalled = ctx.random.pick([writer, helping]);
	const saving = stalled === writer ? helping : writer;

	/** Finds the value in the memory of both nodes, while the write still waits. */
	function* readMeanwhile(): Task<boolean> {
		yield* sleepBetween(ctx, { minUs: 20 * ms, maxUs: 150 * ms });
		return yield* driver.send(writer, read);
	}

	driver.faults.isolate(absent);
	driver.faults.stallDisk(stalled);
	const successes = yield* allOf(ctx, [driver.send(writer, driver.drawWrite(key)), readMeanwhile()]);
	if (successes.includes(true)) {
		yield* driver.restartWithout(saving);
		yield* driver.insist(absent, () => read);
	}
	yield* sleepUntil(ctx, endUs);
}

/** Runs up to two of the sequences, each as soon as the program serves writes. It leaves no fault in force. */
export function* runSequences(
	ctx: NodeContext,
	driver: RegisterDriver,
	{
		sequences,
		nodes,
		key,
	}: { readonly sequences: readonly Sequence[]; readonly nodes: readonly string[]; readonly key: number },
): Task {
	yield* driver.repair();
	yield* sleepBetween(ctx, shortPause);
	for (const sequence of ctx.random.shuffle(sequences).slice(0, 2)) {
		const [writer, helping, absent] = ctx.random.shuffle(nodes);
		if (writer === undefined || helping === undefined || absent === undefined) return;
		if (!(yield* driver.insist(writer, () => driver.drawWrite(key)))) return;
		yield* sequence(ctx, driver, { key, writer, helping, absent });
		yield* driver.repair();
	}
}
