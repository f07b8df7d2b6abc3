/**
 * Reads the sections of a user's module, apart from the instructions of its functions. It refuses whatever the sandbox
 * cannot count, and whatever would fail at instantiation. Types and the remaining indices are left to V8's validator.
 */
import { opcodes as op } from "./instructions.ts";
import { type ModuleLimits, moduleLimits, pageBytes } from "./module-limits.ts";
import { checkCount, nativeBuild, refuse, refuseDamaged, refuseFeature } from "./module-problem.ts";
import { isWasiFunction, type WasiFunction, wasiModuleName, wasiSignatures } from "./wasi-signatures.ts";
import { exportKinds, Reader, readSections, sectionIds, sectionReader, types } from "./wasm-binary.ts";
import { checkHeader, refuseImport, refuseMissingStart } from "./wrong-target.ts";

type Sections = ReadonlyMap<number, Uint8Array>;

export interface FunctionType {
	readonly index: number;
	readonly parameters: readonly number[];
	readonly results: readonly number[];
}

interface Size {
	readonly initial: number;
	readonly maximum: number | undefined;
}

export interface ModuleStructure {
	readonly sections: Sections;
	readonly types: readonly FunctionType[];
	readonly imports: readonly WasiFunction[];
	/** By the function's index, so imports come first. */
	readonly functionTypes: readonly FunctionType[];
	readonly bodies: readonly Uint8Array[];
	readonly globalCount: number;
	readonly memoryPages: Size;
	/** The index of the function that is exported as `_start`. */
	readonly entryFunction: number;
	/** The index of the function that the start section names. */
	readonly startFunction: number | undefined;
}

const sizeFlags = { hasMaximum: 1, isShared: 2, is64Bit: 4, hasPageSize: 8 } as const;
const elementFlags = { isInactive: 1, hasTableIndex: 2, hasExpressions: 4 } as const;
const dataModes = { active: 0, passive: 1, activeWithIndex: 2 } as const;
const functionReference = 0x70;
/** Recursive groups, subtypes, arrays and structures. */
const collectedTypeForms: readonly number[] = [0x4e, 0x4f, 0x50, 0x5e, 0x5f];
const constantOpcodes: readonly number[] = [op.i32Const, op.i64Const, op.f32Const, op.f64Const];
const mebibyte = 1_048_576;

export function itemAt<Item>(items: readonly Item[], index: number, kind: string): Item {
	return items[index] ?? refuseDamaged(`it refers to a ${kind} that does not exist`);
}

export function readTypes(sections: Sections, limits: ModuleLimits = moduleLimits): readonly FunctionType[] {
	const reader = sectionReader(sections, sectionIds.type);
	const readValues = (limit: number, items: string): number[] =>
		reader.vector(() => reader.valueType(), [limit, `${items} in one function`]);
	let index = 0;
	return reader.vector(() => {
		const form = reader.byte();
		if (collectedTypeForms.includes(form)) refuseFeature("garbageCollection");
		if (form !== types.function) refuseDamaged("it contains an unknown type");
		const parameters = readValues(limits.parameters, "parameters");
		return { index: index++, parameters, results: readValues(limits.results, "results") };
	}, [limits.types, "types"]);
}

const typeLetters: Readonly<Record<number, string>> = { [types.i32]: "i", [types.i64]: "I" };

function signatureOf({ parameters, results }: FunctionType): string {
	return [parameters, results].map((values) => values.map((type) => typeLetters[type] ?? "?").join("")).join(":");
}

function readImport(reader: Reader, allTypes: readonly FunctionType[]): { name: WasiFunction; type: FunctionType } {
	const module = reader.name();
	const name = reader.name();
	const kind = reader.byte();
	// A build with threads imports its memory, and threads are the better explanation.
	if (kind === exportKinds.memory) readSize(reader);
	if (kind !== exportKinds.function || module !== wasiModuleName || !isWasiFunction(name))
		return refuseImport({ module, name });
	const type = itemAt(allTypes, reader.unsigned(), "type");
	if (signatureOf(type) !== wasiSignatures[name]) refuseDamaged(`it imports ${name} with the wrong type`);
	return { name, type };
}

function readSize(reader: Reader): Size {
	const flags = reader.byte();
	if (flags >= 2 * sizeFlags.hasPageSize) refuseDamaged("the size of its memory or table is unreadable");
	if (flags & sizeFlags.isShared) refuseFeature("threads");
	if (flags & sizeFlags.is64Bit) refuseFeature("memory64");
	if (flags & sizeFlags.hasPageSize) refuseFeature("pageSize");
	return { initial: reader.unsigned(), maximum: flags & sizeFlags.hasMaximum ? reader.unsigned() : undefined };
}

function readMemory(sections: Sections, limits: ModuleLimits): Size {
	const reader = sectionReader(sections, sectionIds.memory);
	const count = reader.unsigned();
	if (count === 0) refuseDamaged("it has no memory");
	if (count > 1) refuseFeature("memories");
	const pages = readSize(reader);
	if (pages.initial * pageBytes > limits.memoryBytes) {
		const needed = Math.ceil((pages.initial * pageBytes) / mebibyte);
		const message = `The module needs ${needed} MiB of memory to start. The limit is ${limits.memoryBytes / mebibyte} MiB.`;
		refuse("too-large", message, `Make its global arrays and its stack smaller, or ${nativeBuild}.`);
	}
	return pages;
}

