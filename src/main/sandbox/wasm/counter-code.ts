/**
 * The pieces from which both instrumenters build their counters: scripts/sandbox/instrument.ts for QuickJS, and
 * instrument-module.ts for users' modules. A counter is a mutable 32-bit global, and a limit ends in a trap.
 */
import { opcodes as op } from "./instructions.ts";
import { signed, types, unsigned, withLength } from "./wasm-binary.ts";

export type Code = readonly number[];

export const constant = (value: number): Code => [op.i32Const, ...signed(value | 0)];
export const trap: Code = [op.unreachable];
export const ifTrue = (then: Code): Code => [op.if, types.none, ...then, op.end];
export const ifLess = (left: Code, right: Code, then: Code): Code => [
	...left,
	...right,
	op.i32LessSigned,
	...ifTrue(then),
];

export interface Counter {
	readonly get: Code;
	readonly set: Code;
}

export const counterAt = (globalIndex: number): Counter => ({
	get: [op.globalGet, ...unsigned(globalIndex)],
	set: [op.globalSet, ...unsigned(globalIndex)],
});

export const add = ({ get, set }: Counter, amount: number): Code => [...get, ...constant(amount), op.i32Add, ...set];

/** A bulk memory operation costs one unit of fuel per 16 bytes. */
const bulkShift = 4;

/** The length is on top of the operand stack, and stays there. */
export const chargeBulk = ({ fuel, scratch }: { readonly fuel: Counter; readonly scratch: Counter }): Code => [
	...scratch.set,
	...fuel.get,
	...scratch.get,
	...constant(bulkShift),
	op.i32ShiftRight,
	op.i32Sub,
	...fuel.set,
	...scratch.get,
];

/** An estimate of the native stack frame of a function with this many values. */
export const estimateFrameBytes = (slotCount: number): number => 160 + 8 * slotCount;

/** A counter's entry in the global section. */
export const counterGlobal: Code = [types.i32, 1, ...constant(0), op.end];

export const exportEntry = (name: string, kind: number, index: number): Code => [
	...withLength(Buffer.from(name)),
	kind,
	...unsigned(index),
];
