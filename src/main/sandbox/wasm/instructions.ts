/**
 * The instructions that the sandbox can meter: those of WebAssembly 2.0 without SIMD, references and table operations.
 * An opcode with the prefix 0xfc is written as 0xfcNN.
 * @source WebAssembly Core Specification 2.0, section 5.4
 */
import { type Feature, refuseDamaged, refuseFeature } from "./module-problem.ts";

export const opcodes = {
	unreachable: 0x00,
	nop: 0x01,
	block: 0x02,
	loop: 0x03,
	if: 0x04,
	else: 0x05,
	end: 0x0b,
	branch: 0x0c,
	branchIf: 0x0d,
	branchTable: 0x0e,
	return: 0x0f,
	call: 0x10,
	callIndirect: 0x11,
	drop: 0x1a,
	select: 0x1b,
	localGet: 0x20,
	localTee: 0x22,
	globalGet: 0x23,
	globalSet: 0x24,
	i32Load: 0x28,
	memorySize: 0x3f,
	memoryGrow: 0x40,
	i32Const: 0x41,
	i64Const: 0x42,
	f32Const: 0x43,
	f64Const: 0x44,
	i32Equal: 0x46,
	i32LessSigned: 0x48,
	i32GreaterUnsigned: 0x4b,
	f32Equal: 0x5b,
	f64Equal: 0x61,
	i32Add: 0x6a,
	i32Sub: 0x6b,
	i32Mul: 0x6c,
	i32And: 0x71,
	i32Or: 0x72,
	i32Xor: 0x73,
	i32ShiftRight: 0x76,
	i64ShiftLeft: 0x86,
	i64ShiftRight: 0x88,
	i32WrapI64: 0xa7,
	memoryInit: 0xfc08,
	memoryCopy: 0xfc0a,
	memoryFill: 0xfc0b,
} as const;

export const prefixByte = 0xfc;

/** Comparisons, arithmetic and conversions, which are all the opcodes between the constants and `memory.init`. */
export const isArithmetic = (opcode: number): boolean => opcode > opcodes.f64Const && opcode < opcodes.memoryInit;

type Immediates =
	| "none"
	| "index"
	| "blockType"
	| "labels"
	| "typeAndTable"
	| "valueTypes"
	| "address"
	| "memory"
	| "twoMemories"
	| "segmentAndMemory"
	| "integer"
	| "float32"
	| "float64";

export interface InstructionShape {
	readonly immediates: Immediates;
	/** The change in the operand stack's height, apart from the values that a block's or function's type names. */
	readonly stackChange: number;
	/** The result's type, if the processor chooses the bits of a NaN result. */
	readonly nanType: "f32" | "f64" | undefined;
}

type Row = readonly [first: number, last: number, immediates: Immediates, stackChange: number, nanType?: "f32" | "f64"];

