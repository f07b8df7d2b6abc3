/**
 * Sequences in which the register's judge drops just the messages with one value. Pings and heartbeats still arrive, so
 * waiting and repeating do not help a program, and the result does not depend on the timing of the fault.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { ms, sleepBetween } from "./judging.ts";
import { type RegisterDriver, shortPause } from "./register-driver.ts";

interface Roles {
	readonly key: number;
	readonly writer: string;
	readonly helping: string;
	/** Never gets the value. */
	readonly absent: string;
}

/** In the lab, the other nodes store a write's value about this long before its reply. */
const cacheLeadUsMax = 20 * ms;

/** A majority has the value. The third node must not answer from its own copy, or take a version from it. */
function* hideFromOne(ctx: NodeContext, driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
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
function* keepOnOne(ctx: NodeContext, driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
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

/** Waits until the program serves writes, and then runs both sequences. It leaves no fault in force. */
export function* loseValue(
	ctx: NodeContext,
	driver: RegisterDriver,
	{ nodes, key }: { readonly nodes: readonly string[]; readonly key: number },
): Task {
	yield* driver.repair();
	yield* sleepBetween(ctx, shortPause);
	for (const sequence of ctx.random.shuffle([hideFromOne, keepOnOne])) {
		const [writer, helping, absent] = ctx.random.shuffle(nodes);
		if (writer === undefined || helping === undefined || absent === undefined) return;
		if (!(yield* driver.insist(writer, () => driver.drawWrite(key)))) return;
		yield* sequence(ctx, driver, { key, writer, helping, absent });
		yield* driver.repair();
	}
}
