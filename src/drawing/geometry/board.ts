/**
 * The room that is still free while labels are placed one after another. Callers bring their own candidates and costs.
 * Pure.
 */

import { required } from "../../shared/errors.ts";
import { type Box, inflate, overlapArea, polylineCrosses, type Size } from "./boxes.ts";
import type { Point } from "./points.ts";

export interface Candidate {
	readonly box: Box;
	/** Known without a look at the board, such as the distance from the best place. */
	readonly cost: number;
}

/** What is added to a candidate's own cost. Neither is negative, so the search can skip what is already too costly. */
export interface Costs<Chosen> {
	ofCovering(coveredPx2: number): number;
	/** @param budget the candidate loses once the result reaches this, so further costs need not be added */
	ofSurroundings(candidate: Chosen, budget: number): number;
}

export class Board {
	readonly #taken: Box[];
	readonly #marginPx: number;

	/** @param marginPx a box that is nearer than this to a taken one covers it */
	constructor(taken: readonly Box[], marginPx = 0) {
		this.#taken = [...taken];
		this.#marginPx = marginPx;
	}

	isFree(box: Box): boolean {
		const padded = inflate(box, this.#marginPx);
		return this.#taken.every((other) => overlapArea(padded, other) === 0);
	}

	countCrossedBy(line: readonly Point[]): number {
		return this.#taken.filter((box) => polylineCrosses(line, box)).length;
	}

	take(...boxes: readonly Box[]): void {
		this.#taken.push(...boxes);
	}

	/** Takes nothing if no box is both free and accepted. */
	takeFirstFree<Spot extends Box>(boxes: Iterable<Spot>, accepts = (_box: Spot) => true): Spot | undefined {
		for (const box of boxes) {
			if (!this.isFree(box) || !accepts(box)) continue;
			this.take(box);
			return box;
		}
		return undefined;
	}

	/**
	 * Takes nothing. The cheapest candidate may cover something.
	 * @param candidates at least one
	 */
	findCheapest<Chosen extends Candidate>(candidates: readonly Chosen[], costs: Costs<Chosen>): Chosen {
		let best = { candidate: required(candidates[0], "a place for a label"), cost: Number.POSITIVE_INFINITY };
		for (const candidate of candidates.toSorted((a, b) => a.cost - b.cost)) {
			if (candidate.cost >= best.cost) break;
			const costMin = candidate.cost + costs.ofCovering(this.#coveredPx2(candidate.box));
			if (costMin >= best.cost) continue;
			const cost = costMin + costs.ofSurroundings(candidate, best.cost - costMin);
			if (cost < best.cost) best = { candidate, cost };
		}
		return best.candidate;
	}

	#coveredPx2(box: Box): number {
		const padded = inflate(box, this.#marginPx);
		let coveredPx2 = 0;
		for (const other of this.#taken) coveredPx2 += overlapArea(padded, other);
		return coveredPx2;
	}
}

const gridStepPx = 12;

/** Centres all over a canvas, for a label that has no room near its owner. */
export function gridOver({ width, height }: Size): readonly Point[] {
	const steps = (lengthPx: number): readonly number[] =>
		Array.from({ length: Math.ceil(lengthPx / gridStepPx) }, (_, step) => step * gridStepPx);
	return steps(width).flatMap((x) => steps(height).map((y) => ({ x, y })));
}
