/**
 * Builds small WebAssembly modules without a compiler. Code is written in the flat text format, such as
 * `i32.const 1 call $proc_exit`. The opcodes are listed here again, so that tests do not depend on the product's table.
 */
import { isWasiFunction, wasiModuleName, wasiSignatures } from "../../../src/main/sandbox/wasm/wasi-signatures.ts";
import {
	replaceItems,
	sectionIds,
	unsigned,
	withLength,
	writeModule,
} from "../../../src/main/sandbox/wasm/wasm-binary.ts";

export interface FunctionSource {
	/** Parameters and results, such as `iI:F`: `i` is i32, `I` i64, `f` f32 and `F` f64. The default is neither. */
	readonly type?: string;
	/** One letter for each local. */
	readonly locals?: string;
	/**
	 * Without the final `end`. A load or store may be followed by `offset=N`, a block by its type, such as `:i`, and
	 * `br_table` by labels with commas. `call_indirect` takes a type. `0xNN` is a raw byte, and `;;` begins a comment.
	 */
	readonly code: string;
}

export interface ModuleSource {
	/** By name. `_start` is exported, and the WASI functions that the code calls are imported. */
	readonly functions: { readonly [name: string]: FunctionSource | string };
	/** Further imports. */
	readonly imports?: readonly { readonly module: string; readonly name: string; readonly type: string }[];
	/** The default is one page without a maximum. */
	readonly pages?: { readonly initial: number; readonly maximum?: number };
	/** Initial memory by address. */
	readonly data?: { readonly [address: number]: string | Uint8Array };
	/** One letter for each mutable global, which starts at zero. */
	readonly globals?: string;
	readonly table?: readonly string[];
	/** The function of the start section. */
	readonly start?: string;
	/** Replaces the contents of sections by id. */
	readonly sections?: { readonly [id: number]: ArrayLike<number> };
}

const typeBytes: Readonly<Record<string, number>> = { i: 0x7f, I: 0x7e, f: 0x7d, F: 0x7c };
const zeroCode: Readonly<Record<string, string>> = { i: "i32", I: "i64", f: "f32", F: "f64" };

const prefixed = (type: string, names: string): string => names.replace(/\S+/g, `${type}.$&`);
const integerTests = "eqz eq ne lt_s lt_u gt_s gt_u le_s le_u ge_s ge_u";
const floatTests = "eq ne lt gt le ge";
const integerMaths = "clz ctz popcnt add sub mul div_s div_u rem_s rem_u and or xor shl shr_s shr_u rotl rotr";
const floatMaths = "abs neg ceil floor trunc nearest sqrt add sub mul div min max copysign";
const truncations = "trunc_f32_s trunc_f32_u trunc_f64_s trunc_f64_u";
const conversions = "convert_i32_s convert_i32_u convert_i64_s convert_i64_u";

/** Runs of consecutive opcodes, by the first. */
const opcodeRuns: Readonly<Record<number, string>> = {
	0: "unreachable nop block loop if else",
	11: "end br br_if br_table return call call_indirect",
	26: "drop select",
	32: "local.get local.set local.tee global.get global.set",
	40: [
		"i32.load i64.load f32.load f64.load",
		prefixed("i32", "load8_s load8_u load16_s load16_u"),
		prefixed("i64", "load8_s load8_u load16_s load16_u load32_s load32_u"),
		"i32.store i64.store f32.store f64.store i32.store8 i32.store16 i64.store8 i64.store16 i64.store32",
		"memory.size memory.grow i32.const i64.const f32.const f64.const",
		...["i32", "i64"].map((type) => prefixed(type, integerTests)),
		...["f32", "f64"].map((type) => prefixed(type, floatTests)),
		...["i32", "i64"].map((type) => prefixed(type, integerMaths)),
		...["f32", "f64"].map((type) => prefixed(type, floatMaths)),
		prefixed("i32", `wrap_i64 ${truncations}`),
		prefixed("i64", `extend_i32_s extend_i32_u ${truncations}`),
		prefixed("f32", `${conversions} demote_f64`),
		prefixed("f64", `${conversions} promote_f32`),
		"i32.reinterpret_f32 i64.reinterpret_f64 f32.reinterpret_i32 f64.reinterpret_i64",
		"i32.extend8_s i32.extend16_s i64.extend8_s i64.extend16_s i64.extend32_s",
	].join(" "),
};

const encodings = new Map<string, readonly number[]>([
	...Object.entries(opcodeRuns).flatMap(([first, names]) =>
		names.split(" ").map((name, position) => [name, [Number(first) + position]] as const),
	),
	["memory.size", [0x3f, 0]],
	["memory.grow", [0x40, 0]],
	["memory.copy", [0xfc, 10, 0, 0]],
	["memory.fill", [0xfc, 11, 0]],
]);

function signed64(value: bigint): number[] {
	const low = Number(value & 0x7fn);
	return value >= -0x40n && value < 0x40n ? [low] : [low | 0x80, ...signed64(value >> 7n)];
}

const wordsOf = (code: string): string[] => code.replace(/;;.*/g, "").match(/\S+/g) ?? [];
const sizedText = (text: string | Uint8Array): number[] => [...withLength(Buffer.from(text))];
const valueTypes = (letters: string): number[] => [...letters].map((letter) => typeBytes[letter] as number);
const vector = (items: readonly (readonly number[])[]): number[] => [...unsigned(items.length), ...items.flat()];

interface Indices {
	readonly ofFunction: (name: string) => number;
	readonly ofType: (type: string) => number;
}

