/**
 * One Python process, as one call of the hook `quorate_step` that is suspended between its steps. The interpreter
 * checks its fuel in every function and loop, also of its C code, and that check is the only place where a step ends.
 * A sleep or a read ends one early by using up the fuel.
 */
import type { Cipheriv } from "node:crypto";
import type { ProcessPause, ProcessStep } from "../../../core/sandbox/process-api.ts";
import type { StartInfo } from "../../../os/program/protocol.ts";
import { assert } from "../../../shared/errors.ts";
import { LimitReached } from "../python/limit-reached.ts";
import { type PythonCaller, PythonCalls, raised } from "../python/python-calls.ts";
import { pythonLimits, reserves } from "../python/python-limits.ts";
import { type PythonImage, readClocks } from "../python/python-process.ts";
import type { GuestMemory } from "../wasi/guest-memory.ts";
import { createRandomStream } from "../wasi/module-process.ts";
import { ProcessClocks } from "./process-clocks.ts";
import { processLimits, processStopMessage } from "./process-limits.ts";
import type { CallState, Realm, SuspendedCall } from "./realm.ts";
import type { SharedInstance, Tenant } from "./shared-instance.ts";

export interface ProcessPlace {
	readonly image: PythonImage;
	readonly realm: Realm;
	readonly shared: SharedInstance;
}

type StartInput = readonly [number, number, readonly ["start", Pick<StartInfo, "seed" | "pid">]];

const newline = Buffer.from("\n");
const sleepPattern = /^\["sleep", ?(\d+)\]$/;
/** For passing the start to the interpreter, which cannot be suspended. The limit on memory comes first. */
const startFuel = 2_000_000_000;

export class SlicedProcess implements Tenant, PythonCaller {
	readonly memory: GuestMemory;
	readonly library: Uint8Array;
	libraryOffset = 0;
	readonly clocks: ProcessClocks;
	heapEnd: number;
	readonly #realm: Realm;
	readonly #shared: SharedInstance;
	readonly #calls: PythonCalls;
	readonly #random: Cipheriv;
	#heapEndMax: number;
	#suspended: SuspendedCall | null = null;
	#stackCount = 1;
	#isStopping = false;
	#unread: Uint8Array = new Uint8Array();
	#earlierFuel = 0;
	/** The fuel that this step has used, plus the instance's counter. */
	#grantedFuel = 0;
	#pause: ProcessPause = { kind: "slice" };
	#effects: string[] = [];
	#effectBytes = 0;

