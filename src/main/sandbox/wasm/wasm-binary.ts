/**
 * Reads and writes the WebAssembly binary format, for the pinned QuickJS build and for users' modules. The reader
 * trusts nothing: it throws a `ModuleRefusal` for bytes that it cannot decode, and for encodings that only some
 * versions of V8 accept.
 * @source WebAssembly Core Specification 2.0, chapter 5
 */
import { unreachable } from "../../../shared/errors.ts";
import { prefixByte, shapeOf } from "./instructions.ts";
import { checkCount, refuseDamaged, refuseFeature } from "./module-problem.ts";

export const types = { i32: 0x7f, i64: 0x7e, f32: 0x7d, f64: 0x7c, function: 0x60, none: 0x40 } as const;
const vectorType = 0x7b;
const referenceTypes = { first: 0x63, last: 0x74 } as const;

/** In the order in which sections are written. */
export const sectionIds = {
	type: 1,
	import: 2,
	function: 3,
	table: 4,
	memory: 5,
	tag: 13,
	global: 6,
	export: 7,
	start: 8,
	element: 9,
	dataCount: 12,
	code: 10,
	data: 11,
	custom: 0,
} as const;
const sectionOrder: readonly number[] = Object.values(sectionIds);

export const exportKinds = { function: 0, table: 1, memory: 2, global: 3 } as const;

export const moduleHeader = Buffer.from("\0asm\x01\0\0\0");

/** An alignment with this bit is followed by the index of a memory. */
const memoryIndexFlag = 0x40;

/** Unsigned LEB128. */
export function unsigned(value: number): number[] {
	return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...unsigned(value >>> 7)];
}

/** Signed LEB128. */
export function signed(value: number): number[] {
	return value >= -0x40 && value < 0x40 ? [value & 0x7f] : [(value & 0x7f) | 0x80, ...signed(value >> 7)];
}

export function withLength(bytes: ArrayLike<number>): Buffer {
	return Buffer.concat([Uint8Array.from(unsigned(bytes.length)), asBytes(bytes)]);
}

const asBytes = (bytes: ArrayLike<number>): Uint8Array =>
	bytes instanceof Uint8Array ? bytes : Uint8Array.from(bytes);

const refuseTruncated = (): never => refuseDamaged("it ends too early, or a length in it is wrong");

export class Reader {
	readonly bytes: Uint8Array;
	offset = 0;
	/** The last instruction's index or label. For a block, its type's index, or the negated byte of its result type. */
	immediate = 0;
	/** The targets of the last `br_table`. */
	labels: readonly number[] = [];

	constructor(bytes: Uint8Array) {
		this.bytes = bytes;
	}

	get isAtEnd(): boolean {
		return this.offset >= this.bytes.length;
	}

	byte(): number {
		return this.bytes[this.offset++] ?? refuseTruncated();
	}

	/** A number of up to 32 bits. */
	unsigned(): number {
		let value = 0;
		for (let shift = 0; ; shift += 7) {
			const byte = this.byte();
			if (shift === 28 && byte > 0x0f) refuseDamaged("a number in it is too long");
			value |= (byte & 0x7f) << shift;
			if (byte < 0x80) return value >>> 0;
		}
	}

	/** A signed number. Only its low 32 bits are returned. */
	signed(): number {
		let value = 0;
		for (let shift = 0; ; shift += 7) {
			const byte = this.byte();
			if (shift < 32) value |= (byte & 0x7f) << shift;
			if (byte < 0x80) return shift < 25 && byte >= 0x40 ? value | (-1 << (shift + 7)) : value;
		}
	}

	skip(length: number): void {
		if (length > this.bytes.length - this.offset) refuseTruncated();
		this.offset += length;
	}

	/** Reads a length and that many bytes. */
	sized(): Uint8Array {
		const length = this.unsigned();
		this.skip(length);
		return this.bytes.subarray(this.offset - length, this.offset);
	}

	/** One character for each byte, which is enough to compare with ASCII names. */
	name(): string {
		const { buffer, byteOffset, length } = this.sized();
		return Buffer.from(buffer, byteOffset, length).toString("latin1");
	}

	/** @param limit the largest count, and the items' name in a refusal */
	vector<Item>(readItem: () => Item, limit?: readonly [count: number, items: string]): Item[] {
		const count = this.unsigned();
		if (count > this.bytes.length - this.offset) refuseTruncated();
		if (limit !== undefined) checkCount(count, ...limit);
		const items: Item[] = [];
		while (items.length < count) items.push(readItem());
		return items;
	}

