import { expect, test } from "vitest";
import { buildModule, type ModuleSource } from "../../../../test/support/programs/wasm-builder.ts";
import { echoModule } from "../../../../test/support/programs/wasm-echo.ts";
import { checkModule, findModuleProblem } from "./check-module.ts";
import { shapeOf } from "./instructions.ts";
import { type ModuleLimits, moduleLimits } from "./module-limits.ts";
import { sectionIds as ids, readSections, unsigned, withLength, writeModule } from "./wasm-binary.ts";
import { webAssembly } from "./web-assembly.ts";

const withCode = (code: string, locals = ""): Uint8Array => buildModule({ functions: { _start: { code, locals } } });
const withParts = (parts: Partial<ModuleSource>): Uint8Array => buildModule({ functions: { _start: "" }, ...parts });
const withSection = (id: number, contents: readonly number[]): Uint8Array =>
	withParts({ sections: { [id]: contents } });
const withImport = (module: string, name: string): Uint8Array => withParts({ imports: [{ module, name, type: "i:" }] });
const text = (contents: string): Uint8Array => Buffer.from(contents, "latin1");
const memoryImport = (...size: number[]): Uint8Array =>
	withSection(ids.import, [1, ...withLength(text("env")), ...withLength(text("memory")), 2, ...size]);

function describeProblem(bytes: Uint8Array): string {
	const problem = findModuleProblem(bytes);
	return problem === undefined ? "accepted" : `${problem.reason}: ${problem.message} ${problem.advice}`;
}