	/** @param start the input of the first step */
	constructor({ image, realm, shared }: ProcessPlace, start: string) {
		const [, , [, { seed, pid }]] = JSON.parse(start) as StartInput;
		this.memory = shared.instance.memory;
		this.library = image.library;
		this.clocks = new ProcessClocks(pid, () => this.#earlierFuel + this.#stepFuel);
		this.heapEnd = image.bytes.length;
		this.#realm = realm;
		this.#shared = shared;
		this.#calls = new PythonCalls(shared.instance, this, processLimits.frameBytes);
		this.#random = createRandomStream({ seed, pid });
		this.#heapEndMax = this.heapEnd + processLimits.heapBytes;
	}

	/** Not after the pause `end`. @throws failures of this computer */
	step(input: string | null): ProcessStep {
		const suspended = this.#suspended;
		assert(
			(input !== null) === (suspended === null || this.#pause.kind === "read"),
			"a process gets an input at its start and after a read",
		);
		this.#suspended = null;
		this.#shared.enter(this);
		this.#shared.instance.exports.frameBytesFloor.value = processLimits.frameBytesFloor;
		this.#beginStep(processLimits.sliceFuel);
		if (input !== null) this.clocks.set(readClocks(input));
		if (input !== null && suspended !== null) this.#unread = Buffer.concat([Buffer.from(input), newline]);
		try {
			const state = suspended === null ? this.#start(input as string) : suspended.resume();
			if (state === 0) throw raised;
			if (typeof state === "number") return this.#endStep({ kind: "end", stop: null });
			this.#suspended = state;
			return this.#endStep(this.#pause);
		} catch (error) {
			if (!this.#calls.isProgramFault(error)) throw error;
			const step = this.#endStep(this.#pause);
			return { ...step, pause: { kind: "end", stop: this.#calls.describeStop(error, processStopMessage) } };
		}
	}

	close(): void {
		this.#suspended?.abandon();
		this.#suspended = null;
		this.#shared.leave(this);
	}

	/** The counter may become negative, and the interpreter's next check then ends the step. */
	charge(itemCount: number, byteCount = 0): void {
		const { hostCallFuel, hostBytesPerFuel } = pythonLimits;
		const { fuel } = this.#shared.instance;
		fuel.set(
			fuel.get() - itemCount * hostCallFuel - Math.ceil(Math.min(byteCount, this.#heapEndMax) / hostBytesPerFuel),
		);
	}

	onFuelUsed(): void {
		if (this.#isStopping) throw new LimitReached("fuel");
	}

	onStackUsed(): void {
		if (this.#isStopping || this.#stackCount === processLimits.stacksMax) throw new LimitReached("stack");
		this.#stackCount++;
		const { fuel, frameBytesLeft } = this.#shared.instance;
		fuel.set(fuel.get() - processLimits.stackFuel);
		frameBytesLeft.set(processLimits.frameBytes);
	}

	onStackLeft(): void {
		this.#stackCount--;
	}

	emit(bytes: Buffer): void {
		this.#effectBytes += bytes.length;
		if (this.#effectBytes > processLimits.outputBytes) throw new LimitReached("output");
		const text = bytes.toString();
		const sleepUs = sleepPattern.exec(text)?.[1];
		if (sleepUs === undefined || this.#pause.kind !== "slice") {
			this.#effects.push(text);
			return;
		}
		const durationUs = Math.min(Number(sleepUs), processLimits.sleepUsMax);
		this.clocks.skip(durationUs);
		this.#pauseSoon({ kind: "sleep", durationUs });
	}

	/** The interpreter repeats an interrupted read, and is suspended before it gets that far. */
	takeInput(byteCountMax: number): Uint8Array | "interrupted" {
		if (this.#unread.length === 0) {
			if (this.#pause.kind === "slice") this.#pauseSoon({ kind: "read" });
			return "interrupted";
		}
		const bytes = this.#unread.subarray(0, byteCountMax);
		// An empty view would keep a long input alive.
		this.#unread = bytes.length === this.#unread.length ? new Uint8Array() : this.#unread.subarray(bytes.length);
		return bytes;
	}

	fillRandom(bytes: Buffer): void {
		bytes.set(this.#random.update(bytes.fill(0)));
	}

	growHeap(endAddress: number): void {
		if (endAddress > this.#heapEndMax) throw new LimitReached("memory");
		if (endAddress <= this.heapEnd) return;
		this.#shared.instance.makeRoom(endAddress);
		// Another process may have used this memory.
		this.memory.at(this.heapEnd, endAddress - this.heapEnd).fill(0);
		this.heapEnd = endAddress;
	}

	grantReserves(): string[] {
		this.#isStopping = true;
		this.#shared.instance.exports.frameBytesFloor.value = 0;
		this.#heapEndMax += reserves.heapBytes;
		this.#beginStep(reserves.fuel);
		return this.#effects;
	}

	get #stepFuel(): number {
		return this.#grantedFuel - this.#shared.instance.fuel.get();
	}

	/** Sets the counter, without changing the fuel that the step has used. */
	#setFuelLeft(fuelLeft: number): void {
		this.#grantedFuel = this.#stepFuel + fuelLeft;
		this.#shared.instance.fuel.set(fuelLeft);
	}

	#start(input: string): CallState {
		this.#setFuelLeft(startFuel);
		const hook = this.#calls.findHook("quorate_step");
		const argument = this.#calls.createString(input);
		if (hook === 0 || argument === 0) throw raised;
		this.#setFuelLeft(processLimits.sliceFuel - this.#stepFuel);
		const { exports, frameBytesLeft } = this.#shared.instance;
		frameBytesLeft.set(processLimits.frameBytes);
		return this.#realm.start(exports.PyObject_CallOneArg, hook, argument);
	}

	#pauseSoon(pause: ProcessPause): void {
		this.#pause = pause;
		this.#setFuelLeft(-1);
	}

	#beginStep(fuel: number): void {
		this.#grantedFuel = fuel;
		this.#shared.instance.fuel.set(fuel);
		this.#pause = { kind: "slice" };
		this.#effects = [];
		this.#effectBytes = 0;
	}

	#endStep(pause: ProcessPause): ProcessStep {
		const step = { effects: this.#effects, fuel: this.#stepFuel, pause };
		this.#earlierFuel += step.fuel;
		this.#effects = [];
		return step;
	}
}
