/**
 * Adds counters to the QuickJS WebAssembly module, so that every limit of the sandbox is a count and ends in a trap,
 * which the guest cannot catch. src/main/sandbox/quickjs-instance.ts sets and reads them.
 *
 * - `fuel` falls by one per loop iteration, and with the length of each bulk memory operation.
 * - `frameBytesLeft` falls by an estimate of each call's native frame, so that the host's stack never overflows first.
 * - `stackLow` is the lowest address of the stack in linear memory so far. It must stay above `stackLimit`.
 * - `heapPages` replaces the memory's size, so that the host hears of the heap's growth.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { counterNames } from "../../src/main/sandbox/quickjs-layout.ts";
import {
	add,
	type Code,
	type Counter,
	chargeBulk,
	constant,
	counterAt,
	counterGlobal,
	exportEntry,
	ifLess,
	trap,
} from "../../src/main/sandbox/wasm/counter-code.ts";
import { opcodes as op } from "../../src/main/sandbox/wasm/instructions.ts";
import { readTypes } from "../../src/main/sandbox/wasm/read-module.ts";
import {
	appendItems,
	exportKinds,
	Reader,
	readSections,
	replaceItems,
	sectionIds,
	sectionReader,
	types,
	unsigned,
	withLength,
	writeModule,
} from "../../src/main/sandbox/wasm/wasm-binary.ts";
import { type FrameCounts, type FunctionBody, planFrames } from "./frame-plan.ts";
import { patchBody } from "./patches.ts";

export const quickJsPackage = "@jitl/quickjs-ng-wasmfile-release-sync";

/** Positions in the pinned build, like those in quickjs-layout.ts. */
const pinned = {
	sha256: "b56fe5094b8751c47b8c32fb5ed4d75afe2dbb43412d3d983ac5d1156af456da",
	importedFunctions: 20,
	callHostImport: 18,
	/** `JS_CallInternal` among the functions, its dispatch loop among its loops, and its local `pc`. */
	interpreter: { index: 251, dispatchLoop: 5, programCounter: 21 },
} as const;

/**
 * Other loops, such as the garbage collector's, may overdraw, so that the dispatch loop usually traps first: it knows
 * the guest's line.
 */
const overdraftFuel = 5_000_000;

type CounterName = (typeof counterNames)[number];

const counter = (name: CounterName): Counter => counterAt(counterNames.indexOf(name));
const get = (name: CounterName): Code => counter(name).get;
const set = (name: CounterName): Code => counter(name).set;

const checkFuel = ifLess(get("fuel"), constant(-overdraftFuel), trap);
const loopCode = [...add(counter("fuel"), -1), ...checkFuel];
const dispatchCode = [
	...add(counter("fuel"), -1),
	...ifLess(get("fuel"), constant(0), [
		op.localGet,
		pinned.interpreter.programCounter,
		...set("programCounter"),
		...trap,
	]),
];
const bulkCode = chargeBulk({ fuel: counter("fuel"), scratch: counter("scratch") });
const stackCode = ifLess(get("stackPointer"), get("stackLow"), [
	...ifLess(get("stackPointer"), get("stackLimit"), trap),
	...get("stackPointer"),
	...set("stackLow"),
]);

interface Signature {
	readonly parameterCount: number;
	readonly result: number;
}

function readSignatures(sections: ReadonlyMap<number, Uint8Array>): {
	readonly typeCount: number;
	readonly byBody: readonly Signature[];
} {
	const signatures = readTypes(sections).map(({ parameters, results }) => ({
		parameterCount: parameters.length,
		result: results[0] ?? types.none,
	}));
	const reader = sectionReader(sections, sectionIds.function);
	return { typeCount: signatures.length, byBody: reader.vector(() => signatures[reader.unsigned()] as Signature) };
}

const enterFrame = (bytes: number): Code =>
	bytes === 0 ? [] : [...add(counter("frameBytesLeft"), -bytes), ...ifLess(get("frameBytesLeft"), constant(0), trap)];
