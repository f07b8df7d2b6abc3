import { describe, expect, test } from "vitest";
import { buildModule, type FunctionSource, type ModuleSource } from "../../../../test/support/programs/wasm-builder.ts";
import { runMetered, runOriginal } from "../../../../test/support/programs/wasm-runs.ts";
import { instrumentModule } from "./instrument-module.ts";
import { MeteredInstance } from "./metered-instance.ts";
import { webAssembly } from "./web-assembly.ts";

const program = (code: string | FunctionSource, rest: Partial<ModuleSource> = {}): Uint8Array =>
	buildModule({ ...rest, functions: { _start: code, ...rest.functions } });

/** Six instructions that count at address 0. */
const count = "i32.const 0 i32.const 0 i32.load i32.const 1 i32.add i32.store ";
const countOf = ({ memory }: { readonly memory: Buffer }): number => memory.readInt32LE(0);

describe("fuel", () => {
	test("an endless loop stops after one iteration for each unit", () => {
		const run = runMetered(program(`loop ${count} br 0 end`), { fuel: 1_000 });
		// Entering `_start` and its wrapper costs two.
		expect([run.end, countOf(run)]).toEqual(["fuel", 998]);
	});

	test("calls cost fuel, so that a shallow tree of calls stops too", () => {
		const levels = Array.from({ length: 50 }, (_, level) => [`f${level}`, `call $f${level + 1} call $f${level + 1}`]);
		const functions = { ...Object.fromEntries(levels), f50: "" };
		expect(runMetered(program("call $f0", { functions })).end).toBe("fuel");
	});

	test.each([
		["straight code", count.repeat(1_000)],
		["code that skips other code", `${count} block br 0 ${"i32.const 0 drop ".repeat(40)} end `.repeat(1_000)],
		["code around a false condition", `${count} i32.const 0 if ${"i32.const 0 drop ".repeat(27)} end `.repeat(1_000)],
		["else branches", `i32.const 0 if return else ${count} end `.repeat(1_000)],
		["cases of a switch", `block ${count} i32.const 0 br_table 0,1 end `.repeat(1_000)],
	])("a unit pays for at most 64 instructions of %s", (_, code) => {
		const run = runMetered(program(`loop ${code} br 0 end`), { fuel: 500 });
		expect(run.end).toBe("fuel");
		expect(6 * countOf(run)).toBeLessThanOrEqual(64 * 500);
	});

	test("code that is skipped costs nothing", () => {
		const skipping = program(`block br 0 ${count.repeat(1_000)} end`);
		expect(runMetered(skipping).usedFuel).toBe(runMetered(program("")).usedFuel);
	});

	test.each(["memory.fill", "memory.copy"])("%s costs a unit for 16 bytes, before it runs", (name) => {
		const withLength = (length: number): Uint8Array => program(`i32.const 0 i32.const 7 i32.const ${length} ${name}`);
		expect(runMetered(withLength(16_000)).usedFuel - runMetered(withLength(0)).usedFuel).toBe(1_000);
		expect(runMetered(withLength(-1)).end).toBe("fuel");
	});

	test("memory.init costs fuel by its length", () => {
		const passiveData = { 12: [1], 11: [1, 1, 64, ...new Array(64).fill(1)] };
		const withLength = (length: number): Uint8Array =>
			program(`i32.const 0 i32.const 0 i32.const ${length} 0xfc 0x08 0x00 0x00`, { sections: passiveData });
		expect(runMetered(withLength(64)).usedFuel - runMetered(withLength(0)).usedFuel).toBe(4);
	});
});

describe("depth", () => {
	const recurse = (source: FunctionSource): ReturnType<typeof runMetered> =>
		runMetered(program(source, { table: ["_start"] }), { frameBytes: 200_000, fuel: 1e8 });

	test.each(["call $_start", "i32.const 0 call_indirect :"])("recursion by %s stops at a counted depth", (call) => {
		const run = recurse({ code: `${count} ${call}` });
		// The wrapper's frame, and then frames with three operands.
		expect([run.end, countOf(run)]).toEqual(["stack", Math.floor((200_000 - 160) / (160 + 8 * 3))]);
	});

	const load = "i32.const 8 i64.load ";
	const store = (_: unknown, index: number): string => `i32.const 8 local.get ${index} i64.store`;
	const fill = (_: unknown, index: number): string => `${load} local.set ${index}`;
	const multiply = (_: unknown, index: number): string =>
		`i32.const 8 local.get 0 i32.const ${index} i32.mul i32.store`;
	const forAll = (write: typeof store): string => Array.from({ length: 2_000 }, write).join(" ");

	test.each([
		["locals", { locals: "I".repeat(2_000), code: `${count} ${forAll(fill)} call $_start ${forAll(store)}` }],
		["operands", { code: `${count} ${load.repeat(2_000)} call $_start ${"drop ".repeat(2_000)}` }],
		["repeated expressions", { locals: "i", code: `${count} ${forAll(multiply)} call $_start ${forAll(multiply)}` }],
	])("a frame with 2,000 %s counts as 16 KB", (_, source) => {
		const run = recurse(source);
		expect([run.end, countOf(run)]).toEqual(["stack", 12]);
	});

	test("a call that has returned uses no depth", () => {
		const functions = { outer: "call $inner", inner: count };
		const code = "loop call $outer i32.const 0 i32.load i32.const 5000 i32.lt_u br_if 0 end";
		expect(runMetered(program(code, { functions }), { frameBytes: 1_000 }).end).toBe("returned");
	});
});

