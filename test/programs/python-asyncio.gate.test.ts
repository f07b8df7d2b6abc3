import { expect, test } from "vitest";
import { asyncioFiles, asyncioImports, cpythonOutputs } from "./asyncio-programs.ts";
import { runProgram, withNode } from "./program-run.ts";
import { python } from "./python-run.ts";

const main = python(`
	${asyncioImports}
	async def main(node):
	    program = eval(node.config["program"])
	    node.on("run", program)
	    if node.config["place"] == "main":
	        await program()`);

test("every program has a recorded output", () => {
	const programs = Object.entries(asyncioFiles).flatMap(([path, source]) =>
		[...source.matchAll(/^async def (\w+)\(\):/gm)].map(([, name]) => path.replace(/py$/, name!)),
	);
	expect(Object.keys(cpythonOutputs).sort()).toEqual(programs.sort());
	expect(programs.length).toBeGreaterThanOrEqual(60);
});

test.each(Object.entries(cpythonOutputs))("%s prints what CPython prints", (program, expected) => {
	for (const [seed, place] of ["main", "handler"].entries()) {
		const client = withNode(place === "handler" ? `node.send("n1", "run");` : "");
		const files = { "main.py": main, ...asyncioFiles, "client.js": client };
		const run = runProgram({ files, config: { program, place }, seed });
		// CPython writes its warnings to stderr, which is not recorded.
		const printed = run.list.of("logLine").filter(({ fields }) => fields.level === "info");
		expect([printed.map(({ body }) => body), run.crashes], place).toEqual([expected, []]);
	}
});