function readTableSize(sections: Sections, limits: ModuleLimits): number {
	const reader = sectionReader(sections, sectionIds.table);
	const count = reader.unsigned();
	if (count === 0) return 0;
	if (count > 1) refuseFeature("tables");
	if (reader.byte() !== functionReference) refuseFeature("references");
	const { initial } = readSize(reader);
	checkCount(initial, limits.tableEntries, "table entries");
	return initial;
}

/** Reads an initial value or an offset. @returns its value as an unsigned number, if it is an i32 */
function readConstant(reader: Reader): number {
	const isConstant = constantOpcodes.includes(reader.instruction());
	if (!isConstant || reader.byte() !== op.end) refuseFeature("computedConstants");
	return reader.immediate >>> 0;
}

function readGlobalCount(sections: Sections, limits: ModuleLimits): number {
	const reader = sectionReader(sections, sectionIds.global);
	return reader.vector(() => {
		reader.valueType();
		if (reader.byte() > 1) refuseDamaged("a global variable is unreadable");
		return readConstant(reader);
	}, [limits.globals, "global variables"]).length;
}

function checkElements(sections: Sections, limits: ModuleLimits): void {
	const tableSize = readTableSize(sections, limits);
	const reader = sectionReader(sections, sectionIds.element);
	let entryCount = 0;
	reader.vector(() => {
		const flags = reader.unsigned();
		if (flags >= elementFlags.hasExpressions) refuseFeature("references");
		if (flags === elementFlags.hasTableIndex) reader.unsigned();
		const offset = flags & elementFlags.isInactive ? undefined : readConstant(reader);
		if (flags !== 0) reader.byte();
		const { length } = reader.vector(() => reader.unsigned(), [limits.tableEntries, "table entries"]);
		entryCount += length;
		checkCount(entryCount, limits.tableEntries, "table entries");
		if (offset !== undefined && offset + length > tableSize) refuseDamaged("its functions do not fit into its table");
	}, [limits.segments, "table segments"]);
}

function checkData(sections: Sections, memoryBytes: number, limits: ModuleLimits): void {
	const reader = sectionReader(sections, sectionIds.data);
	reader.vector(() => {
		const mode = reader.unsigned();
		if (mode > dataModes.activeWithIndex) refuseDamaged("its data is unreadable");
		if (mode === dataModes.activeWithIndex) reader.unsigned();
		const offset = mode === dataModes.passive ? undefined : readConstant(reader);
		const length = reader.unsigned();
		reader.skip(length);
		if (offset !== undefined && offset + length > memoryBytes) refuseDamaged("its data does not fit into its memory");
	}, [limits.segments, "data segments"]);
}

function readEntryFunction(sections: Sections, functionTypes: readonly FunctionType[], limits: ModuleLimits): number {
	const reader = sectionReader(sections, sectionIds.export);
	const exported = reader.vector(
		() => ({ name: reader.name(), kind: reader.byte(), index: reader.unsigned() }),
		[limits.exports, "exports"],
	);
	const entry = exported.find(({ name, kind }) => name === "_start" && kind === exportKinds.function);
	if (entry === undefined) return refuseMissingStart(exported.map(({ name }) => name));
	if (signatureOf(itemAt(functionTypes, entry.index, "function")) !== ":")
		refuseDamaged("its _start function has parameters or results");
	return entry.index;
}

/** @throws ModuleRefusal */
export function readModule(bytes: Uint8Array, limits: ModuleLimits): ModuleStructure {
	checkHeader(bytes);
	checkCount(bytes.length, limits.moduleBytes, "bytes");
	const sections = readSections(bytes);
	if (sections.has(sectionIds.tag)) refuseFeature("exceptions");
	const allTypes = readTypes(sections, limits);

	const importReader = sectionReader(sections, sectionIds.import);
	const imports = importReader.vector(() => readImport(importReader, allTypes), [limits.imports, "imports"]);
	const functionLimit = [limits.functions, "functions"] as const;
	const functionReader = sectionReader(sections, sectionIds.function);
	const ownTypes = functionReader.vector(() => itemAt(allTypes, functionReader.unsigned(), "type"), functionLimit);
	const codeReader = sectionReader(sections, sectionIds.code);
	const bodies = codeReader.vector(() => codeReader.sized(), functionLimit);
	if (bodies.length !== ownTypes.length) refuseDamaged("the code of some functions is missing");
	const functionTypes = [...imports.map(({ type }) => type), ...ownTypes];

	const entryFunction = readEntryFunction(sections, functionTypes, limits);
	const memoryPages = readMemory(sections, limits);
	checkElements(sections, limits);
	checkData(sections, memoryPages.initial * pageBytes, limits);
	const startSection = sections.get(sectionIds.start);
	return {
		sections,
		types: allTypes,
		imports: imports.map(({ name }) => name),
		functionTypes,
		bodies,
		globalCount: readGlobalCount(sections, limits),
		memoryPages,
		entryFunction,
		startFunction: startSection === undefined ? undefined : new Reader(startSection).unsigned(),
	};
}
