/**
 * Which drive stores which unit, as far as the coordinator knows. A unit without a drive is missing. A stripe with
 * fewer units than needed is lost. Pure; uses only a few bytes per unit, because there are hundreds of thousands.
 */
import type { RedundancyScheme } from "./redundancy.ts";

const nowhere = -1;

export class UnitMap {
	readonly code: RedundancyScheme;
	readonly stripes: number;
	readonly #holder: Int32Array;
	readonly #present: Uint8Array;
	#missingStripes: number;
	#lostStripes: number;

	/** At first, no unit has a place. */
	constructor(code: RedundancyScheme, stripes: number) {
		this.code = code;
		this.stripes = stripes;
		this.#holder = new Int32Array(stripes * code.units).fill(nowhere);
		this.#present = new Uint8Array(stripes);
		this.#missingStripes = stripes;
		this.#lostStripes = stripes;
	}

	/** Number of stripes with at least one missing unit. */
	get missingStripes(): number {
		return this.#missingStripes;
	}

	get lostStripes(): number {
		return this.#lostStripes;
	}

	stripeOf(unit: number): number {
		return Math.floor(unit / this.code.units);
	}

	/** The drive that stores the unit, or -1. */
	holderOf(unit: number): number {
		return this.#holder[unit] as number;
	}

	present(stripe: number): number {
		return this.#present[stripe] as number;
	}

	/** Number of units that the stripe can still lose; negative: it is lost. */
	spare(stripe: number): number {
		return this.present(stripe) - this.code.needed;
	}

	isWhole(stripe: number): boolean {
		return this.present(stripe) === this.code.units;
	}

	isLost(stripe: number): boolean {
		return this.present(stripe) < this.code.needed;
	}

	set(unit: number, drive: number): void {
		this.#move(unit, drive, 1);
	}

	clear(unit: number): void {
		this.#move(unit, nowhere, -1);
	}

	/** Units on these drives, in ascending order. */
	unitsOn(matches: (drive: number) => boolean): number[] {
		const units: number[] = [];
		for (let unit = 0; unit < this.#holder.length; unit++) {
			const drive = this.#holder[unit] as number;
			if (drive !== nowhere && matches(drive)) units.push(unit);
		}
		return units;
	}

	/** Units on one drive, in ascending order. Much faster than `unitsOn`. */
	unitsOnDrive(drive: number): number[] {
		const units: number[] = [];
		for (let unit = this.#holder.indexOf(drive); unit >= 0; unit = this.#holder.indexOf(drive, unit + 1))
			units.push(unit);
		return units;
	}

	/** The units of the stripe that have a place. */
	unitsOf(stripe: number): number[] {
		const first = stripe * this.code.units;
		return this.#range(first).filter((unit) => this.#holder[unit] !== nowhere);
	}

	/** The first missing unit of the stripe, or -1. */
	missingUnit(stripe: number): number {
		return this.#range(stripe * this.code.units).find((unit) => this.#holder[unit] === nowhere) ?? -1;
	}

	#range(first: number): number[] {
		return Array.from({ length: this.code.units }, (_, index) => first + index);
	}

	#move(unit: number, drive: number, by: 1 | -1): void {
		const stripe = this.stripeOf(unit);
		const wasWhole = this.isWhole(stripe);
		const wasLost = this.isLost(stripe);
		this.#holder[unit] = drive;
		(this.#present[stripe] as number) += by;
		this.#missingStripes += Number(wasWhole) - Number(this.isWhole(stripe));
		this.#lostStripes += Number(this.isLost(stripe)) - Number(wasLost);
	}
}
