/**
 * One entry into a QuickJS instance, under the limits: loading the scripts, or a call. See core/sandbox/sandbox-api.ts
 * for the hooks.
 */
import type { SandboxResult, SandboxScript, SandboxStop } from "../../core/sandbox/sandbox-api.ts";
import type { SandboxLimits } from "./limits.ts";
import { type InstanceHost, isTrap, type QuickJsInstance, reserveBytes } from "./quickjs-instance.ts";
import { addresses, frameOffsets, pageBytes, type QuickJsFunctions, runtimeOffsets, tags } from "./quickjs-layout.ts";
import { limitMessage } from "./stop-messages.ts";

/** Addresses in a loaded guest. They are the same in every copy of its memory. */
export interface Guest {
	runtime: number;
	context: number;
	/** 16 bytes for arguments and results. */
	scratch: number;
	onCall: number;
	onIdle: number;
	onRejection: number;
	describe: number;
}

export interface CallResult extends SandboxResult {
	readonly fuel: number;
	readonly outputBytes: number;
}

const emitId = 1;
/** Evaluates to a function that defines the global and returns the engine's own hook. */
export const prelude = `(emit) => {
	const { stringify } = JSON, text = String;
	globalThis.quorateHost = { emit, onIdle() {}, onRejection(reason) { throw reason; } };
	return (error) => stringify([text(error), text(error?.stack ?? "")]);
}`;
/**
 * QuickJS collects cycles by the number of allocations, not their size. If they are large, each step of the heap
 * requests a collection.
 */
const heapStepBytes = 1_048_576;
/** From 24 MiB on, several steps are taken at once, or filling the heap would take quadratic time. */
const heapBytesPerStep = 12 * 1_048_576;
const largeAllocationBytes = 256;
/** For describing a stop. */
const reserveFuel = 1_000_000;
const reserveStackBytes = 65_536;

/** Unwinds the guest. */
class Stopped extends Error {
	readonly reason: "memory" | "output";

	constructor(reason: Stopped["reason"]) {
		super(reason);
		this.reason = reason;
	}
}

class GuestThrew extends Error {
	readonly value: number;

	constructor(value: number) {
		super("the guest threw");
		this.value = value;
	}
}

export class GuestCall implements InstanceHost {
	readonly #instance: QuickJsInstance;
	readonly #engine: QuickJsFunctions;
	readonly #guest: Guest;
	readonly #limits: SandboxLimits;
	#heapBytes: number;
	readonly #output: string[] = [];
	#outputBytes = 0;
	/** No garbage is collected while a stop is described, because the trap may have interrupted a collection. */
	#isDescribing = false;
	/** By the address of the promise. Both values are retained, so that the address is not reused. */
	#rejections: Map<number, { readonly promise: number; readonly reason: number }> | null = null;

	constructor(instance: QuickJsInstance, guest: Guest, limits: SandboxLimits) {
		this.#instance = instance;
		this.#engine = instance.functions;
		this.#guest = guest;
		this.#limits = limits;
		this.#heapBytes = limits.heapBytes;
	}

	/** Fills in the guest's addresses. The instance must be blank. */
	load(scripts: readonly SandboxScript[]): CallResult {
		return this.#limited(this.#limits.loadFuel, () => {
			const engine = this.#engine;
			const guest = this.#guest;
			engine.initialise();
			guest.scratch = engine.malloc(16);
			guest.runtime = engine.newRuntime();
			// QuickJS's own check would throw an error that the guest can catch.
			engine.setStackBytesMax(guest.runtime, 0);
			guest.context = engine.newContext(guest.runtime, 0);
			const emit = engine.newFunction(guest.context, this.#writeText("emit"), 1, 0, emitId);
			guest.describe = this.#call(this.#evaluate({ name: "sandbox", code: prelude }), emit);
			const host = this.#evaluate({ name: "sandbox", code: "quorateHost" });
			for (const script of scripts) engine.freeValue(guest.context, this.#evaluate(script));
			for (const hook of ["onCall", "onIdle", "onRejection"] as const) guest[hook] = this.#property(host, hook);
			this.#instance.words[(guest.runtime + runtimeOffsets.rejectionTracker) / 4] = this.#instance.rejectionTracker;
		});
	}