describe("memory", () => {
	const grow = (pages: number): string => `i32.const 0 i32.const ${pages} memory.grow i32.store`;

	test("memory grows up to the limit, and the next page traps", () => {
		const run = runMetered(program(`loop ${grow(1)} br 0 end`), { memoryBytes: 5 * 65_536 });
		expect([run.end, run.memory.length, countOf(run)]).toEqual(["memory", 5 * 65_536, 4]);
	});

	test.each([-1, 2 ** 31, 65_536])("a request for %d pages traps", (pages) => {
		expect(runMetered(program(grow(pages))).end).toBe("memory");
	});

	test("a module that starts above an instance's limit cannot grow", () => {
		expect(runMetered(program(grow(1), { pages: { initial: 4 } }), { memoryBytes: 65_536 }).end).toBe("memory");
	});

	test("growth beyond the module's own maximum fails as it would anywhere", () => {
		const run = runMetered(program(grow(2), { pages: { initial: 1, maximum: 2 } }));
		expect([run.end, countOf(run)]).toEqual(["returned", -1]);
	});

	test("memory that the engine refuses is not blamed on the program", () => {
		const beyondCeiling = runMetered(program(grow(3_000)), { memoryBytes: 4_000 * 65_536 });
		expect(beyondCeiling.end).toBe("host-memory");
	});
});

describe("NaN", () => {
	/** Negative, with a payload. */
	const oddNan = {
		f32: "i32.const 0xffc01234 f32.reinterpret_i32",
		f64: "i64.const 0xfff8000000001234 f64.reinterpret_i64",
	};
	const canonical = { f32: 0x7fc0_0000n, f64: 0x7ff8_0000_0000_0000n };
	const bitsOf = (type: string, code: string, run: typeof runOriginal = runMetered): bigint =>
		run(program(`i32.const 0 ${code} ${type}.store`)).memory.readBigUInt64LE(0);

	test.each(["f32", "f64"] as const)("all %s arithmetic yields the canonical NaN", (type) => {
		const nan = oddNan[type];
		const expressions = [
			...["ceil", "floor", "trunc", "nearest", "sqrt"].map((name) => `${nan} ${type}.${name}`),
			...["add", "sub", "mul", "div", "min", "max"].map((name) => `${nan} ${nan} ${type}.${name}`),
			`${type}.const 0 ${type}.const 0 ${type}.div`,
			type === "f32" ? `${oddNan.f64} f32.demote_f64` : `${oddNan.f32} f64.promote_f32`,
		];
		for (const code of expressions) expect(bitsOf(type, code), code).toBe(canonical[type]);
	});

	test.each(["f32", "f64"] as const)("%s operations on the sign keep the other bits", (type) => {
		for (const operation of [`${type}.neg`, `${type}.abs`, `${type}.const 1 ${type}.copysign`]) {
			const code = `${oddNan[type]} ${operation}`;
			expect(bitsOf(type, code), code).toBe(bitsOf(type, code, runOriginal));
		}
	});
});

test("a start function runs under the limits, before _start and not at instantiation", () => {
	const withStart = (code: string): Uint8Array =>
		program("i32.const 4 i32.const 0 i32.load i32.store", { start: "prepare", functions: { prepare: code } });
	const compiled = new webAssembly.Module(instrumentModule(withStart(count)).bytes);
	const instance = new MeteredInstance(compiled, {}, { frameBytes: 1_000, memoryBytes: 0 });
	expect(new Int32Array(instance.memory.buffer)[0]).toBe(0);
	expect(runMetered(withStart(count)).memory.readInt32LE(4)).toBe(1);
	expect(runMetered(withStart("loop br 0 end")).end).toBe("fuel");
});

test("a program's own trap is no limit, and its stack has the program's names", () => {
	const functions = { outer: "call $sched_yield drop call $inner", inner: "unreachable" };
	const { end, trap } = runMetered(program("call $outer", { functions }));
	expect(end).toBe("trap");
	expect(trap?.stack).toMatch(/at inner .*\n.*at outer .*\n.*at _start /);
});

test("a module's own export cannot stand in for a counter", () => {
	const exportSection = [2, 6, ...Buffer.from("_start"), 0, 0, 4, ...Buffer.from("fuel"), 3, 0];
	const refuelling = program("loop i32.const 1000 global.set 0 br 0 end", {
		globals: "i",
		sections: { 7: exportSection },
	});
	expect(runMetered(refuelling).end).toBe("fuel");
});
