import { runInNewContext } from "node:vm";
import { describe, expect, test } from "vitest";
import { instrumentedQuickJs } from "../../../scripts/sandbox/instrument.ts";
import { type OpenSandbox, type SandboxEngine, sandboxEngine } from "../../core/sandbox/sandbox-engine.ts";
import { sandboxLimits } from "./limits.ts";
import { QuickJsEngine } from "./quickjs-engine.ts";

interface Options {
	readonly engine?: SandboxEngine;
	readonly sandboxCount?: number;
	readonly nowUs?: () => number;
}

/** `body` starts on line 2 of `p.js`. */
function open(
	body: string,
	{ engine = sandboxEngine(), sandboxCount = 1, nowUs = () => 0 }: Options = {},
): OpenSandbox {
	const code = `const { emit } = quorateHost; let state = []; quorateHost.onCall = (input) => {\n${body}\n};`;
	return engine.open([{ name: "p.js", code }], { sandboxCount, nowUs });
}

function callOnce(body: string, options?: Options): ReturnType<OpenSandbox["call"]> {
	const sandbox = open(body, options);
	try {
		return sandbox.call("");
	} finally {
		sandbox.close();
	}
}

describe("a call", () => {
	test("passes text both ways, and runs promise jobs before the idle hook", () => {
		const sandbox = open(`Promise.resolve().then(() => emit("job")); emit(input + "!");`);
		expect(sandbox.call("é😀")).toMatchObject({ output: ["é😀!", "job"], stop: null });
		const code = `const host = quorateHost; let count = 0;
			host.onCall = async () => { await 0; host.emit("job"); };
			host.onIdle = () => { host.emit("idle"); if (count++ === 0) host.onCall(); };`;
		expect(
			sandboxEngine()
				.open([{ name: "p.js", code }], { sandboxCount: 1, nowUs: () => 0 })
				.call("").output,
		).toEqual(["job", "idle", "job", "idle"]);
	});

	test.each([
		["a throw", "\nnull.x;", /^TypeError/, "p.js:3"],
		["a rejection that nobody awaits", "(async () => { await 0;\nnull.x; })();", /^TypeError/, "p.js:3"],
		["a syntax error", "\nlet let;", /^SyntaxError/, "p.js:3"],
		["a throw in a microtask", "queueMicrotask(() => { throw 3; });", /^3$/, ""],
		["a throw after tampering with JSON", "Array.prototype.toJSON = () => null; throw 3;", /cannot be shown/, ""],
		["a throw of a value that cannot be shown", "throw { toString() { for (;;); } };", /cannot be shown/, ""],
	])("reports %s", (_, body, message, place) => {
		expect(callOnce(body).stop).toEqual({
			reason: "exception",
			message: expect.stringMatching(message),
			stack: expect.stringContaining(place),
		});
	});

	test("does not report a rejection that is handled later in the call", () => {
		const body = `const rejected = Promise.reject(1); Promise.resolve().then(() => rejected.catch(() => emit("caught")));`;
		expect(callOnce(body)).toMatchObject({ output: ["caught"], stop: null });
	});

	test("runs no guest code while it reads an output", () => {
		expect(callOnce("const value = { toString: () => emit(value) }; emit(value);")).toMatchObject({
			output: ["[object]"],
			stop: null,
		});
	});

	test("sees no host, clock or time zone", () => {
		const body = `emit([typeof process, typeof require, typeof fetch, typeof std, typeof os, typeof WebAssembly, emit.constructor("return typeof process")()].join());
			emit([Date.now(), performance.now(), new Date(1e12).getTimezoneOffset(), new Date(1e12).getHours()].join());
			import("node:fs").catch(() => emit("no import"));`;
		expect(callOnce(body).output).toEqual([Array(7).fill("undefined").join(), "0,0,0,1", "no import"]);
	});
});

describe("the patched engine", () => {
	const engine = sandboxEngine();

	test.each([
		["small integers", "i"],
		["multiples of a power of two", "i * 65536"],
		["timestamps", "1.7e12 + i * 1000"],
		["halves", "i / 2"],
		["big integers", "BigInt(i)"],
		["objects", "({})"],
	])("inserts %s into a set at a cost that does not grow with its size", (_, key) => {
		const code = `quorateHost.onCall = (size) => { const set = new Set(); for (let i = 0, end = +size; i < end; i++) set.add(${key}); };`;
		const sandbox = engine.open([{ name: "p.js", code }], { sandboxCount: 1, nowUs: () => 0 });
		expect((sandbox.call("4000").fuel as number) / 4_000).toBeLessThan(80);
		sandbox.close();
	});

	test.each([
		"[...new Set([0, -0, 1, 0.5 * 2, NaN, 0 / 0, 2 ** 31, 2 ** 31, 1n, 1n, '1'])].join()",
		"JSON.stringify([1, -1.5, NaN, 1e21, -0, 'a', null, undefined, [2], { toJSON: (key) => typeof key + key }])",
		"JSON.stringify([1, 2.5, [3]], (key, value) => (typeof value === 'number' ? typeof key + key : value))",
		"JSON.stringify([1, { a: 2.5, b: 3 }], ['a'], 1)",
	])("agrees with Node on %s", (expression) => {
		expect(callOnce(`emit(${expression});`).output).toEqual([runInNewContext(expression)]);
	});
});

