/**
 * Services that stress their thread, for executor tests: they loop forever, exhaust memory, throw, flood the output or
 * hang in `inspect`.
 */
import type { Message, NodeContext, PlainValue, Service } from "../../../src/core/node-api.ts";
import { registryOf, service } from "../kernel/tiny-plan.ts";

const tickUs = 1_000;

function loopForever(): void {
	for (let turn = 1; turn !== 0; turn = (turn + 2) | 1);
}

function exhaustMemory(): void {
	const allocations: number[][] = [];
	for (;;) allocations.push(Array.from({ length: 1_000 }, (_, index) => index + 0.5));
}

/**
 * Logs a random number and the tick in separate handlers. Calls `misbehave` at tick `faultTick` (0: at boot) of the
 * first incarnation.
 */
function faulty(misbehave: () => void): (ctx: NodeContext, faultTick: number) => Service {
	return (ctx, faultTick) => {
		let tick = 0;
		return {
			boot() {
				if (faultTick === 0 && ctx.incarnation === 1) misbehave();
				ctx.every(tickUs, "hard.tick", () => ctx.log(`drew ${ctx.random.below(1_000)}`, "debug"));
				ctx.every(tickUs, "hard.tick", () => {
					tick++;
					ctx.log(`tick ${tick}`);
					if (tick === faultTick && ctx.incarnation === 1) misbehave();
				});
			},
			inspect: () => ({ tick }),
		};
	};
}

/** Logs many lines per tick, then hangs in a separate handler. */
const logFlooder = service("talker", ["hard.tick"], (ctx: NodeContext, lines: number) => ({
	boot() {
		ctx.every(tickUs, "hard.tick", () => {
			for (let line = 0; line < lines; line++) ctx.log(`line ${line} at ${ctx.monoUs()} ${"and so on ".repeat(20)}`);
		});
		ctx.after(tickUs * 10 + 500, "hard.tick", () => {
			if (ctx.incarnation === 1) loopForever();
		});
	},
}));

/** Sends `bytes` bytes to every peer every ten ticks. Receivers log the length and a checksum. */
const bulkSender = service("shouter", ["hard.tick", "hard.shout"], (ctx: NodeContext, bytes: number) => ({
	boot() {
		ctx.every(tickUs * 10, "hard.tick", () => {
			const body = new Uint8Array(bytes).fill(ctx.random.below(256));
			for (const { name } of ctx.peers) ctx.send(name, "hard.shout", body);
		});
	},
	on: {
		"hard.shout": (message: Message<Uint8Array>) => {
			let sum = 0;
			for (const byte of message.body) sum = (sum + byte) | 0;
			ctx.log(`${message.body.length} bytes, sum ${sum}, from ${message.from}`);
		},
	},
}));

/** Increments one counter in memory and one on disk, and logs both. */
const ramAndDiskCounter = service("twoMemories", ["hard.tick"], (ctx: NodeContext) => {
	let inRam = 0;
	return {
		boot() {
			ctx.every(tickUs * 5, "hard.tick", function* () {
				inRam++;
				const drive = ctx.drives[0];
				if (drive === undefined) return;
				const before = yield* drive.get("count");
				const onDisk = before.ok ? Number(before.value) : 0;
				yield* drive.put("count", onDisk + 1);
				yield* drive.sync();
				ctx.log(`ram ${inRam}, disk ${onDisk + 1}`);
			});
		},
		inspect: () => ({ inRam }),
	};
});

/** Behaves normally, except that `inspect` hangs or throws, depending on the config. */
const faultyInspect = service("shy", ["hard.tick"], (ctx: NodeContext, how: string) => ({
	boot() {
		ctx.every(tickUs, "hard.tick", () => ctx.log("tick"));
	},
	inspect: () => {
		if (how === "hang") loopForever();
		if (how === "throw") throw new Error("do not look");
		return { how } as { readonly [field: string]: PlainValue };
	},
}));

/** Blocks its thread for `wallMs`, long enough to trip the watchdog, and then continues. */
const slow = service("slow", ["hard.tick"], (ctx: NodeContext, wallMs: number) => ({
	boot() {
		ctx.after(tickUs * 3, "hard.tick", () => {
			const untilMs = performance.now() + wallMs;
			while (performance.now() < untilMs);
			ctx.log("late");
		});
		ctx.every(tickUs, "hard.tick", () => ctx.log("tick"));
	},
}));

/** Calls `process.exit`, which a sandboxed service cannot do. */
const processExiter = service("quitter", ["hard.tick"], (ctx: NodeContext) => ({
	boot() {
		ctx.after(tickUs, "hard.tick", () => process.exit(3));
	},
}));

export const faultyRegistry = registryOf(
	service("looper", ["hard.tick"], faulty(loopForever)),
	service("hoarder", ["hard.tick"], faulty(exhaustMemory)),
	service(
		"thrower",
		["hard.tick"],
		faulty(() => {
			throw new Error("as planned");
		}),
	),
	service(
		"ticker",
		["hard.tick"],
		faulty(() => undefined),
	),
	logFlooder,
	bulkSender,
	ramAndDiskCounter,
	faultyInspect,
	slow,
	processExiter,
);
