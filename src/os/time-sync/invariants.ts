/**
 * The invariants of clock synchronisation. They know the simulation time. A bound refers to the server's clock, so they
 * also use the error of that clock. Pure folds.
 */
import type { ClusterView, Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { readTimeConfig, type TimeConfig, timeSyncService } from "./config.ts";
import { clockSet, timeServed } from "./fact-names.ts";

/**
 * Error that the bound does not cover: clocks count whole microseconds at either end of an exchange, and they drift
 * while it lasts.
 *
 * @source Cristian 1989, section 3: the factor 1 + 2 rho; RFC 5905, section 7.2: clocks drift by 500 ppm at most
 */
function boundSlackUs(roundTripUs: number): number {
	return 2 + Math.ceil(roundTripUs / 2_000);
}

class BoundKept implements InvariantFold {
	#serverErrorUs = 0;
	#isAnySet = false;

	onFact(fact: Fact): string | null {
		const { node, atUs } = fact;
		if (isFact(fact, timeServed)) this.#serverErrorUs = fact.value - atUs;
		if (!isFact(fact, clockSet)) return null;
		const { timeUs, boundUs, roundTripUs } = fact.value;
		this.#isAnySet ||= boundUs >= 0;
		const errorUs = Math.abs(timeUs - atUs - this.#serverErrorUs);
		if (boundUs < 0 || errorUs <= boundUs + boundSlackUs(roundTripUs)) return null;
		return `the clock of ${node} differs from the server's by ${formatDurationUs(errorUs)}, its bound was ${formatDurationUs(boundUs)}`;
	}

	undecided(): string | null {
		return this.#isAnySet ? null : "no clock was set within a known bound";
	}
}

interface Member {
	readonly name: string;
	readonly config: TimeConfig;
	/** The member's time minus `ClusterView.wallUs`, from its latest fact. */
	correctionUs: number;
}

/** Compares the clocks of all running members, including the server and those that never get an answer. */
class SkewLimited implements InvariantFold {
	readonly #cluster: ClusterView;
	readonly #members: readonly Member[];
	#hasCompared = false;

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
		this.#members = cluster
			.nodesWith(timeSyncService)
			.map(({ name, config }) => ({ name, config: readTimeConfig(config), correctionUs: 0 }));
	}

	onFact(fact: Fact): string | null {
		const { node, atUs } = fact;
		const timeUs = isFact(fact, clockSet) ? fact.value.timeUs : isFact(fact, timeServed) ? fact.value : null;
		if (timeUs === null) return null;
		// Drift is largest just before a correction.
		const before = this.#compare(atUs);
		this.#correct(node, timeUs - this.#cluster.wallUs(node, atUs));
		return before ?? this.#compare(atUs);
	}

	onNodeEvent({ node, kind, atUs }: NodeEvent): string | null {
		if (kind === "driveFailed") return null;
		if (kind === "booted") this.#correct(node, 0);
		return this.#compare(atUs);
	}

	end(untilUs: number): string | null {
		return this.#compare(untilUs);
	}

	undecided(): string | null {
		return this.#hasCompared ? null : "fewer than 2 nodes have run long enough to be synchronised";
	}

	#correct(node: string, correctionUs: number): void {
		for (const member of this.#members) if (member.name === node) member.correctionUs = correctionUs;
	}

	#compare(atUs: number): string | null {
		const clocks = this.#members
			.filter(
				({ name, config }) => atUs - (this.#cluster.bootOf(name)?.atUs ?? Number.POSITIVE_INFINITY) >= config.settleUs,
			)
			.map(({ name, config, correctionUs }) => ({
				name,
				limitUs: config.limitUs,
				timeUs: this.#cluster.wallUs(name, atUs) + correctionUs,
			}))
			.sort((a, b) => a.timeUs - b.timeUs);
		const slowest = clocks[0];
		const fastest = clocks.at(-1);
		if (slowest === undefined || fastest === undefined || slowest === fastest) return null;
		this.#hasCompared = true;
		const skewUs = fastest.timeUs - slowest.timeUs;
		const limitUs = Math.max(slowest.limitUs, fastest.limitUs);
		if (skewUs <= limitUs) return null;
		return `the clock of ${fastest.name} is ${formatDurationUs(skewUs)} ahead of that of ${slowest.name}, expected ${formatDurationUs(limitUs)} at most`;
	}
}

export const timeInvariants: readonly Invariant[] = [
	{
		name: "time.boundKept",
		shows:
			"When a clock is set, it differs from the server's by at most the bound that its node computes from the round trip (Cristian 1989).",
		facts: [timeServed, clockSet],
		start: () => new BoundKept(),
	},
	{
		name: "time.skewLimited",
		shows: "After the first synchronisations, the clocks differ by no more than the limit of the lab.",
		facts: [timeServed, clockSet],
		start: (cluster) => new SkewLimited(cluster),
	},
];
