/** Checked access to a module's linear memory. Addresses and lengths are unsigned, and come from the module. */
import type { ModuleMemory } from "../wasm/web-assembly.ts";

/** The error numbers of WASI preview 1 that this host returns. */
export const errno = {
	success: 0,
	again: 6,
	badDescriptor: 8,
	fault: 21,
	invalid: 28,
	notImplemented: 52,
	notSeekable: 70,
} as const;

/** Makes the current import return `errno.fault`. Not an `Error`, whose stack trace would cost more than its fuel. */
export const badAddress = Symbol("bad address");

export class GuestMemory {
	readonly #memory: ModuleMemory;
	#bytes: Buffer;
	#view: DataView;

	constructor(memory: ModuleMemory) {
		this.#memory = memory;
		this.#bytes = Buffer.from(memory.buffer);
		this.#view = new DataView(memory.buffer);
	}

	get size(): number {
		// Growth detaches the previous buffer.
		if (this.#bytes.length === 0) {
			this.#bytes = Buffer.from(this.#memory.buffer);
			this.#view = new DataView(this.#memory.buffer);
		}
		return this.#bytes.length;
	}

	/**
	 * Checks a range without allocating, for the imports that each message calls.
	 * @returns a view of the whole memory, which is valid until the module runs again
	 * @throws badAddress
	 */
	check(address: number, length: number): DataView {
		if (address + length > this.size) throw badAddress;
		return this.#view;
	}

	/** Like `check`, but returns only the range. */
	at(address: number, length: number): Buffer {
		this.check(address, length);
		return this.#bytes.subarray(address, address + length);
	}

	/** @param byteCount the text's length in UTF-8 */
	writeCString(address: number, text: string, byteCount: number): void {
		this.check(address, byteCount + 1).setUint8(address + byteCount, 0);
		this.#bytes.write(text, address, byteCount);
	}

	writeWord(address: number, value: number): void {
		this.check(address, 4).setUint32(address, value, true);
	}

	writeLong(address: number, value: bigint): void {
		this.check(address, 8).setBigUint64(address, value, true);
	}
}
