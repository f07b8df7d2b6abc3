/**
 * Corrects two slow paths of the pinned QuickJS module. QuickJS-ng 0.12.1 is the
 * newest that quickjs-emscripten builds. Each patch replaces instructions in one function, and changes no result.
 */
import { type Code, constant } from "../../src/main/sandbox/wasm/counter-code.ts";
import { opcodes as op } from "../../src/main/sandbox/wasm/instructions.ts";
import { types, unsigned } from "../../src/main/sandbox/wasm/wasm-binary.ts";

interface Patch {
	/** The function's name in quickjs.c, and its index in the module. */
	readonly name: string;
	readonly index: number;
	readonly original: Code;
	readonly occurrences: number;
	readonly replacement: Code;
}

const multiply = (factor: number): Code => [...constant(factor), op.i32Mul];

/** The local `h`, which is free at both multiplications. */
const hashLocal = 1;
const foldHighBits = (shift: number): Code =>
	[[op.localTee, hashLocal], [op.localGet, hashLocal], constant(shift), op.i32ShiftRight, op.i32Xor].flat();

/**
 * The hash of `Set` and `Map` multiplies the bits of a number or an address by 3163, and the table uses the low bits of
 * the product. They are zero for every small integer, so a set of integers is one linked list.
 * @source MurmurHash3, `fmix32`
 */
const mixHash: Patch = {
	name: "map_hash_key",
	index: 508,
	original: multiply(3_163),
	occurrences: 2,
	replacement: [
		foldHighBits(16),
		multiply(0x85eb_ca6b),
		foldHighBits(13),
		multiply(0xc2b2_ae35),
		foldHighBits(16),
	].flat(),
};

const jsonLocals = { context: 0, state: 1, index: 9, item: 14 } as const;
const functions = { newInt64: 37, toStringFree: 77 } as const;
const tags = { first: -9, integer: 0, undefined: 3, last: 7 } as const;

const indexToString: Code = [
	[op.localGet, jsonLocals.context],
	[op.localGet, jsonLocals.index],
	[op.call, ...unsigned(functions.newInt64)],
	[op.call, ...unsigned(functions.toStringFree)],
].flat();
const itemTag: Code = [op.localGet, jsonLocals.item, op.i64Const, 32, op.i64ShiftRight, op.i32WrapI64];
const isItemNumber: Code = [
	[...itemTag, ...constant(tags.integer), op.i32Equal],
	[...itemTag, ...constant(tags.first), op.i32LessSigned, op.i32Or],
	[...constant(tags.last), ...itemTag, op.i32LessSigned, op.i32Or],
].flat();
/** The replacer is the first field of `JSONStringifyContext`. The load has an alignment of 2^2 and the tag's offset. */
const hasNoReplacer: Code = [op.localGet, jsonLocals.state, op.i32Load, 2, 4, ...constant(tags.undefined), op.i32Equal];
const undefinedValue: Code = [op.i64Const, tags.undefined, op.i64Const, 32, op.i64ShiftLeft];

/** `JSON.stringify` allocates a string for each index of an array, which only a replacer or `toJSON` can see. */
const skipUnusedIndex: Patch = {
	name: "js_json_to_str",
	index: 485,
	original: indexToString,
	occurrences: 1,
	replacement: [
		[...isItemNumber, ...hasNoReplacer, op.i32And],
		[op.if, types.i64, ...undefinedValue, op.else, ...indexToString, op.end],
	].flat(),
};

const asText = (code: ArrayLike<number>): string => Buffer.from(Uint8Array.from(code)).toString("latin1");

/** @throws Error if the body of a function with a patch is not the expected one */
export function patchBody(body: Uint8Array, functionIndex: number): Uint8Array {
	const patch = [mixHash, skipUnusedIndex].find(({ index }) => index === functionIndex);
	if (patch === undefined) return body;
	const parts = asText(body).split(asText(patch.original));
	if (parts.length !== patch.occurrences + 1)
		throw new Error(`${patch.name} of QuickJS has changed: update scripts/sandbox/patches.ts`);
	return Buffer.from(parts.join(asText(patch.replacement)), "latin1");
}
