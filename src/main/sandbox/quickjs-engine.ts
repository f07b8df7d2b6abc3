/**
 * The sandboxes of one thread. Scripts run once, and their memory is cached as an image. Instances are pooled, because
 * a search opens thousands of sandboxes a second.
 */

import type { SandboxResult, SandboxScript, SandboxStop } from "../../core/sandbox/sandbox-api.ts";
import type { OpenSandbox, SandboxEngine, SandboxOptions } from "../../core/sandbox/sandbox-engine.ts";
import { type Guest, GuestCall } from "./guest-call.ts";
import { type InstanceLimits, InstancePool } from "./instance-pool.ts";
import { type SandboxLimits, tracedFuelFactor, tracedLimits } from "./limits.ts";
import { unlimitedMemories } from "./memory-budget.ts";
import { QuickJsInstance, type Snapshot } from "./quickjs-instance.ts";
import { limitMessage } from "./stop-messages.ts";
import { webAssembly } from "./wasm/web-assembly.ts";
import { WorkBudget } from "./work-budget.ts";

const imagesMax = 8;

interface Image {
	readonly scripts: readonly SandboxScript[];
	readonly guest: Guest;
	readonly snapshot: Snapshot;
	readonly stop: SandboxStop | null;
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
		const { callFuel, heapBytes, heapBytesPerMillionFuel } = this.#limits;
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
			const call = new GuestCall(instance, this.#guest, this.#limits);
			const { output, stop, fuel } = call.run(input, this.#limits.peekFuel);
			return { output, stop, fuel, memoryBytes: instance.heapBytes };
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

export function areSameScripts(left: readonly SandboxScript[], right: readonly SandboxScript[]): boolean {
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
	constructor(
		wasm: Uint8Array,
		limits: SandboxLimits,
		{ instancesMax = 32, memories = unlimitedMemories }: Partial<InstanceLimits> = {},
	) {
		const module = new webAssembly.Module(wasm);
		this.#pool = new InstancePool(() => new QuickJsInstance(module, limits.heapBytes), { instancesMax, memories });
		this.#limits = limits;
	}

	open(scripts: readonly SandboxScript[], { sandboxCount, nowUs, isTraced }: SandboxOptions): QuickJsSandbox {
		const image = this.#images.find((cached) => areSameScripts(cached.scripts, scripts)) ?? this.#createImage(scripts);
		this.#images = [image, ...this.#images.filter((cached) => cached !== image)].slice(0, imagesMax);
		const heapBytes = Math.min(this.#limits.heapBytes, Math.floor(this.#limits.labHeapBytes / sandboxCount));
		const limits = { ...this.#limits, heapBytes };
		if (isTraced !== true) return new QuickJsSandbox(this.#pool, image, limits, nowUs);
		const callFuel = tracedFuelFactor * limits.callFuel;
		return new QuickJsSandbox(this.#pool, image, { ...tracedLimits(limits), callFuel, peekFuel: callFuel }, nowUs);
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