test.each([
	["an empty file", text(""), /^not-wasm: .*empty/],
	["source code", text("package main\n"), /^not-wasm: .*GOOS=wasip1/],
	["a Linux program", text("\x7fELF\x02\x01"), /^not-wasm: .*native program.*GOOS=wasip1.*--bin.*not end in \.wasm/],
	["a Windows program", text("MZ\x90\0"), /native program/],
	["a macOS program", text("\xcf\xfa\xed\xfe"), /native program/],
	["a Go package other than main", text("!<arch>\n"), /library.*package main/],
	["a Git LFS pointer", text("version https://git-lfs.github.com/spec/v1"), /git lfs pull/],
	["the text format", text("(module)"), /wat2wasm/],
	["a component", text("\0asm\x0d\0\x01\0"), /^wrong-target: .*wasip2.*wasm32-wasip1/],
	["a build with GOOS=js", withImport("gojs", "runtime.wasmExit"), /^wrong-target: .*GOOS=js.*GOOS=wasip1/],
	["a build with wasm-bindgen", withImport("__wbindgen_placeholder__", "describe"), /for a browser/],
	["an older WASI", withImport("wasi_unstable", "proc_exit"), /another version of WASI/],
	["a library", buildModule({ functions: { _initialize: "" } }), /library.*c-shared/],
	["a module without _start", buildModule({ functions: { main: "" } }), /no _start.*wasm32-wasip1/],
	["a foreign import", withImport("env", "connect"), /^unsupported: .*imports env\.connect.*--bin/],
	["an unknown WASI function", withImport("wasi_snapshot_preview1", "constructor"), /imports constructor,/],
	["an unprintable import", withImport("\x1b[2J", "x".repeat(999)), /imports \?\[2J\.x{75}…,/],
	["an import with the wrong type", withImport("wasi_snapshot_preview1", "fd_write"), /^damaged: .*fd_write/],
	["an imported memory", memoryImport(0, 1), /imports env\.memory/],
	["an imported shared memory", memoryImport(3, 1, 1), /uses threads.*--bin/],
	["a shared memory", withSection(ids.memory, [1, 3, 1, 1]), /uses threads/],
	["atomics", withCode("0xfe 0x03 0x00"), /uses threads/],
	["a 64-bit memory", withSection(ids.memory, [1, 4, 1]), /64-bit/],
	["two memories", withSection(ids.memory, [2, 0, 1, 0, 1]), /several memories/],
	["a load that names its memory", withCode("i32.const 0 0x28 0x40 0x00 0x00 drop"), /several memories/],
	["a padded memory index", withCode("0x3f 0x80 0x00 drop"), /several memories/],
	["SIMD", withCode("i32.const 0 0xfd 0x0f drop"), /SIMD/],
	["a SIMD block", withCode("0x02 0x7b unreachable end drop"), /SIMD/],
	["try", withCode("0x06 0x40 end"), /exceptions/],
	["a tag", withSection(ids.tag, [1, 0, 0]), /exceptions/],
	["a tail call", withCode("0x12 0x00"), /tail calls/],
	["table.grow", withCode("0xfc 0x0f 0x00"), /function table/],
	["a structure type", withSection(ids.type, [1, 0x5f, 0]), /garbage collection/],
	["a computed global", withSection(ids.global, [1, 0x7f, 0, 0x41, 1, 0x41, 1, 0x6a, 0x0b]), /computed/],
	["an unknown instruction", withCode("0xe7"), /^damaged: .*0xe7/],
	["a type error", withCode("i64.const 0 i32.eqz drop"), /^damaged: .*not valid/],
	["a _start with a parameter", buildModule({ functions: { _start: { type: "i:", code: "" } } }), /_start/],
	["data outside the memory", withParts({ data: { 65535: "ab" } }), /data does not fit/],
	["data at a negative address", withParts({ data: { [-1]: "a" } }), /data does not fit/],
	["functions outside the table", withParts({ table: ["_start"], sections: { 4: [1, 0x70, 0, 0] } }), /not fit/],
	["a count of four billion", withSection(ids.type, unsigned(2 ** 32 - 1)), /^damaged/],
	["a large initial memory", withParts({ pages: { initial: 16_000 } }), /^too-large: .*1000 MiB.*limit is \d+ MiB/],
	["a large table", withSection(ids.table, [1, 0x70, 0, ...unsigned(9e6)]), /9,000,000 table entries/],
	["a billion locals", withSection(ids.code, [1, 8, 1, ...unsigned(1e9), 0x7f, 0x0b]), /variables in one function/],
	["many locals and branches", withCode("block end ".repeat(6_000), "i".repeat(10_000)), /too complex/],
])("%s is refused with its reason", (_, bytes, expected) => {
	expect(describeProblem(bytes)).toMatch(expected);
});

test.each([
	["global", "i32.const 1000 global.set 0"],
	["local", "i32.const 1000 local.set 0"],
	["function", "i32.const 1 0x10 0x02 drop"],
])("a module cannot name a %s that the instrumenter adds", (_, code) => {
	expect(describeProblem(withCode(code))).toMatch(/^damaged/);
});

test("a file that is cut off inside a section is called damaged", () => {
	const sections = readSections(echoModule());
	sections.delete(ids.custom);
	sections.delete(ids.data);
	const bytes = writeModule(sections);
	expect(describeProblem(bytes)).toBe("accepted");
	const sectionEnds = [...sections].map((_, count) => writeModule(new Map([...sections].slice(0, count))).length);
	for (let length = 1; length < bytes.length; length++) {
		const expected = sectionEnds.includes(length) ? /^damaged|no _start/ : /^damaged: .*ends too early/;
		expect(describeProblem(bytes.subarray(0, length)), `${length} bytes`).toMatch(expected);
	}
});

test("custom sections are ignored, even if they repeat or are malformed", () => {
	const custom = (name: string): Uint8Array => Uint8Array.of(0, ...withLength([...withLength(text(name)), 0xff]));
	const sections = ["name", "name", ".debug_info", "metadata.code.branch_hint"].map(custom);
	expect(describeProblem(Buffer.concat([echoModule(), ...sections]))).toBe("accepted");
});

test("the padded table index that current Rust compilers write is accepted", () => {
	const functions = { _start: "i32.const 0 0x11 0x80 0x80 0x80 0x80 0x00 0x80 0x80 0x80 0x80 0x00" };
	expect(describeProblem(buildModule({ functions, table: ["_start"] }))).toBe("accepted");
});

test.each(Object.keys(moduleLimits) as (keyof ModuleLimits)[])("the limit on %s is enforced", (name) => {
	const bytes = buildModule({
		functions: { _start: "call $sched_yield br_table 0,0", other: { type: "i:", code: "call $_start" } },
		globals: "i",
		table: ["_start"],
	});
	expect(describeProblem(bytes)).toBe("accepted");
	expect(() => checkModule(bytes, { ...moduleLimits, [name]: 0 })).toThrow(/The limit is 0|too complex/);
});

test("the table of instructions agrees with V8 on each one's operands", () => {
	const operands = ["i32", "i64", "f32", "f64"].map((type) => `${type}.const 0`);
	const pairs = operands.flatMap((first) => operands.map((second) => `${first} ${second}`));
	for (let opcode = 0x28; opcode <= 0xc4; opcode++) {
		const { immediates, stackChange } = shapeOf(opcode);
		if (immediates !== "none" && immediates !== "address") continue;
		const instruction = `0x${opcode.toString(16)} ${immediates === "address" ? "0x00 0x00" : ""}`;
		const [inputs, inputCount] = stackChange === 0 ? [operands, 1] : [pairs, 2];
		const drops = "drop ".repeat(inputCount + stackChange);
		const isAccepted = inputs.some((input) => webAssembly.validate(withCode(`${input} ${instruction} ${drops}`)));
		expect(isAccepted, instruction).toBe(true);
	}
});