const rows: readonly Row[] = [
	[0x00, 0x01, "none", 0], // unreachable, nop
	[0x02, 0x03, "blockType", 0], // block, loop
	[0x04, 0x04, "blockType", -1], // if
	[0x05, 0x05, "none", 0], // else
	[0x0b, 0x0b, "none", 0], // end
	[0x0c, 0x0c, "index", 0], // br
	[0x0d, 0x0d, "index", -1], // br_if
	[0x0e, 0x0e, "labels", -1], // br_table
	[0x0f, 0x0f, "none", 0], // return
	[0x10, 0x10, "index", 0], // call
	[0x11, 0x11, "typeAndTable", -1], // call_indirect
	[0x1a, 0x1a, "none", -1], // drop
	[0x1b, 0x1b, "none", -2], // select
	[0x1c, 0x1c, "valueTypes", -2], // select with a type
	[0x20, 0x20, "index", 1], // local.get
	[0x21, 0x21, "index", -1], // local.set
	[0x22, 0x22, "index", 0], // local.tee
	[0x23, 0x23, "index", 1], // global.get
	[0x24, 0x24, "index", -1], // global.set
	[0x28, 0x35, "address", 0], // loads
	[0x36, 0x3e, "address", -2], // stores
	[0x3f, 0x3f, "memory", 1], // memory.size
	[0x40, 0x40, "memory", 0], // memory.grow
	[0x41, 0x42, "integer", 1], // i32.const, i64.const
	[0x43, 0x43, "float32", 1], // f32.const
	[0x44, 0x44, "float64", 1], // f64.const
	[0x45, 0x45, "none", 0], // i32.eqz
	[0x46, 0x4f, "none", -1], // i32 comparisons
	[0x50, 0x50, "none", 0], // i64.eqz
	[0x51, 0x66, "none", -1], // other comparisons
	[0x67, 0x69, "none", 0], // i32 bit counts
	[0x6a, 0x78, "none", -1], // i32 arithmetic
	[0x79, 0x7b, "none", 0], // i64 bit counts
	[0x7c, 0x8a, "none", -1], // i64 arithmetic
	[0x8b, 0x8c, "none", 0], // f32.abs, f32.neg
	[0x8d, 0x91, "none", 0, "f32"], // rounding, f32.sqrt
	[0x92, 0x97, "none", -1, "f32"], // f32 arithmetic
	[0x98, 0x98, "none", -1], // f32.copysign
	[0x99, 0x9a, "none", 0], // f64.abs, f64.neg
	[0x9b, 0x9f, "none", 0, "f64"], // rounding, f64.sqrt
	[0xa0, 0xa5, "none", -1, "f64"], // f64 arithmetic
	[0xa6, 0xa6, "none", -1], // f64.copysign
	[0xa7, 0xb5, "none", 0], // conversions
	[0xb6, 0xb6, "none", 0, "f32"], // f32.demote_f64
	[0xb7, 0xba, "none", 0], // conversions
	[0xbb, 0xbb, "none", 0, "f64"], // f64.promote_f32
	[0xbc, 0xc4, "none", 0], // reinterpretations, sign extensions
	[0xfc00, 0xfc07, "none", 0], // saturating conversions
	[0xfc08, 0xfc08, "segmentAndMemory", -3], // memory.init
	[0xfc09, 0xfc09, "index", 0], // data.drop
	[0xfc0a, 0xfc0a, "twoMemories", -3], // memory.copy
	[0xfc0b, 0xfc0b, "memory", -3], // memory.fill
];

/** Prefixed opcodes follow the others, which keeps the table dense. */
const positionOf = (opcode: number): number => (opcode > 0xff ? 0x100 + (opcode & 0xff) : opcode);

const shapes = new Array<InstructionShape | undefined>(0x200).fill(undefined);
for (const [first, last, immediates, stackChange, nanType] of rows)
	for (let opcode = first; opcode <= last; opcode++) shapes[positionOf(opcode)] = { immediates, stackChange, nanType };

const unsupportedOpcodes: readonly (readonly [Feature, readonly number[]])[] = [
	["exceptions", [0x06, 0x07, 0x08, 0x09, 0x0a, 0x18, 0x19, 0x1f]],
	["tailCalls", [0x12, 0x13, 0x15]],
	["references", [0x14, 0x25, 0x26, 0xd0, 0xd1, 0xd2, 0xd3, 0xd4, 0xd5, 0xd6]],
	["references", [0xfc0c, 0xfc0d, 0xfc0e, 0xfc0f, 0xfc10, 0xfc11]],
	["garbageCollection", [0xfb]],
	["simd", [0xfd]],
	["threads", [0xfe]],
];

/** @throws ModuleRefusal for any other instruction, because it might need metering */
export function shapeOf(opcode: number): InstructionShape {
	return shapes[positionOf(opcode)] ?? refuseOpcode(opcode);
}

function refuseOpcode(opcode: number): never {
	const feature = unsupportedOpcodes.find(([, members]) => members.includes(opcode))?.[0];
	if (feature !== undefined) refuseFeature(feature);
	return refuseDamaged(`it contains the unknown instruction 0x${opcode.toString(16)}`);
}
