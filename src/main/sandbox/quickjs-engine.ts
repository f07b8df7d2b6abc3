/**
 * The sandboxes of one thread. Scripts run once, and their memory is cached as an image. Instances are pooled, because
 * a search opens thousands of sandboxes a second.
 *
 * Each WebAssembly memory reserves gigabytes of address space. Beyond `instancesMax`, or when the process has no more,
 * sandboxes take turns: the one that got its instance first saves its memory and hands the instance over.
 */
import type { SandboxResult, SandboxScript, SandboxStop } from "../../core/sandbox/sandbox-api.ts";
import type { OpenSandbox, SandboxEngine, SandboxOptions } from "../../core/sandbox/sandbox-engine.ts";
import { type Guest, GuestCall } from "./guest-call.ts";
import type { SandboxLimits } from "./limits.ts";
import { QuickJsInstance, type Snapshot } from "./quickjs-instance.ts";
import { limitMessage } from "./stop-messages.ts";
import { webAssembly } from "./wasm/web-assembly.ts";
import { WorkBudget } from "./work-budget.ts";

const imagesMax = 8;
/** An instance with a larger heap is not pooled, because its pages would stay resident. */
const pooledHeapBytesMax = 4 * 1_048_576;

interface Image {
	readonly scripts: readonly SandboxScript[];
	readonly guest: Guest;
	readonly snapshot: Snapshot;
	readonly stop: SandboxStop | null;
}

class InstancePool {
	readonly #createInstance: () => QuickJsInstance;
	#instancesMax: number;
	readonly #idle: QuickJsInstance[] = [];
	/** Each instance in use, oldest first, with the function that takes it from its user. */
	readonly #used = new Map<QuickJsInstance, () => void>();

	constructor(createInstance: () => QuickJsInstance, instancesMax: number) {
		this.#createInstance = createInstance;
		this.#instancesMax = instancesMax;
	}

	acquire(onEvict: () => void): QuickJsInstance {
		const instance = this.#idle.pop() ?? this.#create() ?? this.#evict();
		this.#used.set(instance, onEvict);
		return instance;
	}

	release(instance: QuickJsInstance): void {
		this.#used.delete(instance);
		if (instance.heapBytes <= pooledHeapBytesMax) this.#idle.push(instance);
	}

	#create(): QuickJsInstance | null {
		if (this.#used.size >= this.#instancesMax) return null;
		try {
			return this.#createInstance();
		} catch (error) {
			if (!(error instanceof RangeError) || this.#used.size === 0) throw error;
			this.#instancesMax = this.#used.size;
			return null;
		}
	}

	#evict(): QuickJsInstance {
		const [instance, onEvict] = this.#used.entries().next().value as [QuickJsInstance, () => void];
		this.#used.delete(instance);
		onEvict();
		return instance;
	}
}

class QuickJsSandbox implements OpenSandbox {
	readonly #pool: InstancePool;
	readonly #guest: Guest;
	readonly #limits: SandboxLimits;
	readonly #nowUs: () => number;
	/** The sandbox's memory is in an instance, or saved. */
	#state: QuickJsInstance | Snapshot;
	#stop: SandboxStop | null;
	readonly #budget: WorkBudget;

	constructor(pool: InstancePool, { guest, snapshot, stop }: Image, limits: SandboxLimits, nowUs: () => number) {
		this.#pool = pool;
		this.#guest = guest;
		this.#state = snapshot;
		this.#stop = stop;
		this.#limits = limits;
		this.#nowUs = nowUs;
		this.#budget = new WorkBudget(limits, nowUs());
	}

	call(input: string): SandboxResult {
		if (this.#stop !== null) return { output: [], stop: this.#stop };
		const { callFuel, heapBytes, heapBytesPerMillionFuel = Number.POSITIVE_INFINITY } = this.#limits;
		const instance = this.#instance();
		const collectionFuel = 1_000_000 * Math.floor(instance.heapBytes / heapBytesPerMillionFuel);
		const fuel = callFuel + collectionFuel;
		const result = new GuestCall(instance, this.#guest, this.#limits).run(input, fuel);
		const isWithinBudget = this.#budget.charge(result, this.#nowUs(), collectionFuel);
		this.#stop =
			result.stop ??
			(isWithinBudget ? null : { reason: "work", message: limitMessage("work", { heapBytes, fuel }), stack: "" });
		return { output: result.output, stop: this.#stop, fuel: result.fuel, memoryBytes: instance.heapBytes };
	}

	peek(input: string): SandboxResult {
		if (this.#stop !== null) return { output: [], stop: this.#stop };
		const instance = this.#instance();
		const snapshot = instance.save();
		try {
			const { output, stop } = new GuestCall(instance, this.#guest, this.#limits).run(input, this.#limits.peekFuel);
			return { output, stop };
		} finally {
			instance.restore(snapshot);
		}
	}

	close(): void {
		if (this.#state instanceof QuickJsInstance) {
			this.#pool.release(this.#state);
			this.#state = this.#state.blank;
		}
		this.#stop ??= { reason: "exception", message: "The sandbox is closed", stack: "" };
	}

	#instance(): QuickJsInstance {
		if (this.#state instanceof QuickJsInstance) return this.#state;
		const instance = this.#pool.acquire(() => {
			this.#state = this.#stop === null ? instance.save() : instance.blank;
		});
		instance.restore(this.#state);
		this.#state = instance;
		return instance;
	}
}

function areSameScripts(left: readonly SandboxScript[], right: readonly SandboxScript[]): boolean {
	return (
		left.length === right.length &&
		left.every(({ name, code }, index) => name === right[index]?.name && code === right[index].code)
	);
}

export class QuickJsEngine implements SandboxEngine {
	readonly #pool: InstancePool;
	readonly #limits: SandboxLimits;
	/** Most recently used first. */
	#images: readonly Image[] = [];

	/** @param wasm the output of scripts/sandbox/instrument.ts */
	constructor(wasm: Uint8Array, limits: SandboxLimits, instancesMax = 32) {
		const module = new webAssembly.Module(wasm);
		this.#pool = new InstancePool(() => new QuickJsInstance(module, limits.heapBytes), instancesMax);
		this.#limits = limits;
	}

	open(scripts: readonly SandboxScript[], { sandboxCount, nowUs }: SandboxOptions): QuickJsSandbox {
		const image = this.#images.find((cached) => areSameScripts(cached.scripts, scripts)) ?? this.#createImage(scripts);
		this.#images = [image, ...this.#images.filter((cached) => cached !== image)].slice(0, imagesMax);
		const heapBytes = Math.min(this.#limits.heapBytes, Math.floor(this.#limits.labHeapBytes / sandboxCount));
		return new QuickJsSandbox(this.#pool, image, { ...this.#limits, heapBytes }, nowUs);
	}

	#createImage(scripts: readonly SandboxScript[]): Image {
		const instance = this.#pool.acquire(() => {});
		try {
			instance.restore(instance.blank);
			const guest: Guest = { runtime: 0, context: 0, scratch: 0, onCall: 0, onIdle: 0, onRejection: 0, describe: 0 };
			const { stop } = new GuestCall(instance, guest, this.#limits).load(scripts);
			// The first growth is checked against the limit of the sandbox, which can be lower.
			instance.counters.heapPages.value = 0;
			return { scripts: [...scripts], guest, snapshot: stop === null ? instance.save() : instance.blank, stop };
		} finally {
			this.#pool.release(instance);
		}
	}
}
