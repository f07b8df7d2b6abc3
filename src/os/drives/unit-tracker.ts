/**
 * Keeps three things consistent: the map of units, the load of drives and the queue of repairs. Each report changes all
 * three. Pure.
 */

import type { DriveInventory } from "./drive-inventory.ts";
import type { RedundancyScheme } from "./redundancy.ts";
import { RepairQueue } from "./repair-queue.ts";
import { UnitMap } from "./unit-map.ts";

export class UnitTracker {
	readonly map: UnitMap;
	readonly #inventory: DriveInventory;
	readonly #queue: RepairQueue;
	/** Since when units of a stripe are missing, on the coordinator's clock; -1: none is missing. */
	readonly #missingSinceUs: Float64Array;
	/** Stripes with a repair in progress. */
	readonly #isBusy: Uint8Array;
	/** Stripes whose repair failed; they are queued again by `retry`. */
	#deferred: number[] = [];

	constructor(inventory: DriveInventory, code: RedundancyScheme, stripes: number) {
		this.#inventory = inventory;
		this.map = new UnitMap(code, stripes);
		this.#queue = new RepairQueue(stripes, code.units - code.needed);
		this.#missingSinceUs = new Float64Array(stripes).fill(-1);
		this.#isBusy = new Uint8Array(stripes);
	}

	/**
	 * Records a drive for a missing unit. @returns how long units of its stripe were missing if none is missing now,
	 * otherwise -1
	 */
	place(unit: number, drive: number, nowUs: number): number {
		const stripe = this.map.stripeOf(unit);
		this.map.set(unit, drive);
		this.#inventory.loaded(drive, 1);
		if (!this.map.isWhole(stripe)) {
			this.#enqueue(stripe);
			return -1;
		}
		const sinceUs = this.#missingSinceUs[stripe] as number;
		this.#missingSinceUs[stripe] = -1;
		return sinceUs < 0 ? -1 : nowUs - sinceUs;
	}

	/** These units no longer have a place. @returns stripes that are now lost, in ascending order */
	removePlaces(units: readonly number[], nowUs: number): readonly number[] {
		const lost: number[] = [];
		for (const unit of units) {
			const stripe = this.map.stripeOf(unit);
			const wasLost = this.map.isLost(stripe);
			this.#inventory.loaded(this.map.holderOf(unit), -1);
			this.map.clear(unit);
			if ((this.#missingSinceUs[stripe] as number) < 0) this.#missingSinceUs[stripe] = nowUs;
			if (this.map.isLost(stripe) && !wasLost) lost.push(stripe);
			this.#enqueue(stripe);
		}
		return lost;
	}

	/** Queues all stripes with missing units. Used after a time in which their state was unknown. */
	queueMissing(nowUs: number): void {
		for (let stripe = 0; stripe < this.map.stripes; stripe++) {
			if (this.map.isWhole(stripe)) continue;
			this.#missingSinceUs[stripe] = nowUs;
			this.#enqueue(stripe);
		}
	}

	/** The most urgent stripe, which is marked as busy; undefined if there is none. */
	takeUrgent(): number | undefined {
		for (let stripe = this.#queue.take(); stripe !== undefined; stripe = this.#queue.take()) {
			if (this.map.isWhole(stripe) || this.map.isLost(stripe) || this.#isBusy[stripe] === 1) continue;
			this.#isBusy[stripe] = 1;
			return stripe;
		}
		return undefined;
	}

	/** The repair has ended. @param inVain it failed: the stripe waits until `retry` */
	release(stripe: number, hasFailed: boolean): void {
		this.#isBusy[stripe] = 0;
		if (hasFailed) this.#deferred.push(stripe);
		else this.#enqueue(stripe);
	}

	retry(): void {
		const stripes = this.#deferred;
		this.#deferred = [];
		for (const stripe of stripes) this.#enqueue(stripe);
	}

	#enqueue(stripe: number): void {
		const spare = this.map.spare(stripe);
		if (spare >= 0 && !this.map.isWhole(stripe) && this.#isBusy[stripe] === 0) this.#queue.add(stripe, spare);
	}
}
