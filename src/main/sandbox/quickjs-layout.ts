/**
 * Names and addresses in the pinned QuickJS build, whose imports and exports are minified. The names come from the
 * package's `emscripten-module.mjs`, the signatures from quickjs-emscripten's `c/interface.c`, and the offsets from
 * QuickJS-ng 0.12.1.
 */

/** The module's globals, in order. scripts/sandbox/instrument.ts adds all but the first. */
export const counterNames = [
	"stackPointer",
	"fuel",
	"frameBytesLeft",
	"stackLow",
	"stackLimit",
	"heapPages",
	"programCounter",
	"scratch",
] as const;

export const pageBytes = 65_536;

/** Linear memory holds the static data, then the stack, which grows downwards, then the heap. */
export const addresses = { heapEndVariable: 96_576, dataEnd: 99_952, stackTop: 5_342_832 } as const;

export const runtimeOffsets = {
	allocationCount: 20,
	collectionThreshold: 116,
	currentFrame: 156,
	rejectionTracker: 180,
} as const;
export const frameOffsets = { programCounter: 28 } as const;

/**
 * A `JSValue` is two words: the payload, then the tag. A tag outside `first` to `last` is part of a floating-point
 * number.
 */
export const tags = { first: -9, object: -1, exception: 6, last: 7 } as const;

export const importNames = {
	module: "a",
	memory: "a",
	callHost: "t",
	growHeap: "k",
	environmentSizes: "f",
	clock: "q",
	localTime: "m",
	aborts: ["b", "r", "s"],
	stubs: ["c", "d", "e", "g", "h", "i", "j", "l", "n", "o", "p", "u"],
} as const;

/** Arguments and results are addresses, unless named otherwise. Each returned value must be freed. */
export interface QuickJsFunctions {
	initialise(): void;
	malloc(bytes: number): number;
	free(address: number): void;
	newRuntime(): number;
	setStackBytesMax(runtime: number, bytes: number): void;
	newContext(runtime: number, intrinsicFlags: number): number;
	newFunction(context: number, name: number, argumentCount: number, isConstructor: number, id: number): number;
	newString(context: number, text: number): number;
	newError(context: number): number;
	getString(context: number, value: number): number;
	freeString(context: number, text: number): void;
	duplicate(context: number, value: number): number;
	freeValue(context: number, value: number): void;
	getProperty(context: number, object: number, name: number): number;
	call(context: number, callee: number, self: number, argumentCount: number, argumentList: number): number;
	evaluate(
		context: number,
		code: number,
		codeBytes: number,
		fileName: number,
		detectModule: number,
		flags: number,
	): number;
	/** Takes the pending exception if `value` is the exception marker. Otherwise returns 0. */
	takeException(context: number, value: number): number;
	isJobPending(runtime: number): number;
	/** Returns the number of jobs as a floating-point value, or the exception of a job. */
	runJobs(runtime: number, jobsMax: number, lastContext: number): number;
}

export const exportNames: { readonly [Name in keyof QuickJsFunctions]: string } = {
	initialise: "v",
	malloc: "w",
	free: "N",
	newRuntime: "L",
	setStackBytesMax: "E",
	newContext: "O",
	newFunction: "Ea",
	newString: "$",
	newError: "y",
	getString: "aa",
	freeString: "T",
	duplicate: "U",
	freeValue: "Q",
	getProperty: "ia",
	call: "na",
	evaluate: "qa",
	takeException: "oa",
	isJobPending: "ga",
	runJobs: "ha",
};
