/**
 * The Python processes of one thread. All start from one image, which the build has made. Each gets an instance of its
 * own while those are plentiful, and otherwise takes turns with others, which changes only the speed.
 */
import type { ProcessSandbox, ProcessStep } from "../../../core/sandbox/process-api.ts";
import type { ProcessEngine } from "../../../core/sandbox/sandbox-engine.ts";
import { assert, QuorateError, required } from "../../../shared/errors.ts";
import { type MemoryBudget, type MemorySlot, sandboxFullError, unlimitedMemories } from "../memory-budget.ts";
import { type ReadFile, readImage } from "../python/python-engine.ts";
import type { PythonImage } from "../python/python-process.ts";
import { Realm } from "./realm.ts";
import { SharedInstance } from "./shared-instance.ts";
import { SlicedProcess } from "./sliced-process.ts";

/** The output of scripts/sandbox/python/process-image.ts, beside the built entry files. */
export const processImageName = "python-process.image";

export const readProcessImage = (readFile: ReadFile): PythonImage => readImage(readFile, processImageName);

const instancesMax = 32;
const sharedTurnSteps = 3;
/** The computer's memory is checked whenever the heaps have grown by this much. */
const uncheckedGrowthBytesMax = 32 * 1_048_576;
/** A process that takes turns needs about this much, besides its heap. */
const processBytes = 2 * 1_048_576;
const usedMemoryRatioMax = 0.75;

export interface ProcessEngineOptions {
	readonly memories?: MemoryBudget;
	/** The most real memory that Quorate may use. */
	readonly residentBytesMax?: number;
}

interface RunningProcess {
	readonly process: SlicedProcess;
	readonly shared: SharedInstance;
}

const needsNoInput = ({ pause }: ProcessStep): boolean => pause.kind === "slice" || pause.kind === "sleep";

function computerMemoryBytes(): number {
	const totalBytes = process.getBuiltinModule("node:os").totalmem();
	return Math.min(totalBytes, process.constrainedMemory() || totalBytes);
}

const outOfMemoryError = (): QuorateError =>
	new QuorateError("sandbox-full", "This computer does not have enough memory for all the Python processes", {
		advice: "Use fewer workers, or keep less data in each of them.",
	});

export class PythonProcessEngine implements ProcessEngine {
	readonly #image: PythonImage;
	readonly #memories: MemoryBudget;
	readonly #realm = new Realm();
	readonly #instances = new Set<SharedInstance>();
	/** Only garbage collection frees the memory of a dropped instance. */
	readonly #collected = new FinalizationRegistry<MemorySlot>((slot) => slot.release());
	readonly #residentBytesMax: number;
	#uncheckedGrowthBytes = 0;

	constructor(image: PythonImage, { memories = unlimitedMemories, residentBytesMax }: ProcessEngineOptions = {}) {
		this.#image = image;
		this.#memories = memories;
		this.#residentBytesMax = residentBytesMax ?? computerMemoryBytes() * usedMemoryRatioMax;
	}

	open(): ProcessSandbox {
		let running: RunningProcess | null = null;
		/** Computed, but not yet asked for. */
		let ahead: ProcessStep[] = [];
		let isClosed = false;
		const close = (): void => {
			running?.process.close();
			if (running !== null) this.#replaceIfGrown(running.shared);
			running = null;
			ahead = [];
			isClosed = true;
		};
		const step = (input: string | null): ProcessStep => {
			assert(!isClosed, "a process that has ended takes no steps");
			running ??= this.#start(required(input, "the start of a process"));
			if (ahead.length === 0) ahead = this.#takeTurn(running, input);
			else assert(input === null, "a process gets an input only after a read");
			const result = ahead.shift() as ProcessStep;
			if (result.pause.kind === "end") close();
			return result;
		};
		return { step, close };
	}

	#start(input: string): RunningProcess {
		this.#noteGrowth(processBytes);
		const shared = this.#chooseInstance();
		return { shared, process: new SlicedProcess({ image: this.#image, realm: this.#realm, shared }, input) };
	}

	/** Changing places costs as much as a slice, so a process that shares its instance computes a few steps ahead. */
	#takeTurn({ process, shared }: RunningProcess, input: string | null): ProcessStep[] {
		const { heapEnd } = process;
		const steps = [process.step(input)];
		while (shared.tenantCount > 1 && steps.length < sharedTurnSteps && needsNoInput(steps.at(-1) as ProcessStep))
			steps.push(process.step(null));
		this.#noteGrowth(process.heapEnd - heapEnd);
		return steps;
	}

	/** @throws QuorateError `sandbox-full` if the thread has no instance and cannot get one */
	#chooseInstance(): SharedInstance {
		const [emptiest] = [...this.#instances].sort((left, right) => left.tenantCount - right.tenantCount);
		if (emptiest?.tenantCount === 0) return emptiest;
		const chosen = emptiest === undefined ? this.#create(this.#memories.take()) : (this.#createSpare() ?? emptiest);
		if (chosen === null) throw sandboxFullError();
		return chosen;
	}

	/**
	 * The limit of a process cannot protect the computer from hundreds of them.
	 * @throws QuorateError `sandbox-full`, which ends the run and is no verdict on the program
	 */
	#noteGrowth(byteCount: number): void {
		this.#uncheckedGrowthBytes += byteCount;
		if (this.#uncheckedGrowthBytes < uncheckedGrowthBytesMax) return;
		this.#uncheckedGrowthBytes = 0;
		if (process.memoryUsage.rss() > this.#residentBytesMax) throw outOfMemoryError();
	}

	#replaceIfGrown(shared: SharedInstance): void {
		if (shared.tenantCount > 0 || !shared.hasGrown) return;
		this.#instances.delete(shared);
		if (this.#createSpare() === null) this.#instances.add(shared);
	}

	#createSpare(): SharedInstance | null {
		const slot = this.#instances.size < instancesMax ? this.#memories.takeSpare() : null;
		return slot === null ? null : this.#create(slot);
	}

	/** Null if V8 refuses a memory. */
	#create(slot: MemorySlot): SharedInstance | null {
		try {
			const shared = new SharedInstance(this.#image, this.#realm);
			this.#collected.register(shared.instance, slot);
			this.#instances.add(shared);
			return shared;
		} catch (error) {
			slot.release();
			// The error is the realm's, so `instanceof` would miss it.
			if ((error as Error).name === "RangeError") return null;
			throw error;
		}
	}
}
