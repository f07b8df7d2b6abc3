/** The interpreter's imports are all that connects a Python program to the computer. A program can forge any argument. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readPythonFile } from "../../../scripts/sandbox/python/build.ts";
import { pythonFileNames } from "../../../src/main/sandbox/python/python-engine.ts";
import { bindImports, libraryPath, type PythonSystem } from "../../../src/main/sandbox/python/python-imports.ts";
import { badAddress, GuestMemory } from "../../../src/main/sandbox/wasi/guest-memory.ts";
import { VirtualClocks } from "../../../src/main/sandbox/wasi/virtual-clocks.ts";
import { isDeep } from "../../support/depth.ts";

/** `i` is an argument of 32 bits, and `I` one of 64. */
const signatures = {
	__syscall_fstat64: "ii",
	__syscall_getcwd: "ii",
	__syscall_openat: "iiii",
	__syscall_stat64: "ii",
	_gmtime_js: "Ii",
	_localtime_js: "Ii",
	_mktime_js: "i",
	clock_res_get: "ii",
	clock_time_get: "iIi",
	emscripten_date_now: "",
	emscripten_resize_heap: "i",
	environ_get: "ii",
	environ_sizes_get: "ii",
	fd_fdstat_get: "ii",
	fd_read: "iiii",
	fd_seek: "iIii",
	fd_write: "iiii",
	random_get: "ii",
} as const;
type Name = keyof typeof signatures;

const memoryBytes = 4_096;
const library = Uint8Array.from({ length: 3_000 }, (_, index) => 1 + (index % 255));
/** The most that an import writes for its fixed price. */
const fixedBytesMax = 128;

function createHost(initial: Uint8Array = new Uint8Array(memoryBytes)) {
	const bytes = Buffer.from(Uint8Array.from(initial).buffer);
	const used = { items: 0, bytes: 0, emitted: 0 };
	const system: PythonSystem = {
		memory: new GuestMemory({ buffer: bytes.buffer, grow: () => {} }),
		clocks: new VirtualClocks(1),
		library: Uint8Array.from(library),
		libraryOffset: 0,
		charge(itemCount, byteCount = 0) {
			used.items += itemCount;
			used.bytes += byteCount;
		},
		emit(text) {
			used.emitted += text.length;
		},
		takeInput: (byteCountMax) => library.subarray(0, byteCountMax),
		fillRandom: (target) => void target.fill(0xff),
		growHeap: (end) => expect(end).toBeGreaterThanOrEqual(0),
	};
	const imports = bindImports(() => system) as Record<Name, (...values: (number | bigint)[]) => unknown>;
	return { bytes, used, system, imports };
}

test("the interpreter imports only these functions, and exports no table", () => {
	const module = new WebAssembly.Module(new Uint8Array(readPythonFile(pythonFileNames.module)));
	const imported = WebAssembly.Module.imports(module).map(({ kind, name }) => `${kind} ${name}`);
	expect(imported.sort()).toEqual(
		[...Object.keys(signatures), "refuel", "deepen"].map((name) => `function ${name}`).sort(),
	);
	expect(WebAssembly.Module.exports(module).filter(({ kind }) => kind === "table")).toEqual([]);
});

const word = fc.oneof(
	{ arbitrary: fc.integer({ min: 0, max: 5 }), weight: 3 },
	{ arbitrary: fc.integer({ min: 0, max: 100 }).map((index) => 4 * index), weight: 3 },
	fc.integer({ min: 0, max: memoryBytes }),
	fc.integer({ min: memoryBytes - 100, max: memoryBytes + 4 }),
	fc.integer(),
);
const long = fc.oneof(fc.bigInt(-4_000n, 4_000n), fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n));

test.each(Object.keys(signatures) as Name[])("%s accepts any arguments, and charges for its work", async (name) => {
	const values = fc.tuple(...[...signatures[name]].map((type) => (type === "i" ? word : long)));
	const words = fc.array(word, { minLength: 110, maxLength: 110 });
	const property = fc.property(values, words, (given, contents) => {
		const initial = new Uint8Array(memoryBytes);
		new Int32Array(initial.buffer).set(contents);
		const { bytes, used, system, imports } = createHost(initial);
		try {
			const result = imports[name](...given);
			expect(typeof result === "bigint" || !Number.isNaN(result)).toBe(true);
		} catch (error) {
			if (error !== badAddress) throw error;
		}
		const changedCount = bytes.filter((byte, address) => byte !== initial[address]).length;
		expect(used.items).toBeGreaterThan(0);
		expect(changedCount + used.emitted).toBeLessThanOrEqual(used.bytes + fixedBytesMax);
		expect(Buffer.compare(system.library, library)).toBe(0);
		expect(system.libraryOffset >= 0 && system.libraryOffset <= library.length).toBe(true);
	});
	await fc.assert(property, { numRuns: isDeep ? 10_000 : 300 });
});

const end = memoryBytes;
test.each<[Name, ...(number | bigint)[]]>([
	["__syscall_fstat64", 4, end - 95],
	["__syscall_getcwd", end - 1, 2],
	["__syscall_openat", 0, end, 0, 0],
	["__syscall_stat64", -1, 0],
	["_gmtime_js", 0n, end - 39],
	["_localtime_js", 0n, -4],
	["_mktime_js", end - 39],
	["clock_res_get", 0, end - 7],
	["clock_time_get", 0, 0n, end - 7],
	["environ_get", end - 4, 0],
	["environ_get", 0, end - 4],
	["environ_sizes_get", 0, end - 3],
	["fd_fdstat_get", 1, end - 23],
	["fd_read", 4, end - 7, 1, 0],
	["fd_read", 3, 0, 1, 8],
	["fd_seek", 4, 0n, 0, end - 7],
	["fd_write", 3, 0, 1, 8],
	["fd_write", 3, 8, 1, end - 3],
	["random_get", 1, -1],
])("%s refuses a range that leaves the memory: %s, %s", (name, ...values) => {
	const { bytes, used, imports } = createHost();
	// A buffer whose end wraps around to a valid address.
	bytes.writeInt32LE(16, 0);
	bytes.writeInt32LE(-8, 4);
	expect(() => imports[name](...values)).toThrow(expect.toSatisfy((error) => error === badAddress));
	expect(used.emitted).toBe(0);
});

test("only the library can be opened, and only for reading", () => {
	const open = (path: string, flags: number): boolean => {
		const { bytes, imports } = createHost();
		bytes.write(path);
		return (imports.__syscall_openat(0, 0, flags, 0) as number) >= 0;
	};
	expect([0, 1, 2].map((flags) => open(libraryPath, flags))).toEqual([true, false, false]);
	expect(["", "/lib", "notes.txt", `${libraryPath}x`, `${libraryPath}/..`].filter((path) => open(path, 0))).toEqual([]);
});
