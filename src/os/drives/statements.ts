/**
 * The facts, measures and answers of the coordinator: lost and found stripes at once, a status sample at regular
 * intervals.
 */
import type { Inspection, NodeContext } from "../../core/node-api.ts";
import type { FactValue } from "../../shared/fact.ts";
import { formatCount } from "../../shared/units.ts";
import type { CoordinatorState } from "./coordinator-state.ts";
import { stateSampled, stripesFound, stripesLost, stripesPlaced } from "./fact-names.ts";
import { measures } from "./protocol.ts";
import type { RedundancyScheme } from "./redundancy.ts";

const hourUs = 3_600_000_000;
/** Maximum number of stripes in a fact about a loss. */
const namedMax = 20;

export class Statements {
	readonly #ctx: NodeContext;
	readonly #state: CoordinatorState;
	#movedGigabytes = 0;
	#movedInAllGigabytes = 0;

	constructor(ctx: NodeContext, state: CoordinatorState) {
		this.#ctx = ctx;
		this.#state = state;
	}

	moved(gigabytes: number): void {
		this.#movedGigabytes += gigabytes;
		this.#movedInAllGigabytes += gigabytes;
	}

	laidOut({ units, needed }: RedundancyScheme): void {
		const { fleet, ledger, placement } = this.#state;
		this.#ctx.fact(stripesPlaced, {
			drives: fleet.bayCount,
			stripes: ledger.map.stripes,
			units,
			needed,
			sets: placement.sets,
		});
	}

	loss(stripes: readonly number[], count: number, why: string): void {
		const total = this.#state.ledger.map.lostStripes;
		this.#ctx.fact(stripesLost, { key: why, why, count, total, stripes: stripes.slice(0, namedMax) });
		this.#ctx.measure(measures.lost, total);
	}

	found(count: number): void {
		const total = this.#state.ledger.map.lostStripes;
		this.#ctx.fact(stripesFound, { count, total });
		this.#ctx.measure(measures.lost, total);
	}

	healed(tookUs: number): void {
		this.#ctx.measure(measures.healedAfter, Math.ceil(tookUs / hourUs));
	}

	sample(): void {
		const { fleet, ledger, awaited } = this.#state;
		if (awaited.size > 0) return;
		const { map } = ledger;
		const moved = Math.round(this.#movedGigabytes);
		this.#movedGigabytes = 0;
		const sample: FactValue<typeof stateSampled> = {
			key: String(this.#ctx.wallUs()).padStart(16, "0"),
			day: Math.round(this.#ctx.wallUs() / (24 * hourUs)),
			drives: fleet.bayCount,
			dead: fleet.deadCount,
			replaced: fleet.fittedCount,
			silent: fleet.silentCount,
			stripes: map.stripes,
			missing: map.missingStripes,
			lost: map.lostStripes,
			movedGigabytes: moved,
		};
		this.#ctx.fact(stateSampled, sample);
		this.#ctx.measure(measures.dead, sample.dead);
		this.#ctx.measure(measures.replaced, sample.replaced);
		this.#ctx.measure(measures.missing, sample.missing);
		this.#ctx.measure(measures.lost, sample.lost);
		this.#ctx.measure(measures.moved, moved);
	}

	sentence(): string {
		const { fleet, ledger } = this.#state;
		const { missingStripes, stripes, lostStripes } = ledger.map;
		const replaced = fleet.fittedCount > 0 ? `, ${fleet.fittedCount} replaced` : "";
		return `${fleet.deadCount} of ${fleet.bayCount} drives failed${replaced}; ${formatCount(fleet.silentCount, "node does", "nodes do")} not answer; ${missingStripes} of ${stripes} stripes miss units, ${lostStripes} are lost`;
	}

	inspection({ units, needed }: RedundancyScheme, unitsBeingMade: number): Inspection {
		const { fleet, ledger, placement, awaited } = this.#state;
		return {
			state: awaited.size > 0 ? "asking the nodes for their units" : "running",
			drives: fleet.bayCount,
			dead: fleet.deadCount,
			replaced: fleet.fittedCount,
			silentMachines: fleet.silentCount,
			code: `${needed} of ${units}`,
			sets: placement.sets,
			stripes: ledger.map.stripes,
			stripesMissingUnits: ledger.map.missingStripes,
			stripesLost: ledger.map.lostStripes,
			unitsBeingMade,
			movedGigabytes: Math.round(this.#movedInAllGigabytes),
		};
	}
}
