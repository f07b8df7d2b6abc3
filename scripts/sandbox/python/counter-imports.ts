/**
 * The two imports that the counters call instead of trapping. They stop a node's program, and let a process go on.
 * Neither adds to a count.
 *
 * - `refuel()` runs when the fuel is negative.
 * - `deepen(function, ...arguments)` runs when a function finds too little stack. It calls that function on a new one.
 */
import { type Code, type Counter, constant } from "../../../src/main/sandbox/wasm/counter-code.ts";
import { opcodes as op } from "../../../src/main/sandbox/wasm/instructions.ts";
import type { StackCheck } from "../../../src/main/sandbox/wasm/instrument-module.ts";
import type { FunctionType } from "../../../src/main/sandbox/wasm/read-module.ts";
import { Reader, types, unsigned, withLength } from "../../../src/main/sandbox/wasm/wasm-binary.ts";
import type { PyodideFunction } from "./read-pyodide.ts";

export const functionReference = 0x70;
const referToFunction = 0xd2;
const drop = 0x1a;
/** Every recursion in CPython passes a function with at most this many arguments. */
const argumentsMax = 6;

/** @param typeIndex the first that is free. The imports must be the module's first functions. */
export function counterImports(typeIndex: number): readonly PyodideFunction[] {
	const deepenParameters = [functionReference, ...Array<number>(argumentsMax).fill(types.i32)];
	return [
		{ name: "refuel", type: { index: typeIndex, parameters: [], results: [] }, body: undefined },
		{
			name: "deepen",
			type: { index: typeIndex + 1, parameters: deepenParameters, results: [types.i32] },
			body: undefined,
		},
	];
}

export const callRefuel: Code = [op.call, 0];
const callDeepen: Code = [op.call, 1];

/** Undefined if `deepen` cannot pass the function's values. Such a function uses the stack below the floor. */
export function deepeningCheck(
	functionIndex: number,
	{ parameters, results }: FunctionType,
	frameBytesFloor: Counter,
): StackCheck | undefined {
	if (parameters.length > argumentsMax || [...parameters, ...results].some((type) => type !== types.i32))
		return undefined;
	const values = Array.from({ length: argumentsMax }, (_, index) =>
		index < parameters.length ? [op.localGet, index] : constant(0),
	);
	const call = [referToFunction, ...unsigned(functionIndex), ...values.flat(), ...callDeepen];
	return { floor: frameBytesFloor.get, overflow: [...call, ...(results.length === 0 ? [drop] : []), op.return] };
}

const checkPatterns = [callRefuel, [referToFunction]].map((code) =>
	Buffer.of(op.i32LessSigned, op.if, types.none, ...code),
);
/** The length of a hint, and its value. */
const unlikely = [1, 0];

/**
 * The custom section that marks the calls of both imports as unlikely. Otherwise V8 saves registers at every check.
 * @param bodies each with its length
 */
export function branchHints(firstFunctionIndex: number, bodies: readonly Uint8Array[]): Uint8Array {
	const entries = bodies.map((sized, position) => {
		const body = Buffer.from(new Reader(sized).sized());
		const offsets: number[] = [];
		for (const pattern of checkPatterns)
			for (let at = body.indexOf(pattern); at >= 0; at = body.indexOf(pattern, at + 1)) offsets.push(at + 1);
		const hints = offsets.sort((left, right) => left - right).flatMap((offset) => [...unsigned(offset), ...unlikely]);
		return Buffer.from([...unsigned(firstFunctionIndex + position), ...unsigned(offsets.length), ...hints]);
	});
	const name = withLength(Buffer.from("metadata.code.branch_hint"));
	return Buffer.concat([name, Buffer.from(unsigned(entries.length)), ...entries]);
}