	run(input: string, fuel: number): CallResult {
		return this.#limited(fuel, () => {
			const engine = this.#engine;
			const { context, onCall, onRejection } = this.#guest;
			const text = this.#newString(input);
			engine.freeValue(context, this.#call(onCall, text));
			engine.freeValue(context, text);
			this.#runUntilIdle();
			for (const [address, { promise, reason }] of this.#rejections ?? []) {
				this.#rejections?.delete(address);
				for (const value of [this.#call(onRejection, reason), promise, reason]) engine.freeValue(context, value);
				this.#runUntilIdle();
			}
		});
	}

	callHost(first: number, second: number, third: number, fourth: number, functionId: number): void {
		if (functionId !== emitId) this.#trackRejection(first, [second, third], fourth !== 0);
		else if (third > 0) this.#emit(fourth);
	}

	growHeap(endAddress: number): void {
		const limit = addresses.stackTop + this.#heapBytes;
		if (endAddress > limit) throw new Stopped("memory");
		const stepCount = Math.max(1, Math.floor((endAddress - addresses.stackTop) / heapBytesPerStep));
		const grantedAddress = Math.min(limit, endAddress + stepCount * heapStepBytes);
		this.#instance.growTo(grantedAddress);
		const { counters, words } = this.#instance;
		const heapPages = Math.floor(grantedAddress / pageBytes);
		// Every allocation in the last partial page gets here. A large heap has no fuel to collect for each.
		if (stepCount > 1 && heapPages === counters.heapPages.value) return;
		counters.heapPages.value = heapPages;
		const { runtime, context } = this.#guest;
		const hasLargeAllocations =
			endAddress - addresses.stackTop >
			largeAllocationBytes * (words[(runtime + runtimeOffsets.allocationCount) / 4] as number);
		if (context !== 0 && hasLargeAllocations && !this.#isDescribing)
			words[(runtime + runtimeOffsets.collectionThreshold) / 4] = 0;
	}

	#runUntilIdle(): void {
		const engine = this.#engine;
		const { runtime, context, scratch, onIdle } = this.#guest;
		do {
			if (engine.isJobPending(runtime) !== 0) {
				const result = engine.runJobs(runtime, -1, scratch);
				const isCount = this.#tag(result) < tags.first || this.#tag(result) > tags.last;
				if (!isCount) throw new GuestThrew(result);
				engine.freeValue(context, result);
			}
			engine.freeValue(context, this.#call(onIdle, onIdle));
		} while (engine.isJobPending(runtime) !== 0);
	}

	#emit(value: number): void {
		// Converting an object would run guest code below the host's frames, which the stack limit does not count.
		const text = this.#tag(value) === tags.object ? "[object]" : this.#readString(value);
		this.#outputBytes += text.length;
		if (this.#outputBytes > this.#limits.outputBytes || this.#output.length >= this.#limits.outputCount)
			throw new Stopped("output");
		this.#output.push(text);
	}

	#trackRejection(address: number, reason: readonly [number, number], isHandled: boolean): void {
		this.#rejections ??= new Map();
		const known = this.#rejections.get(address);
		if (!isHandled)
			this.#rejections.set(address, { promise: this.#retain([address, tags.object]), reason: this.#retain(reason) });
		else if (known !== undefined) {
			this.#rejections.delete(address);
			for (const value of [known.promise, known.reason]) this.#engine.freeValue(this.#guest.context, value);
		}
	}

	// --- limits

	#limited(fuel: number, action: () => void): CallResult {
		const { counters } = this.#instance;
		this.#instance.host = this;
		counters.fuel.value = fuel;
		counters.frameBytesLeft.value = this.#limits.frameBytes;
		counters.stackLimit.value = addresses.stackTop - this.#limits.stackBytes;
		try {
			action();
			return { output: this.#output, stop: null, fuel: fuel - counters.fuel.value, outputBytes: this.#outputBytes };
		} catch (error) {
			const output = [...this.#output];
			return { output, stop: this.#describeStop(error, fuel), fuel, outputBytes: this.#outputBytes };
		} finally {
			this.#instance.host = null;
		}
	}

	#describeStop(error: unknown, fuel: number): SandboxStop {
		if (error instanceof GuestThrew) {
			const [message = "The program threw a value that cannot be shown", stack = ""] = this.#describe(
				() => error.value,
			);
			return { reason: "exception", message, stack };
		}
		const reason = this.#limitReached(error);
		const message =
			reason === "exception"
				? "The JavaScript engine failed"
				: limitMessage(reason, { heapBytes: this.#heapBytes, fuel });
		// The trap has left the guest's frames in memory, so an error that is created now lists them.
		const { counters, words } = this.#instance;
		const frame = words[(this.#guest.runtime + runtimeOffsets.currentFrame) / 4] as number;
		if (counters.programCounter.value !== 0)
			words[(frame + frameOffsets.programCounter) / 4] = counters.programCounter.value + 1;
		return { reason, message, stack: this.#describe(() => this.#engine.newError(this.#guest.context))[1] ?? "" };
	}

	#limitReached(error: unknown): Exclude<SandboxStop["reason"], "work"> {
		if (error instanceof Stopped) return error.reason;
		if (!isTrap(error)) throw error;
		const { fuel, frameBytesLeft, stackPointer, stackLimit } = this.#instance.counters;
		if (frameBytesLeft.value < 0 || stackPointer.value < stackLimit.value) return "stack";
		return fuel.value < 0 ? "fuel" : "exception";
	}

	/**
	 * The text and stack of an error. Empty if that fails too: it can run the guest's getters, on a heap that a trap has
	 * interrupted.
	 */
	#describe(createError: () => number): readonly string[] {
		const { counters, words } = this.#instance;
		this.#isDescribing = true;
		words[(this.#guest.runtime + runtimeOffsets.collectionThreshold) / 4] = -1;
		counters.fuel.value = reserveFuel;
		counters.frameBytesLeft.value = reserveStackBytes;
		counters.stackPointer.value = counters.stackLow.value - 1_024;
		counters.stackLow.value = counters.stackPointer.value;
		counters.stackLimit.value = counters.stackPointer.value - reserveStackBytes;
		this.#heapBytes += reserveBytes;
		try {
			const texts: unknown = JSON.parse(this.#readString(this.#call(this.#guest.describe, createError())));
			// The guest can define `toJSON` for all arrays.
			return Array.isArray(texts) && texts.every((text) => typeof text === "string") ? texts : [];
		} catch (error) {
			if (error instanceof Stopped || error instanceof GuestThrew || error instanceof SyntaxError || isTrap(error))
				return [];
			throw error;
		}
	}

	// --- values

	#tag(value: number): number {
		return this.#instance.words[value / 4 + 1] as number;
	}

	#checked(value: number): number {
		if (this.#tag(value) === tags.exception)
			throw new GuestThrew(this.#engine.takeException(this.#guest.context, value));
		return value;
	}

	#retain(words: readonly [number, number]): number {
		this.#instance.words.set(words, this.#guest.scratch / 4 + 2);
		return this.#engine.duplicate(this.#guest.context, this.#guest.scratch + 8);
	}

	#call(callee: number, argument: number): number {
		const { context, scratch } = this.#guest;
		this.#instance.words[scratch / 4] = argument;
		return this.#checked(this.#engine.call(context, callee, callee, 1, scratch));
	}

	#evaluate({ name, code }: SandboxScript): number {
		const texts = [this.#writeText(code), this.#writeText(name)] as const;
		const result = this.#engine.evaluate(this.#guest.context, texts[0], Buffer.byteLength(code), texts[1], 0, 0);
		for (const text of texts) this.#engine.free(text);
		return this.#checked(result);
	}

	#property(object: number, name: string): number {
		return this.#checked(this.#engine.getProperty(this.#guest.context, object, this.#newString(name)));
	}

	#newString(text: string): number {
		const address = this.#writeText(text);
		const value = this.#engine.newString(this.#guest.context, address);
		this.#engine.free(address);
		return value;
	}

	#writeText(text: string): number {
		const address = this.#engine.malloc(Buffer.byteLength(text) + 1);
		const { bytes } = this.#instance;
		bytes[address + bytes.write(text, address)] = 0;
		return address;
	}

	#readString(value: number): string {
		const address = this.#engine.getString(this.#guest.context, value);
		if (address === 0) return "";
		const { bytes } = this.#instance;
		const text = bytes.toString("utf8", address, bytes.indexOf(0, address));
		this.#engine.freeString(this.#guest.context, address);
		return text;
	}
}
