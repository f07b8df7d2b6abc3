/**
 * The timestamps that order all writes. It depends on the clock whether this order respects cause and effect. Pure.
 */
import type { PlainValue } from "../../core/node-api.ts";
import type { BodyShape, PartsOf } from "../../shared/plan/body-shape.ts";
import type { HybridTime } from "./hybrid.ts";
import type { Vector } from "./vector.ts";

export const stampKinds = ["wall", "lamport", "hybrid"] as const;
export type StampKind = (typeof stampKinds)[number];

/** Compared from left to right; for equal times the writer decides. */
export type Stamp = readonly [high: number, low: number, writer: number];

/** The times of all clocks for an event. */
export interface Reading {
	readonly wallUs: number;
	readonly lamport: number;
	readonly hybrid: HybridTime;
	readonly vector: Vector;
}

export function stampOf(kind: StampKind, { wallUs, lamport, hybrid }: Reading, writer: number): Stamp {
	switch (kind) {
		case "wall":
			return [wallUs, 0, writer];
		case "lamport":
			return [lamport, 0, writer];
		case "hybrid":
			return [hybrid.physicalUs, hybrid.count, writer];
	}
}

export function compareStamps(a: Stamp, b: Stamp): number {
	return a[0] - b[0] || a[1] - b[1] || a[2] - b[2];
}

/** A write as sent in a message. */
export interface Write extends Reading {
	readonly writer: number;
	/** Number of the write among those of its writer. */
	readonly sequence: number;
	readonly text: string;
	readonly stamp: Stamp;
}

function isNumbers(value: PlainValue | undefined, count: number): value is readonly number[] {
	return Array.isArray(value) && value.length === count && value.every((item) => Number.isSafeInteger(item));
}

export function bodyOfWrite({ writer, sequence, text, stamp, wallUs, lamport, hybrid, vector }: Write): PlainValue {
	return [[writer, sequence, wallUs, lamport, hybrid.physicalUs, hybrid.count], stamp, vector, text];
}

const stampParts: PartsOf<Stamp> = ["high", "low", "writer"];
/** The meaning of the items in the body of a write. */
export const writeShape: BodyShape = {
	parts: [
		{ name: "write", parts: ["writer", "sequence", "wallUs", "lamport", "hybridUs", "hybridCount"] },
		{ name: "stamp", parts: stampParts },
		"vector",
		"text",
	],
};

/** @returns undefined if the body is not a valid write of one of the members */
export function readWrite(body: PlainValue, members: number): Write | undefined {
	if (!Array.isArray(body)) return undefined;
	const [write, stamp, vector, text] = body as readonly PlainValue[];
	if (!isNumbers(write, 6) || !isNumbers(stamp, 3) || !isNumbers(vector, members) || typeof text !== "string")
		return undefined;
	const [writer, sequence, wallUs, lamport, hybridUs, hybridCount] = write as unknown as readonly [
		number,
		number,
		number,
		number,
		number,
		number,
	];
	return {
		writer,
		sequence,
		wallUs,
		lamport,
		hybrid: { physicalUs: hybridUs, count: hybridCount },
		vector,
		stamp: stamp as unknown as Stamp,
		text,
	};
}
