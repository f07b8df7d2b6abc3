/**
 * Generates seeded random fault scenarios for the movie-night lab: crashes, pauses, cuts, partitions and packet loss.
 */
import { Philox, wordToIntBelow } from "../../../src/core/random.ts";

/** Philox purpose word for scenario draws; distinct from the kernel's purposes. */
const scenarioPurpose = 99;

export interface FaultTargets {
	/** Nodes that may be crashed, paused or partitioned. */
	readonly machines: readonly string[];
	/** Links that may be cut or made lossy, each as `a b`. */
	readonly links: readonly string[];
}

export const regions: { readonly [name in "chicago" | "ohio"]: FaultTargets } = {
	chicago: {
		machines: ["chicago-door", "chicago-edge-1", "chicago-edge-2"],
		links: ["chicago chicago-door", "chicago chicago-edge-1", "chicago chicago-edge-2"],
	},
	ohio: {
		machines: ["ohio-door", "ohio-edge-1", "ohio-edge-2", "names-ohio"],
		links: ["ohio ohio-door", "ohio ohio-edge-1", "ohio ohio-edge-2", "ohio names-ohio", "chicago ohio"],
	},
};

interface TimedCommand {
	readonly atUs: number;
	/** A simulator command, such as `crash ohio-door`. */
	readonly line: string;
}

export interface FaultOptions {
	readonly fromUs: number;
	readonly untilUs: number;
	/** Number of faults. */
	readonly faults: number;
	readonly durationUsMax: number;
	readonly isPartialPartition?: boolean;
}

const viewers = ["laptop", "viewers-chicago", "texas-origin"];
const allNodes = [
	...viewers,
	"viewers-ohio",
	"names-texas",
	...Object.values(regions).flatMap(({ machines }) => machines),
];

export class EdgeFaults {
	readonly #philox: Philox;
	#draws = 0;
	readonly #commands: TimedCommand[] = [];

	constructor(seed: number) {
		this.#philox = new Philox(seed);
	}

	/** Draws a random integer in [0, count). */
	below(count: number): number {
		this.#philox.draw(scenarioPurpose, ++this.#draws, 0, 0);
		return wordToIntBelow(this.#philox.w0, count);
	}

	/**
	 * Adds `faults` random faults in the time range, all repaired by `untilUs`. One time in three, it also partitions the
	 * target nodes from all others or, with `isPartialPartition`, only from the viewers and the origin, so that the nodes
	 * that monitor them notice nothing.
	 */
	addFaults(
		{ machines, links }: FaultTargets,
		{ fromUs, untilUs, faults, durationUsMax, isPartialPartition = false }: FaultOptions,
	): this {
		const hasPartition = this.below(3) === 0;
		for (let fault = 0; fault < faults; fault++) {
			const atUs = fromUs + this.below(untilUs - fromUs - 10_000);
			const endUs = Math.min(untilUs - 1_000, atUs + 1_000 + this.below(durationUsMax));
			const machine = machines[this.below(machines.length)] as string;
			const link = links[this.below(links.length)] as string;
			const [begin, end] = [
				[`crash ${machine}`, `restart ${machine}`],
				[`pause ${machine}`, `resume ${machine}`],
				[`cut ${link}`, `heal ${link}`],
				[`set link ${link} lossRatio 0.${1 + this.below(5)}`, `set link ${link} lossRatio 0`],
			][this.below(4)] as [string, string];
			this.#commands.push({ atUs, line: begin }, { atUs: endUs, line: end });
		}
		if (hasPartition) {
			const atUs = fromUs + this.below((untilUs - fromUs) / 2);
			const others = (isPartialPartition ? viewers : allNodes).filter((node) => !machines.includes(node));
			if (others.length > 0)
				this.#commands.push({ atUs, line: `partition {${machines.join(" ")}} {${others.join(" ")}}` });
		}
		for (const machine of machines)
			this.#commands.push({ atUs: untilUs, line: `resume ${machine}` }, { atUs: untilUs, line: `restart ${machine}` });
		for (const link of links) this.#commands.push({ atUs: untilUs, line: `set link ${link} lossRatio 0` });
		this.#commands.push({ atUs: untilUs, line: "heal all" });
		return this;
	}

	/** The fault schedule as scenario lines, in time order. */
	get story(): readonly string[] {
		return [...this.#commands].sort((a, b) => a.atUs - b.atUs).map(({ atUs, line }) => `${atUs}us ${line}`);
	}
}