	/** One of the four number types. */
	valueType(): number {
		const type = this.byte();
		if (type >= types.f64 && type <= types.i32) return type;
		if (type === vectorType) refuseFeature("simd");
		if (type >= referenceTypes.first && type <= referenceTypes.last) refuseFeature("references");
		return refuseDamaged("it contains an unknown type");
	}

	/** Reads the declarations at the start of a function body. @returns the number of locals */
	locals(): number {
		let count = 0;
		for (let groups = this.unsigned(); groups > 0; groups--) {
			count += this.unsigned();
			this.valueType();
		}
		return count;
	}

	/** Reads one instruction and returns its opcode. */
	instruction(): number {
		const first = this.byte();
		const opcode = first === prefixByte ? (first << 8) | Math.min(this.unsigned(), 0xff) : first;
		const { immediates } = shapeOf(opcode);
		switch (immediates) {
			case "none":
				break;
			case "index":
				this.immediate = this.unsigned();
				break;
			case "integer":
				this.immediate = this.signed();
				break;
			case "address":
				if (this.unsigned() >= memoryIndexFlag) refuseFeature("memories");
				this.unsigned();
				break;
			case "blockType":
				this.immediate = this.#blockType();
				break;
			case "labels":
				this.labels = this.vector(() => this.unsigned());
				this.immediate = this.unsigned();
				break;
			case "typeAndTable":
				this.immediate = this.unsigned();
				this.unsigned();
				break;
			case "valueTypes":
				this.vector(() => this.valueType());
				break;
			case "memory":
				this.#memoryIndex();
				break;
			case "twoMemories":
				this.#memoryIndex();
				this.#memoryIndex();
				break;
			case "segmentAndMemory":
				this.immediate = this.unsigned();
				this.#memoryIndex();
				break;
			case "float32":
				this.skip(4);
				break;
			case "float64":
				this.skip(8);
				break;
			default:
				unreachable(immediates);
		}
		return opcode;
	}

	#memoryIndex(): void {
		if (this.byte() !== 0) refuseFeature("memories");
	}

	#blockType(): number {
		const first = this.bytes[this.offset] ?? refuseTruncated();
		if (first === types.none) return -this.byte();
		return first > types.none && first < 0x80 ? -this.valueType() : this.unsigned();
	}
}

const sectionCountMax = 1_000;

/** The contents of a module's sections by id. Of the custom sections it keeps the one with the functions' names. */
export function readSections(module: Uint8Array): Map<number, Uint8Array> {
	const reader = new Reader(module);
	reader.skip(moduleHeader.length);
	const sections = new Map<number, Uint8Array>();
	let lastPosition = -1;
	for (let count = 0; !reader.isAtEnd; count++) {
		if (count === sectionCountMax) refuseDamaged("it has too many sections");
		const id = reader.byte();
		const contents = reader.sized();
		if (id === sectionIds.custom) {
			if (new Reader(contents).name() === "name") sections.set(id, contents);
			continue;
		}
		const position = sectionOrder.indexOf(id);
		if (position <= lastPosition) refuseDamaged("a section is unknown or out of order");
		lastPosition = position;
		sections.set(id, contents);
	}
	return sections;
}

export function writeModule(sections: ReadonlyMap<number, Uint8Array>): Uint8Array<ArrayBuffer> {
	const parts = sectionOrder.flatMap((id) => {
		const contents = sections.get(id);
		return contents === undefined ? [] : [Uint8Array.of(id, ...unsigned(contents.length)), contents];
	});
	// A small Buffer shares its memory with others, so it could not be transferred to a thread.
	return new Uint8Array(Buffer.concat([moduleHeader, ...parts]));
}

const emptyVector = Uint8Array.of(0);

/** A reader of a section that is a vector. An absent section is an empty one. */
export const sectionReader = (sections: ReadonlyMap<number, Uint8Array>, id: number): Reader =>
	new Reader(sections.get(id) ?? emptyVector);

/** Adds encoded items to a section that is a vector. */
export function appendItems(sections: Map<number, Uint8Array>, id: number, items: readonly ArrayLike<number>[]): void {
	const reader = sectionReader(sections, id);
	const count = reader.unsigned() + items.length;
	const parts = [unsigned(count), reader.bytes.subarray(reader.offset), ...items];
	sections.set(id, Buffer.concat(parts.map(asBytes)));
}

/** Replaces a section that is a vector. */
export function replaceItems(sections: Map<number, Uint8Array>, id: number, items: readonly ArrayLike<number>[]): void {
	sections.delete(id);
	appendItems(sections, id, items);
}
