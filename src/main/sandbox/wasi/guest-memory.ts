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

	constructor(memory: ModuleMemory) {
		this.#memory = memory;
		this.#bytes = Buffer.from(memory.buffer);
	}

	/**
	 * A view that is valid until the module runs again.
	 * @throws badAddress
	 */
	at(address: number, length: number): Buffer {
		// Growth detaches the previous buffer.
		if (this.#bytes.length === 0) this.#bytes = Buffer.from(this.#memory.buffer);
		if (address + length > this.#bytes.length) throw badAddress;
		return this.#bytes.subarray(address, address + length);
	}

	writeWord(address: number, value: number): void {
		this.at(address, 4).writeUInt32LE(value);
	}

	writeLong(address: number, value: bigint): void {
		this.at(address, 8).writeBigUInt64LE(value);
	}
}
