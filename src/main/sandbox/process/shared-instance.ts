/**
 * An instance of the interpreter in which several processes take turns. A suspended call is tied to its instance, but
 * the rest of a process is its memory and three counters. So a process that waits keeps only those, and of the image's
 * memory only the pages that it has changed.
 */
import { required } from "../../../shared/errors.ts";
import type { PythonSystem } from "../python/python-imports.ts";
import { PythonInstance } from "../python/python-instance.ts";
import type { PythonImage } from "../python/python-process.ts";
import { processLimits } from "./process-limits.ts";
import type { Realm } from "./realm.ts";

export interface Tenant extends PythonSystem {
	/** The end of its memory. */
	readonly heapEnd: number;
	/** Each is called before the counter's import acts, and throws to stop the process. */
	onFuelUsed(): void;
	onStackUsed(): void;
	/** A call on a further stack has returned. */
	onStackLeft(): void;
}

interface SavedState {
	/** The addresses of the image's changed pages. */
	readonly pages: readonly number[];
	/** Those pages, and then the heap beyond the image. The next state reuses the buffer behind it. */
	readonly bytes: Buffer;
	readonly counters: readonly number[];
}

const pageBytes = 4_096;
const usualGrowthBytes = 16 * 1_048_576;

/** Writing to new memory costs more than the copy itself. Room that is never written costs nothing. */
function reuseBuffer(previous: Buffer | undefined, byteCount: number): Buffer {
	const fits = previous !== undefined && previous.buffer.byteLength >= byteCount;
	return Buffer.from(fits ? previous.buffer : Buffer.allocUnsafeSlow(2 * byteCount).buffer, 0, byteCount);
}

export class SharedInstance {
	readonly instance: PythonInstance;
	readonly #image: Buffer;
	/** The state is null until a tenant has been replaced, and out of date for the resident. */
	readonly #tenants = new Map<Tenant, SavedState | null>();
	#resident: Tenant | null = null;
	/** The memory may differ from the image below this address. */
	#staleEnd: number;

	/** @throws RangeError if this computer has no address space left */
	constructor({ module, bytes }: PythonImage, realm: Realm) {
		const resident = (): Tenant => required(this.#resident, "the running process");
		this.instance = new PythonInstance(module, {
			api: realm.webAssembly,
			refuel: realm.suspendingImport(() => resident().onFuelUsed()),
			deepen: realm.newStackImport({
				onEnter: () => resident().onStackUsed(),
				onReturn: () => resident().onStackLeft(),
			}),
		});
		this.#image = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
		const stackLow = bytes.length - processLimits.stackBytes;
		this.instance.exports.stackLow.value = stackLow;
		// The image's stack is empty, and pages that are never written take no memory.
		this.#staleEnd = stackLow;
	}

	/** Whether the memory is much larger than a new instance's. It never shrinks. */
	get hasGrown(): boolean {
		return this.instance.memory.size > this.#image.length + usualGrowthBytes;
	}

	get tenantCount(): number {
		return this.#tenants.size;
	}

	/** Gives the instance the tenant's state, which at first is the image. @throws RangeError without memory */
	enter(tenant: Tenant): void {
		if (this.#resident === tenant) return;
		if (this.#resident !== null) this.#tenants.set(this.#resident, this.#save(this.#resident));
		this.instance.makeRoom(tenant.heapEnd);
		this.#image.copy(this.instance.memory.at(0, this.#image.length), 0, 0, this.#staleEnd);
		const saved = this.#tenants.get(tenant) ?? null;
		if (saved === null) this.instance.stackPointer.set(this.#image.length);
		else this.#restore(saved);
		this.#tenants.set(tenant, saved);
		this.#resident = tenant;
		this.#staleEnd = this.#image.length;
		this.instance.system = tenant;
	}

	leave(tenant: Tenant): void {
		this.#tenants.delete(tenant);
		if (this.#resident !== tenant) return;
		this.#resident = null;
		this.instance.system = undefined;
	}

	get #counters(): readonly PythonInstance["fuel"][] {
		const { stackPointer, fuel, frameBytesLeft } = this.instance;
		return [stackPointer, fuel, frameBytesLeft];
	}

	/** Leaves the unchanged image in the memory. */
	#save(tenant: Tenant): SavedState {
		const { heapEnd } = tenant;
		const image = this.#image;
		const memory = this.instance.memory.at(0, heapEnd);
		const pages: number[] = [];
		for (let start = 0; start < image.length; start += pageBytes)
			if (memory.compare(image, start, start + pageBytes, start, start + pageBytes) !== 0) pages.push(start);
		const bytes = reuseBuffer(this.#tenants.get(tenant)?.bytes, pages.length * pageBytes + heapEnd - image.length);
		for (const [index, start] of pages.entries()) {
			memory.copy(bytes, index * pageBytes, start, start + pageBytes);
			image.copy(memory, start, start, start + pageBytes);
		}
		memory.copy(bytes, pages.length * pageBytes, image.length);
		this.#staleEnd = 0;
		return { pages, bytes, counters: this.#counters.map((counter) => counter.get()) };
	}

	#restore({ pages, bytes, counters }: SavedState): void {
		const memory = this.instance.memory.at(0, this.instance.memory.size);
		for (const [index, start] of pages.entries()) bytes.copy(memory, start, index * pageBytes, (index + 1) * pageBytes);
		bytes.copy(memory, this.#image.length, pages.length * pageBytes);
		for (const [index, counter] of this.#counters.entries()) counter.set(required(counters[index], "a saved counter"));
	}
}
