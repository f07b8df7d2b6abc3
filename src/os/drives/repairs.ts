/**
 * Orders the repair of units. The most urgent stripes come first, and each node gets as many orders as it can process
 * at a time. An order is given again if its node crashed or no longer reports it.
 */
import type { NodeContext } from "../../core/node-api.ts";
import type { CoordinatorConfig } from "./config.ts";
import { type CoordinatorState, memberAt } from "./coordinator-state.ts";
import { messages, type RebuildOrder, type RebuiltBody } from "./protocol.ts";

interface Repair {
	readonly drive: number;
	/** The order ends at this time, unless its node reports it again. */
	untilUs: number;
}

export class Repairs {
	readonly #ctx: NodeContext;
	readonly #config: CoordinatorConfig;
	readonly #state: CoordinatorState;
	/** By unit. */
	readonly #orders = new Map<number, Repair>();

	constructor(ctx: NodeContext, config: CoordinatorConfig, state: CoordinatorState) {
		this.#ctx = ctx;
		this.#config = config;
		this.#state = state;
	}

	get underWay(): number {
		return this.#orders.size;
	}

	/** Gives as many orders as the nodes can process at a time. */
	dispatch(): void {
		if (!this.#config.repair) return;
		const { fleet, ledger, placement } = this.#state;
		const ordersFor = new Map<string, RebuildOrder[]>();
		const ordersMax = this.#config.streams * (fleet.members.length - fleet.silentCount);
		while (this.#orders.size < ordersMax) {
			const stripe = ledger.takeUrgent();
			if (stripe === undefined) break;
			const units = ledger.map.unitsOf(stripe);
			const drive = placement.replace(units.map((unit) => ledger.map.holderOf(unit)));
			if (drive < 0) {
				ledger.release(stripe, true);
				continue;
			}
			const unit = ledger.map.missingUnit(stripe);
			this.#orders.set(unit, { drive, untilUs: this.#patience() });
			fleet.loaded(drive, 1);
			const { name } = memberAt(this.#state, fleet.memberOf(drive));
			const order: RebuildOrder = { unit, drive: fleet.numberOf(drive), sources: this.#sources(units) };
			const orders = ordersFor.get(name);
			if (orders === undefined) ordersFor.set(name, [order]);
			else orders.push(order);
		}
		for (const [name, orders] of ordersFor) this.#ctx.send(name, messages.rebuild, { orders });
	}

	/** The node still works on these units. */
	reported(member: number, units: readonly number[]): void {
		for (const unit of units) {
			const order = this.#orders.get(unit);
			if (order !== undefined && this.#state.fleet.memberOf(order.drive) === member) order.untilUs = this.#patience();
		}
	}

	/** @param recordPlace records a drive for a unit that was missing */
	answered(
		member: number,
		{ unit, drive: number, ok }: RebuiltBody,
		recordPlace: (unit: number, drive: number) => void,
	): void {
		const { fleet, ledger } = this.#state;
		const drive = fleet.driveAt(member, number);
		const isOrdered = this.#orders.get(unit)?.drive === drive;
		const stripe = ledger.map.stripeOf(unit);
		if (isOrdered) {
			this.#orders.delete(unit);
			fleet.loaded(drive, -1);
		}
		const isWanted = ok && ledger.map.holderOf(unit) < 0 && !fleet.isDead(drive) && !fleet.isSilent(member);
		if (isWanted) recordPlace(unit, drive);
		else if (ok && ledger.map.isWhole(stripe))
			this.#ctx.send(memberAt(this.#state, member).name, messages.drop, { units: [unit] });
		if (isOrdered) ledger.release(stripe, !isWanted);
	}

	giveUpOverdue(): void {
		const nowUs = this.#ctx.monoUs();
		for (const [unit, order] of this.#orders) if (nowUs >= order.untilUs) this.#giveUp(unit, order);
	}

	giveUpAt(member: number): void {
		for (const [unit, order] of this.#orders)
			if (this.#state.fleet.memberOf(order.drive) === member) this.#giveUp(unit, order);
	}

	#giveUp(unit: number, { drive }: Repair): void {
		const { fleet, ledger } = this.#state;
		this.#orders.delete(unit);
		fleet.loaded(drive, -1);
		ledger.release(ledger.map.stripeOf(unit), true);
	}

	#patience(): number {
		return this.#ctx.monoUs() + this.#config.repairTimeoutUs;
	}

	#sources(units: readonly number[]): RebuildOrder["sources"] {
		const { fleet, ledger } = this.#state;
		const { needed } = this.#config.code;
		const chosen = units.length === needed ? units : this.#ctx.random.shuffle(units).slice(0, needed);
		return chosen.map((unit) => {
			const drive = ledger.map.holderOf(unit);
			return { node: memberAt(this.#state, fleet.memberOf(drive)).name, drive: fleet.numberOf(drive), unit };
		});
	}
}
