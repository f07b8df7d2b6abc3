/**
 * An instance of the interpreter in which several processes take turns. A suspended call is tied to its instance, but
 * the rest of a process is its memory and three counters. So a process that waits keeps only those, and of the image's
 * memory only the pages that it has changed.
 */
import { required } from "../../../shared/errors.ts";
import type { PythonSystem } from "../python/python-imports.ts";
import { PythonInstance } from "../python/python-instance.ts";
import type { PythonImage } from "../python/python-process.ts";
import type { Realm } from "./realm.ts";

export interface Tenant extends PythonSystem {
	/** The end of its memory. */
	readonly heapEnd: number;
}

interface SavedState {
	/** The addresses of the image's changed pages. */
	readonly pages: readonly number[];
	/** Those pages, and then the heap beyond the image. */
	readonly bytes: Buffer;
	readonly counters: readonly number[];
}

const pageBytes = 4_096;

export class SharedInstance {
	readonly instance: PythonInstance;
	readonly #image: Buffer;
	/** The state is null for the resident, and before a tenant's first turn. */
	readonly #tenants = new Map<Tenant, SavedState | null>();
	#resident: Tenant | null = null;
	/** Whether the memory begins with the unchanged image. */
	#isClean = false;

	/** @throws RangeError if this computer has no address space left */
	constructor({ module, bytes }: PythonImage, realm: Realm) {
		this.instance = new PythonInstance(module, {
			api: realm.webAssembly,
			wrapRefuel: (refuel) => realm.suspendingImport(refuel),
		});
		this.#image = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
	}

	get tenantCount(): number {
		return this.#tenants.size;
	}

	/** Gives the instance the tenant's state, which at first is the image. @throws RangeError without memory */
	enter(tenant: Tenant): void {
		if (this.#resident === tenant) return;
		if (this.#resident !== null) this.#tenants.set(this.#resident, this.#save(this.#resident));
		this.instance.makeRoom(tenant.heapEnd);
		if (!this.#isClean) this.#image.copy(this.instance.memory.at(0, this.#image.length));
		const saved = this.#tenants.get(tenant) ?? null;
		if (saved === null) this.instance.stackPointer.set(this.instance.stackTop);
		else this.#restore(saved);
		this.#tenants.set(tenant, null);
		this.#resident = tenant;
		this.#isClean = false;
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
	#save({ heapEnd }: Tenant): SavedState {
		const image = this.#image;
		const memory = this.instance.memory.at(0, heapEnd);
		const pages: number[] = [];
		for (let start = 0; start < image.length; start += pageBytes)
			if (memory.compare(image, start, start + pageBytes, start, start + pageBytes) !== 0) pages.push(start);
		const bytes = Buffer.allocUnsafeSlow(pages.length * pageBytes + heapEnd - image.length);
		for (const [index, start] of pages.entries()) {
			memory.copy(bytes, index * pageBytes, start, start + pageBytes);
			image.copy(memory, start, start, start + pageBytes);
		}
		memory.copy(bytes, pages.length * pageBytes, image.length);
		this.#isClean = true;
		return { pages, bytes, counters: this.#counters.map((counter) => counter.get()) };
	}

	#restore({ pages, bytes, counters }: SavedState): void {
		const memory = this.instance.memory.at(0, this.instance.memory.size);
		for (const [index, start] of pages.entries()) bytes.copy(memory, start, index * pageBytes, (index + 1) * pageBytes);
		bytes.copy(memory, this.#image.length, pages.length * pageBytes);
		for (const [index, counter] of this.#counters.entries()) counter.set(required(counters[index], "a saved counter"));
	}
}
