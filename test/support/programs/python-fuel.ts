/**
 * What the Python of nodes counts: the fuel, memory and stop of steps that use much of the interpreter, or reach a limit.
 * test/fixtures/python-fuel.json has the result of `measurePythonFuel` in 0.8.0 (aac4432bb).
 */
import { readPythonFile } from "../../../scripts/sandbox/python/build.ts";
import { PythonEngine } from "../../../src/main/sandbox/python/python-engine.ts";
import { pythonLimits } from "../../../src/main/sandbox/python/python-limits.ts";
import { scriptsOf } from "../../../src/os/program/scripts.ts";

const cases = {
	integers: "len(hex(3 ** 20_000 // 7 ** 900))",
	floats: "sum(math.sin(n) ** 2 for n in range(5_000))",
	texts: 'len(re.sub(r"(\\d+)", r"<\\1>", " ".join(map(str, range(3_000)))).upper().encode("utf-16"))',
	containers: "sorted({str(n): n for n in range(5_000)}.items())[17]",
	json: "len(json.loads(json.dumps([{'n': n} for n in range(2_000)])))",
	library: '__import__("decimal").Decimal(2).sqrt(), __import__("zlib").crc32(bytes(1_000_000))',
	random: "random.sample(range(1_000), 5), posix.urandom(4).hex()",
	exception: "1 // 0",
	recursion: "(f := lambda n: f(n + 1))(0)",
	loop: "any(False for _ in itertools.count())",
	power: "10 ** 10 ** size",
	regex: 're.match("(a+)+$", "a" * 50 + "b")',
	growing: "list(bytes(100_000) for _ in itertools.count())",
	flood: "any(posix.write(3, bytes(100_000)) < 0 for _ in itertools.count())",
	nested: 'json.loads("[" * 200_000)',
	cached: "(f := functools.cache(lambda n: f(n + 1)))(0)",
	sorting: "(f := lambda n: sorted([n], key=f))(1)",
	abort: "posix.abort()",
};

const code = `import functools, itertools, json, math, posix, random, re
size = 8
def main(node):
${Object.entries(cases)
	.map(([name, expression]) => `    node.on("${name}")(lambda: print(${expression}))\n`)
	.join("")}`;

export function measurePythonFuel(): { readonly [name: string]: unknown } {
	const entry = new URL("../../../src/main/sandbox/module-thread.ts", import.meta.url);
	const engine = new PythonEngine({
		entry,
		readFile: readPythonFile,
		limits: { ...pythonLimits, stepFuel: 20_000_000 },
	});
	const scripts = scriptsOf({ entry: "a.py", modules: [{ path: "a.py", code, imports: {} }] });
	const info = { entry: "a.py", id: "n1", nodes: ["n1"], addresses: ["n1"], config: {}, seed: [1, 2, 3, 4], pid: 1 };
	const measure = (name: string): unknown => {
		const sandbox = engine.open(scripts, { sandboxCount: 32, nowUs: () => 0 });
		const startFuel = sandbox.call(JSON.stringify([0, 0, ["start", info], 5_000])).fuel;
		const message = JSON.stringify([1, 1, ["message", "n1", name, null, {}], 5_000]);
		const { fuel, memoryBytes, stop, output } = sandbox.call(message);
		sandbox.close();
		const stack = stop?.stack.split("\n", 1)[0] ?? null;
		return { startFuel, fuel, memoryBytes, stop: stop?.message ?? null, stack, outputLength: output.join("").length };
	};
	return Object.fromEntries(Object.keys(cases).map((name) => [name, measure(name)]));
}
