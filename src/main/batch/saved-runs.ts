/**
 * Finds the runs of a sweep among the results of sweeps that differ from it only in the number of seeds, which changes
 * the index of a run. Rows are read as a stream, so memory does not grow with their number.
 */
import { isInPart, type Part } from "../../shared/batch/part.ts";
import type { SweepRow } from "../../shared/batch/sweep-row.ts";
import { QuorateError } from "../../shared/errors.ts";

/** The first rows of a sweep, or of one of its parts. */
export interface RowSource extends Part {
	readonly seeds: number;
	readonly rowCount: number;
	readonly rows: Iterable<SweepRow>;
}

class RowCursor {
	readonly source: RowSource;
	readonly #rows: Iterator<SweepRow>;
	#position = 0;

	constructor(source: RowSource) {
		this.source = source;
		this.#rows = source.rows[Symbol.iterator]();
	}

	advanceTo(position: number): SweepRow {
		for (;;) {
			const next = this.#rows.next();
			if (next.done === true)
				throw new QuorateError("usage", "The saved runs were changed", { advice: "Give the same command again." });
			if (this.#position++ === position) return next.value;
		}
	}
}

export class SavedRuns {
	readonly #seeds: number;
	/** The longest sources first. */
	readonly #cursors: readonly RowCursor[];

	/** @param seeds of the sweep whose runs are looked up */
	constructor(seeds: number, sources: readonly RowSource[]) {
		this.#seeds = seeds;
		this.#cursors = sources.toSorted((a, b) => b.rowCount - a.rowCount).map((source) => new RowCursor(source));
	}

	has(index: number): boolean {
		return this.#locate(index) !== undefined;
	}

	/** Indexes must ascend from call to call. @throws QuorateError `usage` if a source has lost rows */
	take(index: number): SweepRow | undefined {
		const found = this.#locate(index);
		return found?.cursor.advanceTo(found.position);
	}

	#locate(index: number): { readonly cursor: RowCursor; readonly position: number } | undefined {
		const combination = Math.floor(index / this.#seeds);
		const seedOffset = index % this.#seeds;
		for (const cursor of this.#cursors) {
			const { source } = cursor;
			const sourceIndex = combination * source.seeds + seedOffset;
			const position = Math.floor(sourceIndex / source.parts);
			if (seedOffset < source.seeds && position < source.rowCount && isInPart(sourceIndex, source))
				return { cursor, position };
		}
		return undefined;
	}
}
