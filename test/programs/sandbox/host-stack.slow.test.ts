import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { quickJsFileName } from "../../../src/main/sandbox/install.ts";

const recursions = [
	`const f = () => [f()]; f();`,
	`const f = () => [1].map(f); f();`,
	`JSON.parse("[".repeat(1e5));`,
	`let list = []; for (let i = 0; i < 2e4; i++) list = [list]; JSON.stringify(list);`,
	`let proxy = {}; for (let i = 0; i < 2e4; i++) proxy = new Proxy(proxy, {}); proxy.x;`,
	// These pass through helpers that count no frames of their own.
	`const value = { toString: () => [value].join("") + value }; String(value);`,
	`const list = []; Object.defineProperty(list, 0, { get: () => [...list] }); list[0];`,
	`const value = { toJSON: () => JSON.stringify([value]) }; JSON.stringify([value]);`,
	`const value = { toString: () => "a".indexOf(value) }; "a".indexOf(value);`,
	`eval("(".repeat(1e5));`,
	`new RegExp("(?:".repeat(1e5));`,
];

const script = `
	import { readFileSync } from "node:fs";
	import { QuickJsEngine } from ${JSON.stringify(new URL("../../../src/main/sandbox/quickjs-engine.ts", import.meta.url))};
	import { sandboxLimits } from ${JSON.stringify(new URL("../../../src/main/sandbox/limits.ts", import.meta.url))};
	const engine = new QuickJsEngine(readFileSync(new URL(${JSON.stringify(new URL(`../../../out/main/${quickJsFileName}`, import.meta.url))})), sandboxLimits);
	for (const body of ${JSON.stringify(recursions)}) {
		const sandbox = engine.open([{ name: "p.js", code: "quorateHost.onCall = () => {" + body + "};" }], { sandboxCount: 1, nowUs: () => 0 });
		console.log(sandbox.call("").stop.reason);
	}`;

// V8's two WebAssembly compilers lay out frames differently. The smallest stack in use is the main thread's, with 984
// KiB.
test.each(["--liftoff-only", "--no-liftoff"])(
	"with %s, a recursion reaches the sandbox's limit within 700 KiB of the host's stack",
	(compiler) => {
		const out = execFileSync(
			process.execPath,
			[compiler, "--stack-size=700", "--input-type=module", "--eval", script],
			{ encoding: "utf8" },
		);
		expect(out.trim().split("\n")).toEqual(recursions.map(() => "stack"));
	},
);