describe("a limit", () => {
	test.each([
		["fuel", "an endless loop", "let n = 0; for (;;)\n n++;"],
		["fuel", "a catastrophic regular expression", `\n/(a+)+$/.test("a".repeat(50) + "b");`],
		["fuel", "endless bulk copies", "const bytes = new Uint8Array(8e6);\nfor (;;) bytes.fill(1);"],
		["memory", "a growing list", "\nfor (;;) state.push(new ArrayBuffer(1e5));"],
		["memory", "many small objects", "\nfor (;;) state.push({ index: state.length });"],
		["memory", "one huge buffer", "\nnew ArrayBuffer(2e9);"],
		["stack", "an endless recursion", "const f = () =>\n [f()]; f();"],
		["stack", "a recursion in the JSON parser", `\nJSON.parse("[".repeat(1e5));`],
		["stack", "a recursion in the compiler", `\neval("(".repeat(1e5));`],
		["output", "a flood", `\nfor (;;) emit("x");`],
		["output", "long texts", `const text = "x".repeat(1e5);\nfor (;;) emit(text);`],
	])("on %s stops %s, cannot be caught, and names the line", (reason, _, body) => {
		const { output, stop } = callOnce(
			`emit("before"); try { ${body} } catch { emit("caught"); } finally { emit("finally"); }`,
			{ sandboxCount: 64 },
		);
		expect(stop).toMatchObject({ reason, stack: expect.stringContaining("p.js:3") });
		expect(output.filter((text) => !text.startsWith("x"))).toEqual(["before"]);
	});

	test("allows 900 nested calls", () => {
		expect(callOnce("const depth = (n) => (n === 0 ? 0 : 1 + depth(n - 1)); emit(depth(900));")).toMatchObject({
			output: ["900"],
			stop: null,
		});
	});

	test("on memory does not count unreachable cycles", () => {
		expect(
			callOnce("for (let i = 0; i < 100; i++) { const cycle = { buffer: new ArrayBuffer(5e5) }; cycle.self = cycle; }")
				.stop,
		).toBeNull();
	});

	test("on memory is shared by the sandboxes of a large lab", () => {
		expect(callOnce("new ArrayBuffer(8e6);", { sandboxCount: 64 }).stop).toBeNull();
		expect(callOnce("new ArrayBuffer(8e6);", { sandboxCount: 256 }).stop?.message).toContain("more than 4 MiB");
	});

	test.each([
		["calls that let no time pass", 4, 0, "work"],
		["calls that use nearly all their fuel", 19, 1_000_000, "work"],
		["nothing, if the same calls leave pauses", 4, 10_000, undefined],
	])("on work stops %s", (_, millions, pauseUs, reason) => {
		let nowUs = 0;
		// Filling 16 bytes costs one unit of fuel.
		const body = `if (state.length === 0) state = new Uint8Array(160_000); for (let i = 0; i < ${millions * 100}; i++) state.fill(i);`;
		const sandbox = open(body, { nowUs: () => nowUs });
		for (let count = 0; count < 64; count++, nowUs += pauseUs) sandbox.call("");
		expect(sandbox.call("").stop?.reason).toBe(reason);
	});
});

describe("a sandbox's memory", () => {
	/** The count at which memory runs out depends on the layout of the whole heap. */
	const body = `state.push(input); emit(state.join() + Math.random());
		if (input === "fill") for (let i = 0; ; i++) { state.push(new ArrayBuffer(3e3 + i)); emit(i); }
		if (input === "recurse") (function f() { f(); })();`;
	const history = (sandbox: OpenSandbox, between: () => unknown = () => {}): unknown[] =>
		["a", "b", "fill"].map((input) => {
			between();
			return sandbox.call(input);
		});

	test("is unaffected by earlier users of its instance, by peeks, and by taking turns with others", () => {
		// The memory has to grow to reach this limit.
		const limits = { ...sandboxLimits, heapBytes: 24 * 1_048_576 };
		const engine = new QuickJsEngine(instrumentedQuickJs(), limits, { instancesMax: 1 });
		const fresh = history(open(body, { engine }));
		expect(fresh.at(-1)).toMatchObject({ stop: { reason: "memory" } });
		expect(history(open(body, { engine }))).toEqual(fresh);

		const peeked = open(body, { engine });
		expect(history(peeked, () => [peeked.peek("x"), peeked.peek("recurse"), peeked.peek("fill")])).toEqual(fresh);

		const other = open(body, { engine });
		expect(history(open(body, { engine }), () => other.call("other"))).toEqual(fresh);
		expect(other.call("last").output[0]).toMatch(/^other,other,other,last0/);
	});

	test("is not used again after a stop", () => {
		const sandbox = open(body);
		const { stop } = sandbox.call("recurse");
		expect(sandbox.call("a")).toEqual({ output: [], stop });
	});
});