const leaveFrame = (bytes: number): Code => (bytes === 0 ? [] : add(counter("frameBytesLeft"), bytes));

function instrumentBody({ bytes: body, index, result }: FunctionBody & Signature, frames: FrameCounts): Buffer {
	const reader = new Reader(body);
	reader.locals();
	const leave = leaveFrame(frames.entryBytes);

	const code = [...body.subarray(0, reader.offset), ...enterFrame(frames.entryBytes)];
	// The block catches branches to the function's own label.
	code.push(op.block, result);
	let loopIndex = 0;
	while (!reader.isAtEnd) {
		const start = reader.offset;
		const opcode = reader.instruction();
		const callBytes = frames.bytesByCallOffset.get(start);
		if (callBytes !== undefined) code.push(...enterFrame(callBytes));
		if (opcode === op.return) code.push(...leave);
		if (opcode === op.memoryCopy || opcode === op.memoryFill) code.push(...bulkCode, ...checkFuel);
		if (opcode === op.memorySize) code.push(...get("heapPages"));
		else for (let offset = start; offset < reader.offset; offset++) code.push(body[offset] as number);
		if (callBytes !== undefined) code.push(...leaveFrame(callBytes));
		if (opcode === op.loop)
			code.push(
				...(index === pinned.interpreter.index && loopIndex++ === pinned.interpreter.dispatchLoop
					? dispatchCode
					: loopCode),
			);
		// The stack pointer is the module's only global.
		if (opcode === op.globalSet) code.push(...stackCode);
	}
	code.push(...leave, op.end);
	return withLength(code);
}

/**
 * A `JSHostPromiseRejectionTracker`, which the package does not expose. It passes (context, promise, reason, isHandled)
 * on as `callHost(promise, reason's low word, reason's high word, isHandled, -1)`.
 */
const rejectionTracker = {
	type: [types.function, 5, types.i32, types.i64, types.i64, types.i32, types.i32, 0],
	body: [
		[0],
		[op.localGet, 1, op.i32WrapI64],
		[op.localGet, 2, op.i32WrapI64],
		[op.localGet, 2, op.i64Const, 32, op.i64ShiftRight, op.i32WrapI64],
		[op.localGet, 3, ...constant(-1)],
		[op.call, pinned.callHostImport, op.drop, op.end],
	].flat(),
} as const;

/** The module that the sandbox runs. */
export function instrumentedQuickJs(): Uint8Array<ArrayBuffer> {
	const original = readFileSync(createRequire(import.meta.url).resolve(`${quickJsPackage}/wasm`));
	if (createHash("sha256").update(original).digest("hex") !== pinned.sha256) {
		throw new Error(
			`${quickJsPackage} has changed: update the positions in scripts/sandbox and src/main/sandbox/quickjs-layout.ts`,
		);
	}
	const sections = readSections(original);
	const { typeCount, byBody } = readSignatures(sections);
	const reader = sectionReader(sections, sectionIds.code);
	const functions = reader
		.vector(() => reader.sized())
		.map((bytes, position) => {
			const index = pinned.importedFunctions + position;
			return { ...(byBody[position] as Signature), index, bytes: patchBody(bytes, index) };
		});
	const frames = planFrames(functions);
	const bodies = functions.map((body) => instrumentBody(body, frames.get(body.index) as FrameCounts));
	replaceItems(sections, sectionIds.code, [...bodies, withLength(rejectionTracker.body)]);
	appendItems(sections, sectionIds.type, [rejectionTracker.type]);
	appendItems(sections, sectionIds.function, [unsigned(typeCount)]);
	appendItems(
		sections,
		sectionIds.global,
		counterNames.slice(1).map(() => counterGlobal),
	);
	appendItems(sections, sectionIds.export, [
		...counterNames.map((name, index) => exportEntry(name, exportKinds.global, index)),
		exportEntry("table", exportKinds.table, 0),
		exportEntry("rejectionTracker", exportKinds.function, pinned.importedFunctions + bodies.length),
	]);
	return writeModule(sections);
}
