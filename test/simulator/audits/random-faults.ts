/** Seeded fault schedules for the audits. */
import { Philox, wordToIntBelow } from "../../../src/core/random.ts";
import type { Scenario } from "../../support/runs/cluster-run.ts";

export class Dice {
	readonly #philox: Philox;
	#count = 0;

	constructor(seed: number) {
		this.#philox = new Philox(seed);
	}

	/** An integer from `from` to `to`, without `to`. */
	between(from: number, to: number): number {
		this.#philox.draw(0, 0, this.#count++, 0);
		return from + wordToIntBelow(this.#philox.w0, to - from);
	}

	pick<Item>(items: readonly Item[]): Item {
		return items[this.between(0, items.length)] as Item;
	}
}

export interface FaultTargets {
	/** The nodes that crash, pause and are isolated. */
	readonly nodes: readonly string[];
	/** The nodes with the copies of the data. */
	readonly copies: readonly string[];
	/** Conditions that become true between a commit and its reply, each with the node that then crashes. */
	readonly aims?: readonly (readonly [condition: string, node: string])[];
	/** Default: all. A kind that is listed twice is twice as likely. */
	readonly kinds?: readonly FaultKind[];
	/** Faults begin in this period. */
	readonly fromUs: number;
	readonly untilUs: number;
	/** Default: 600 ms. */
	readonly durationUsMax?: number;
}

const faultsMax = 4;

export const harmlessToDisks = ["crash", "powerCut", "pause", "isolate", "aimed", "aimed"] as const;
export const allKinds = [...harmlessToDisks, "wipe", "wipeRunning", "wipeAll", "destroy", "failDrive"] as const;
export type FaultKind = (typeof allKinds)[number];

/** One to four faults, which may overlap. Only `destroy` and `failDrive` are permanent. */
export function randomFaults(dice: Dice, targets: FaultTargets): Scenario {
	const faults = Array.from({ length: dice.between(1, faultsMax + 1) }, () => randomFault(dice, targets));
	return faults.flat().sort(([a], [b]) => a - b);
}

export function randomFault(dice: Dice, targets: FaultTargets): Scenario {
	const { nodes, copies, aims = [], kinds = allKinds, durationUsMax = 600_000 } = targets;
	const atUs = dice.between(targets.fromUs, targets.untilUs);
	const durationUs = dice.between(durationUsMax / 20, durationUsMax);
	const [node, copy] = [dice.pick(nodes), dice.pick(copies)];
	const now = (...lines: readonly string[]): Scenario => lines.map((line) => [atUs, line]);
	const crash = (name: string): string => `crash ${name} for ${durationUs}us`;
	switch (dice.pick(kinds.filter((kind) => kind !== "aimed" || aims.length > 0))) {
		case "crash":
			return now(crash(node));
		case "powerCut":
			return now(...copies.map(crash));
		case "pause":
			return now(`pause ${node} for ${durationUs}us`);
		case "isolate": {
			const others = [...new Set(nodes)].filter((other) => other !== node);
			return [...now(`partition {${node}} {${others.join(" ")}}`), [atUs + durationUs, "heal partition"]];
		}
		case "aimed": {
			const [condition, victim] = dice.pick(aims);
			return now(`when ${condition} wait ${dice.pick([50, 300, 1_000])}us then ${crash(victim)}`);
		}
		case "wipe":
			return now(crash(copy), `wipe ${copy}`);
		case "wipeRunning":
			return now(`wipe ${copy}`);
		case "wipeAll":
			return now(...copies.flatMap((name) => [crash(name), `wipe ${name}`]));
		case "destroy":
			return now(`crash ${copy}`, `wipe ${copy}`);
		case "failDrive":
			return now(`fail drive ${copy} 0`);
	}
}

/** Aims at each node after the first of these events on it, such as `count diskSynced` or `facts quorum.stored`. */
export function aimsAt(nodes: readonly string[], ...events: readonly string[]): NonNullable<FaultTargets["aims"]> {
	return nodes.flatMap((node) => events.map((event) => [`${event} of ${node} >= 1`, node] as const));
}
