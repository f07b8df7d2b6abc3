/**
 * Reed-Solomon (6,3): six data shards and three parity shards; any six of the nine restore the data. The code is
 * systematic: the first six shards are the unchanged data. The parity rows are a Cauchy matrix, of which every square
 * submatrix can be inverted. Pure.
 *
 * @source Blomer et al., An XOR-Based Erasure-Resilient Coding Scheme (1995), for the Cauchy matrix
 */
import { assert, required } from "../../../shared/errors.ts";
import { addMultiple, inverse, multiply } from "./gf256.ts";

export const dataShards = 6;
const parityShards = 3;
export const allShards = dataShards + parityShards;

type Matrix = readonly (readonly number[])[];

/** How each shard is computed from the data: the unit matrix, then one row for each parity shard. */
const rows: Matrix = Array.from({ length: allShards }, (_, row) =>
	Array.from({ length: dataShards }, (_unused, column) => {
		if (row < dataShards) return row === column ? 1 : 0;
		return inverse(row ^ column);
	}),
);

/** Gauss-Jordan elimination in the field. */
function invert(matrix: Matrix): Matrix {
	const size = matrix.length;
	const work = matrix.map((row, index) => [
		...row,
		...Array.from({ length: size }, (_, column) => (column === index ? 1 : 0)),
	]);
	for (let column = 0; column < size; column++) {
		const pivot = work.findIndex((row, index) => index >= column && row[column] !== 0);
		assert(pivot >= 0, "any six rows of the code's matrix are independent");
		const from = work[pivot] as number[];
		const to = work[column] as number[];
		work[pivot] = to;
		const scale = inverse(from[column] as number);
		const pivotRow = from.map((value) => multiply(value, scale));
		work[column] = pivotRow;
		for (const [row, values] of work.entries()) {
			const factor = values[column] as number;
			if (row !== column && factor !== 0)
				work[row] = values.map((value, at) => value ^ multiply(factor, pivotRow[at] as number));
		}
	}
	return work.map((row) => row.slice(size));
}

function combine(row: readonly number[], shards: readonly Uint8Array[], bytes: number): Uint8Array {
	const sum = new Uint8Array(bytes);
	for (const [index, shard] of shards.entries()) addMultiple(sum, shard, row[index] as number);
	return sum;
}

/** Size of each shard, in bytes. */
export function shardBytesOf(bytes: number): number {
	return Math.ceil(bytes / dataShards);
}

/** @returns nine shards of equal length; the last data shard is filled with zeros */
export function encodeShards(content: Uint8Array): Uint8Array[] {
	const bytes = shardBytesOf(content.length);
	const data = Array.from({ length: dataShards }, (_, index) => {
		const shard = new Uint8Array(bytes);
		shard.set(content.subarray(index * bytes, (index + 1) * bytes));
		return shard;
	});
	return [...data, ...rows.slice(dataShards).map((row) => combine(row, data, bytes))];
}

export interface NumberedShard {
	/** 0 to 8. */
	readonly index: number;
	readonly bytes: Uint8Array;
}

/** The six data shards, from any six different shards. */
function restoreData(shards: readonly NumberedShard[]): Uint8Array[] {
	assert(shards.length === dataShards, "exactly six shards are required");
	const bytes = required(shards[0], "the first shard").bytes.length;
	const inverted = invert(shards.map(({ index }) => rows[index] as readonly number[]));
	const given = shards.map((shard) => shard.bytes);
	return inverted.map(
		(row, index) => shards.find((shard) => shard.index === index)?.bytes ?? combine(row, given, bytes),
	);
}

/** The content with `bytes` bytes, from any six different shards. */
export function restoreContent(shards: readonly NumberedShard[], bytes: number): Uint8Array {
	const content = new Uint8Array(bytes);
	const shardBytes = shardBytesOf(bytes);
	for (const [index, data] of restoreData(shards).entries()) {
		const from = Math.min(bytes, index * shardBytes);
		content.set(data.subarray(0, Math.min(shardBytes, bytes - from)), from);
	}
	return content;
}

/** Computes one shard from any six different others. */
export function restoreShard(shards: readonly NumberedShard[], index: number): Uint8Array {
	return combine(
		rows[index] as readonly number[],
		restoreData(shards),
		required(shards[0], "the first shard").bytes.length,
	);
}
