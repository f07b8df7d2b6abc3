/**
 * Sequences in which the register's judge aims at races: two requests at once, or a request during a sync or a boot.
 * Random faults hit these windows too rarely, so stalled disks and slow links widen them.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { longLagUs, triggerUs } from "./drawn-faults.ts";
import { allOf, bootUs, judgeTimer, ms, sleepBetween, sleepUntil } from "./judging.ts";
import type { RegisterDriver } from "./register-driver.ts";
import { type Roles, type Sequence, stallUs } from "./register-sequences.ts";

/** In the lab, a short stall lasts this long. It ends within the timeout that the lab's latency demands of a program. */
const shortStallUs = 150 * ms;
const afterBoot = { minUs: bootUs + 3 * ms, maxUs: bootUs + 20 * ms };
/** In the lab, most requests have reached the other nodes' disks after this time. */
const stagger = { minUs: 30 * ms, maxUs: 60 * ms };
/** No more than the concurrent requests of a burst, so that a program may serve them one by one. */
const concurrentKeys = 4;
/** In the lab, a write stores its value within this time before its reply. */
const storeLeadUsMax = 40 * ms;
/** In the lab, a message and its reply take less than this, unless they are reordered. */
const roundTripUs = 5 * ms;
/** Most of them let some gossip through. */
const briefConnections = 3;

/** Replicas that have different values with one version can each prefer their own, so the first is asked again. */
function* readInTurn(driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
	for (const node of [helping, absent, writer, helping]) yield* driver.send(node, { type: "read", key });
}

/** Whatever the writer has answered must by now be on the helping node's disk. */
function* readWithoutWriter(ctx: NodeContext, driver: RegisterDriver, { key, writer, absent }: Roles): Task {
	yield* driver.restartWithout(writer);
	yield* sleepBetween(ctx, afterBoot);
	yield* driver.insist(absent, () => ({ type: "read", key }));
}

/** Two writes at one node need different versions. Each of the other nodes gets only one of them. */
function* writeTwiceAtOnce(ctx: NodeContext, driver: RegisterDriver, roles: Roles): Task {
	const first = driver.drawWrite(roles.key);
	const second = driver.drawWrite(roles.key);
	yield* driver.faults.filter(roles.helping, first.value);
	yield* driver.faults.filter(roles.absent, second.value);
	yield* allOf(ctx, [driver.send(roles.writer, first), driver.send(roles.writer, second)]);
	yield* driver.repair();
	yield* readInTurn(driver, roles);
}

/** Saving one key must not undo the concurrent save of another. */
function* writeSeveralKeys(ctx: NodeContext, driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
	const keys = Array.from({ length: concurrentKeys }, (_, index) => key + index);
	driver.faults.isolate(absent);
	const writes = keys.map((key) => driver.send(writer, driver.drawWrite(key)));
	yield* allOf(ctx, writes);
	yield* driver.restartWithout(ctx.random.pick([writer, helping]));
	yield* sleepBetween(ctx, afterBoot);
	const reads = keys.map((key) => driver.insist(absent, () => ({ type: "read", key })));
	yield* allOf(ctx, reads);
}

/** The only reachable copy is on a disk that its node is still reading. */
function* readDuringBoot(ctx: NodeContext, driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
	const { faults } = driver;
	faults.isolate(absent);
	if (!(yield* driver.send(writer, driver.drawWrite(key)))) return;
	faults.isolate(writer);
	faults.restart(helping);
	faults.stallDiskBriefly(helping);
	yield* sleepBetween(ctx, afterBoot);
	yield* driver.send(ctx.random.pick([helping, absent]), { type: "read", key });
}

/** A writer crashes after another node has saved its version, but before it has. It must not use that version again. */
function* writeAroundCrash(ctx: NodeContext, driver: RegisterDriver, roles: Roles): Task {
	const { key, writer, helping, absent } = roles;
	const { faults } = driver;
	// A counter in memory then has the same value for both writes.
	faults.restart(writer);
	faults.isolate(absent);
	yield* sleepBetween(ctx, afterBoot);
	faults.stallDiskBriefly(writer);
	ctx.spawn(driver.send(writer, driver.drawWrite(key)));
	yield* sleepBetween(ctx, { minUs: shortStallUs / 2, maxUs: shortStallUs });
	faults.restart(writer);
	faults.isolate(helping);
	yield* sleepBetween(ctx, afterBoot);
	yield* driver.send(writer, driver.drawWrite(key));
	yield* driver.repair();
	yield* readInTurn(driver, roles);
}

/** A sync that began before a write does not save it. A restart follows as soon as a later read has its answer. */
function* writeDuringSync(ctx: NodeContext, driver: RegisterDriver, roles: Roles): Task {
	const { key, writer, helping, absent } = roles;
	const read = { type: "read", key };
	const endUs = ctx.monoUs() + shortStallUs;
	driver.faults.isolate(absent);
	driver.faults.stallDiskBriefly(helping);
	for (const request of [read, driver.drawWrite(key)]) {
		ctx.spawn(driver.send(writer, request));
		yield* sleepBetween(ctx, stagger);
	}
	if (yield* driver.send(writer, read)) yield* readWithoutWriter(ctx, driver, roles);
	yield* sleepUntil(ctx, endUs);
}

