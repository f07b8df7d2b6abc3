/**
 * Compares the reports of nodes with the coordinator's map: which nodes answer, which drives failed or were replaced,
 * and where units are. It orders no repairs; it only tells its listener which units are missing or found. Pure except
 * for the clock.
 */
import type { NodeContext } from "../../core/node-api.ts";
import { type CoordinatorState, memberAt } from "./coordinator-state.ts";
import { type HeartbeatBody, messages, type ReportBody } from "./protocol.ts";

/** Receives the results. */
export interface InventoryListener {
	/** These units are missing now. */
	missing(units: readonly number[], why: string): void;
	/** A drive has a unit that was missing. */
	found(unit: number, drive: number): void;
	/** The node has crashed since its last message and lost its orders. */
	lostOrders(member: number): void;
}

export class InventorySync {
	readonly #ctx: NodeContext;
	readonly #state: CoordinatorState;
	readonly #listener: InventoryListener;

	constructor(ctx: NodeContext, state: CoordinatorState, listener: InventoryListener) {
		this.#ctx = ctx;
		this.#state = state;
		this.#listener = listener;
	}

	heartbeat(member: number, { dead, fitted }: HeartbeatBody): void {
		const { fleet, heardUs } = this.#state;
		heardUs[member] = this.#ctx.monoUs();
		if (fleet.isSilent(member)) {
			fleet.setSilent(member, false);
			this.#ctx.send(memberAt(this.#state, member).name, messages.tell, null);
		}
		this.#drivesOf(member, dead, fitted);
	}

	report(member: number, body: ReportBody): void {
		const { fleet, heardUs, lives, expected, awaited } = this.#state;
		heardUs[member] = this.#ctx.monoUs();
		fleet.setSilent(member, false);
		if (lives[member] !== body.life) this.#listener.lostOrders(member);
		lives[member] = body.life;
		this.#drivesOf(member, body.dead, body.fitted);
		this.#compare(member, body);
		if (!body.isLast) return;
		expected.delete(member);
		awaited.delete(member);
	}

	/** No message for too long: all its units count as missing until it reports them again. */
	considerDead(member: number): void {
		const { fleet, ledger, awaited } = this.#state;
		fleet.setSilent(member, true);
		awaited.delete(member);
		this.#listener.lostOrders(member);
		this.#listener.missing(
			ledger.map.unitsOn((drive) => fleet.memberOf(drive) === member),
			`${memberAt(this.#state, member).name} did not answer for too long`,
		);
	}

	#drivesOf(member: number, dead: readonly number[], fitted: readonly number[]): void {
		const { fleet, ledger } = this.#state;
		for (const number of fitted) fleet.fit(fleet.driveAt(member, number));
		for (const number of dead) {
			const drive = fleet.driveAt(member, number);
			if (fleet.isDead(drive)) continue;
			fleet.kill(drive);
			this.#listener.missing(ledger.map.unitsOnDrive(drive), `drive ${fleet.nameOf(drive)} failed`);
		}
	}

	/**
	 * Compares a report with the map: records found units, deletes those that were restored elsewhere, and finds missing
	 * ones.
	 */
	#compare(member: number, { drives, isFirst }: ReportBody): void {
		const { fleet, ledger } = this.#state;
		const expected = isFirst
			? this.#expectedOf(member)
			: (this.#state.expected.get(member) ?? new Map<number, Set<number>>());
		this.#state.expected.set(member, expected);
		const surplus: number[] = [];
		const missing: number[] = [];
		for (const [number, units] of drives) {
			const drive = fleet.driveAt(member, number);
			const here = expected.get(drive) ?? new Set<number>();
			for (const unit of units) {
				const holder = ledger.map.holderOf(unit);
				if (holder === drive) here.delete(unit);
				else if (holder < 0 && !fleet.isDead(drive)) this.#listener.found(unit, drive);
				else if (ledger.map.isWhole(ledger.map.stripeOf(unit))) surplus.push(unit);
			}
			missing.push(...here);
		}
		const { name } = memberAt(this.#state, member);
		if (surplus.length > 0) this.#ctx.send(name, messages.drop, { units: surplus });
		if (missing.length > 0) this.#listener.missing(missing, `${name} no longer had them`);
	}

	#expectedOf(member: number): Map<number, Set<number>> {
		const { fleet, ledger } = this.#state;
		const expected = new Map<number, Set<number>>();
		for (const unit of ledger.map.unitsOn((drive) => fleet.memberOf(drive) === member)) {
			const drive = ledger.map.holderOf(unit);
			const units = expected.get(drive);
			if (units === undefined) expected.set(drive, new Set([unit]));
			else units.add(unit);
		}
		return expected;
	}
}