/** @param words the remaining words in reverse order, from which the immediates are removed */
function encodeImmediates(name: string, words: string[], indices: Indices): readonly number[] {
	const next = (): string => words.pop() ?? "";
	const optional = (pattern: RegExp): string | undefined => (pattern.test(words.at(-1) ?? "") ? next() : undefined);
	if (/^(br|br_if|local\..*|global\..*)$/.test(name)) return unsigned(Number(next()));
	if (/load|store/.test(name)) return [0, ...unsigned(Number(optional(/^offset=/)?.split("=")[1] ?? 0))];
	if (/^(block|loop|if)$/.test(name)) {
		const type = optional(/:/);
		if (type === undefined) return [0x40];
		return /^:.$/.test(type) ? valueTypes(type.slice(1)) : signed64(BigInt(indices.ofType(type)));
	}
	if (name === "br_table") {
		const labels = next().split(",").map(Number);
		return [...unsigned(labels.length - 1), ...labels.flatMap(unsigned)];
	}
	if (name === "call") return unsigned(indices.ofFunction(next().slice(1)));
	if (name === "call_indirect") return [...unsigned(indices.ofType(next())), 0];
	if (name === "i32.const") return signed64(BigInt.asIntN(32, BigInt(next())));
	if (name === "i64.const") return signed64(BigInt.asIntN(64, BigInt(next())));
	if (name === "f32.const") return [...new Uint8Array(Float32Array.of(Number(next())).buffer)];
	if (name === "f64.const") return [...new Uint8Array(Float64Array.of(Number(next())).buffer)];
	return [];
}

function assemble(code: string, indices: Indices): number[] {
	const words = wordsOf(`${code}\nend`).reverse();
	const bytes: number[] = [];
	for (let name = words.pop(); name !== undefined; name = words.pop()) {
		const opcode = name.startsWith("0x") ? [Number(name)] : encodings.get(name);
		if (opcode === undefined) throw new Error(`unknown instruction ${name}`);
		bytes.push(...opcode, ...encodeImmediates(name, words, indices));
	}
	return bytes;
}

export function buildModule(source: ModuleSource): Uint8Array<ArrayBuffer> {
	const { pages = { initial: 1 }, data = {}, globals = "", table, start } = source;
	const functions = Object.entries(source.functions).map(([name, value]) => ({
		name,
		type: ":",
		locals: "",
		...(typeof value === "string" ? { code: value } : value),
	}));
	const mentioned = new Set(functions.flatMap(({ code }) => wordsOf(code).map((word) => word.slice(1))));
	const wasiImports = [...mentioned]
		.filter(isWasiFunction)
		.map((name) => ({ module: wasiModuleName, name, type: wasiSignatures[name] }));
	const imports = [...wasiImports, ...(source.imports ?? [])];
	const names = [...imports, ...functions].map(({ name }) => name);
	const signatures: string[] = [];
	const indices: Indices = {
		ofFunction(name) {
			if (!names.includes(name)) throw new Error(`unknown function ${name}`);
			return names.indexOf(name);
		},
		ofType: (type) => (signatures.includes(type) ? signatures.indexOf(type) : signatures.push(type) - 1),
	};

	const sections = new Map<number, Uint8Array>();
	const put = <Item>(id: number, items: readonly Item[], encode: (item: Item) => ArrayLike<number>): void => {
		if (items.length > 0) replaceItems(sections, id, items.map(encode));
	};
	const functionIndex = (name: string): number[] => unsigned(indices.ofFunction(name));
	const typeIndex = ({ type }: { readonly type: string }): number[] => unsigned(indices.ofType(type));
	put(sectionIds.import, imports, (item) => [
		...sizedText(item.module),
		...sizedText(item.name),
		0,
		...typeIndex(item),
	]);
	put(sectionIds.function, functions, typeIndex);
	put(sectionIds.memory, [pages], ({ initial, maximum }) =>
		maximum === undefined ? [0, ...unsigned(initial)] : [1, ...unsigned(initial), ...unsigned(maximum)],
	);
	put(sectionIds.global, [...globals], (letter) => [
		...valueTypes(letter),
		1,
		...assemble(`${zeroCode[letter]}.const 0`, indices),
	]);
	const exported = names
		.filter((name) => name.startsWith("_"))
		.map((name) => [...sizedText(name), 0, ...functionIndex(name)]);
	replaceItems(sections, sectionIds.export, [...exported, [...sizedText("memory"), 2, 0]]);
	if (start !== undefined) sections.set(sectionIds.start, Uint8Array.from(functionIndex(start)));
	if (table !== undefined) {
		replaceItems(sections, sectionIds.table, [[0x70, 0, ...unsigned(table.length)]]);
		const entries = vector(table.map(functionIndex));
		replaceItems(sections, sectionIds.element, [[0, ...assemble("i32.const 0", indices), ...entries]]);
	}
	put(sectionIds.code, functions, ({ locals, code }) =>
		withLength([...vector(valueTypes(locals).map((type) => [1, type])), ...assemble(code, indices)]),
	);
	put(sectionIds.data, Object.entries(data), ([address, contents]) => [
		0,
		...assemble(`i32.const ${address}`, indices),
		...sizedText(contents),
	]);
	put(sectionIds.type, signatures, (type) => [
		0x60,
		...type.split(":").flatMap((letters) => [...withLength(valueTypes(letters))]),
	]);
	const functionNames = vector(names.map((name, index) => [...unsigned(index), ...sizedText(name)]));
	sections.set(sectionIds.custom, Uint8Array.from([...sizedText("name"), 1, ...withLength(functionNames)]));
	for (const [id, contents] of Object.entries(source.sections ?? {}))
		sections.set(Number(id), Uint8Array.from(contents));
	return writeModule(sections);
}
