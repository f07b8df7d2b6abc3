/**
 * A faulty program. Some time after the start it does one of these: it loops forever, uses all memory, throws an error,
 * or sends a message that is too large. Labs use it to show that only its own node stops.
 *
 * Must not know: what stops it. A program cannot see the watchdog.
 */

import type { NodeContext, PlainValue, Service, ServiceDefinition } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { offerActions } from "../common/actions.ts";
import { endlessConfig, endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";

const habits = ["none", "loop", "allocate", "throw", "oversize"] as const;

export const faultTimer = "misbehaving.moment";
const oversizeMessage = "misbehaving.oversize";
const oversizeBytes = 1_100_000;
/** Size of the arrays that `allocate` creates. */
const pieceLength = 16_384;

const settings = [
	{
		key: "habit",
		label: "Error",
		help: "What the program does wrong.",
		type: {
			kind: "choice",
			choices: habits,
			labels: {
				loop: "an endless loop",
				allocate: "uses all memory",
				throw: "an uncaught exception",
				oversize: "a message that is too large",
			},
		},
		default: "none",
		isBasic: true,
	},
	{
		key: "after",
		label: "Error after",
		help: "The time from the node's start to the error.",
		type: { kind: "duration", from: "0s" },
		default: "3s",
		isBasic: true,
	},
	{
		key: "lives",
		label: "Starts with the error",
		help: "The number of starts that have the error.",
		type: { kind: "integer", from: 0, to: 1_000_000, unit: "starts" },
		default: 1,
	},
	{
		key: "peer",
		label: "Peer",
		help: "The receiver of the oversize message.",
		type: { kind: "node" },
		defaultText: "required for oversize",
	},
	endlessSetting("Users can cause the error."),
] as const satisfies readonly Setting[];

interface MisbehavingConfig extends ConfigOf<typeof settings> {
	readonly peer: string;
}

function configure(given: PlainValue, lab?: LabContext): MisbehavingConfig {
	const { config, refuse, remarkUnless } = readSettings("misbehaving", settings, given, lab);
	const { habit, afterUs } = config;
	const peer = config.peer ?? (habit === "oversize" ? refuse("peer", "the name of another node") : "nobody");
	remarkUnless(
		"after",
		(untilUs) => habit === "none" || afterUs < untilUs,
		(until) => `the run ends (${until}) before the program error happens`,
	);
	return { ...config, peer };
}

/** Never returns. The sum prevents that a compiler removes the loop. */
function loopForEver(): number {
	for (let sum = 1; ; sum = (sum * 3) & 0xffff) if (sum === 0) return sum;
}

/** Never returns either: it uses up all memory first. */
function allocateForEver(): number {
	const retained: number[][] = [];
	for (;;) {
		retained.push(Array.from({ length: pieceLength }, (_, index) => index + 0.5));
		if (retained.length < 0) return retained.length;
	}
}

function misbehave(ctx: NodeContext, { habit, peer }: MisbehavingConfig): void {
	ctx.log(`simulated program error: ${habit}`);
	switch (habit) {
		case "none":
			return;
		case "loop":
			loopForEver();
			return;
		case "allocate":
			allocateForEver();
			return;
		case "throw":
			throw new Error("this program has a bug");
		case "oversize":
			ctx.send(peer, oversizeMessage, new Uint8Array(oversizeBytes));
			return;
	}
}

export const misbehaving: ServiceDefinition = {
	name: "misbehaving",
	version: 2,
	names: [faultTimer, oversizeMessage],
	needsOwnThread: true,
	freePlay: {
		config: endlessConfig,
		actions: [
			{ title: "Hang the program", request: "loop" },
			{ title: "Use all memory", request: "allocate" },
			{ title: "Throw an error", request: "throw" },
		],
	},
	faultRequests: [{ word: "loop" }, { word: "allocate" }, { word: "throw" }],
	settings,
	configure,
	start(ctx, config: MisbehavingConfig): Service {
		// In a handler of its own, because the answer of a handler that fails is discarded.
		const announce = (habit: MisbehavingConfig["habit"], predicate: string): string => {
			ctx.after(1, faultTimer, () => misbehave(ctx, { ...config, habit }));
			return `The program on ${ctx.self.name} is about to ${predicate}.`;
		};
		return {
			...offerActions(config.endless, {
				loop: () => announce("loop", "loop forever"),
				allocate: () => announce("allocate", "use all memory"),
				throw: () => announce("throw", "throw an error"),
			}),
			boot() {
				if (ctx.incarnation <= config.lives) ctx.after(config.afterUs, faultTimer, () => misbehave(ctx, config));
			},
			inspect: () => ({ habit: config.habit, livesLeft: Math.max(0, config.lives - ctx.incarnation) }),
		};
	},
};