/** A write and the write-back of the old value wait for one disk. The old value must not replace the new one. */
function* writeDuringWriteBack(ctx: NodeContext, driver: RegisterDriver, roles: Roles): Task {
	const { key, writer, helping, absent } = roles;
	const read = { type: "read", key };
	const write = driver.drawWrite(key);
	yield* driver.faults.filter(absent, write.value);
	driver.faults.stallDiskBriefly(helping);
	yield* allOf(ctx, [driver.send(writer, write), driver.send(absent, read)]);
	driver.faults.isolate(writer);
	yield* driver.send(helping, read);
}

/** The disk stalls in the middle of a write, so an earlier sync says nothing about the time that the last one takes. */
function* stallDuringWrite(ctx: NodeContext, driver: RegisterDriver, roles: Roles): Task {
	const { key, writer, helping, absent } = roles;
	function* stall(): Task {
		yield* sleepBetween(ctx, { minUs: 0, maxUs: driver.fastestWriteUs });
		driver.faults.stallDisk(helping);
		yield* ctx.sleep(stallUs, judgeTimer);
	}
	function* write(): Task {
		if (yield* driver.send(writer, driver.drawWrite(key))) yield* readWithoutWriter(ctx, driver, roles);
	}
	driver.faults.isolate(absent);
	yield* allOf(ctx, [write(), stall()]);
}

/** Only a read's write-back brings the value to a second node. That node gets the read, or its disk stalls. */
function* loseWriteBack(ctx: NodeContext, driver: RegisterDriver, roles: Roles): Task {
	const { key, writer, helping, absent } = roles;
	const write = driver.drawWrite(key);
	yield* driver.faults.filter("all", write.value);
	yield* driver.send(writer, write);
	yield* driver.repair();
	const endUs = ctx.monoUs() + stallUs;
	driver.faults.isolate(absent);
	const reader = ctx.random.pick([writer, helping]);
	if (reader === writer || ctx.random.chance(0.3)) driver.faults.stallDisk(helping);
	if (yield* driver.send(reader, { type: "read", key })) yield* readWithoutWriter(ctx, driver, roles);
	yield* sleepUntil(ctx, endUs);
}

/** A read finds a value in the writer's memory. It must not count that copy before the writer's disk has it. */
function* readUnsyncedCopy(ctx: NodeContext, driver: RegisterDriver, roles: Roles): Task {
	const { key, writer, helping, absent } = roles;
	const write = driver.drawWrite(key);
	yield* driver.faults.filter("all", write.value);
	const endUs = ctx.monoUs() + stallUs;
	driver.faults.stallDisk(writer);
	ctx.spawn(driver.send(writer, write));
	yield* ctx.sleep(driver.fastestWriteUs, judgeTimer);
	yield* sleepBetween(ctx, stagger);
	yield* driver.repair();
	driver.faults.isolate(absent);
	if (yield* driver.send(helping, { type: "read", key }))
		yield* readWithoutWriter(ctx, driver, { ...roles, writer: helping, helping: writer });
	yield* sleepUntil(ctx, endUs);
}

/** Lets the write that was sent at `askedUs` store its value, after it has taken its version. */
function* repairBeforeStore(ctx: NodeContext, driver: RegisterDriver, askedUs: number): Task {
	const leadUs = ctx.random.below(Math.min(storeLeadUsMax, driver.fastestWriteUs));
	yield* sleepUntil(ctx, askedUs + driver.fastestWriteUs - leadUs);
	driver.faults.repair();
}

/** A node hears a steady stream of old messages. Only a reply to its own question would be fresh. */
function* askLaggingNode(ctx: NodeContext, driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
	const read = { type: "read", key };
	yield* driver.faults.lag(absent, longLagUs);
	yield* ctx.sleep(longLagUs, judgeTimer);
	// After only one write, an outdated version could still win the tie.
	for (const node of [writer, helping]) yield* driver.send(node, driver.drawWrite(key));
	yield* driver.send(absent, read);
	yield* allOf<unknown>(ctx, [
		driver.send(absent, driver.drawWrite(key)),
		repairBeforeStore(ctx, driver, ctx.monoUs()),
	]);
	yield* driver.send(helping, read);
}

/** A node that has missed writes is connected only at the start and the end of its own. Pings pass, but gossip does not. */
function* connectBriefly(ctx: NodeContext, driver: RegisterDriver, { key, writer, helping, absent }: Roles): Task {
	const { faults } = driver;
	function* interrupt(): Task {
		const askedUs = ctx.monoUs();
		yield* ctx.sleep(roundTripUs, judgeTimer);
		faults.isolate(absent);
		yield* ctx.sleep(triggerUs, judgeTimer);
		yield* repairBeforeStore(ctx, driver, askedUs);
	}
	for (let count = 0; count < briefConnections; count++) {
		faults.isolate(absent);
		for (const node of [writer, helping]) yield* driver.send(node, driver.drawWrite(key));
		faults.repair();
		yield* allOf<unknown>(ctx, [driver.send(absent, driver.drawWrite(key)), interrupt()]);
		yield* driver.send(helping, { type: "read", key });
	}
}

export const registerRaces: readonly Sequence[] = [
	writeTwiceAtOnce,
	writeSeveralKeys,
	readDuringBoot,
	writeAroundCrash,
	writeDuringSync,
	writeDuringWriteBack,
	stallDuringWrite,
	loseWriteBack,
	readUnsyncedCopy,
	askLaggingNode,
	connectBriefly,
];
