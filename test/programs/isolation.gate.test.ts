import { expect, test } from "vitest";
import { runProgram } from "./program-run.ts";

test("nodes share no variables, globals or built-ins, and a restart begins with fresh ones", () => {
	const source = `let inModule = 0;
		export default function (node) {
			node.after(10, () => {
				globalThis.inGlobal = (globalThis.inGlobal ?? 0) + 1;
				Math.inBuiltIn = (Math.inBuiltIn ?? 0) + 1;
				node.log(++inModule, inGlobal, Math.inBuiltIn);
			});
		}`;
	const run = runProgram({ files: { "main.js": source }, count: 2, story: ["1s crash n1", "2s restart n1"] });
	expect([run.log("n1"), run.log("n2")]).toEqual([["1 1 1", "1 1 1"], ["1 1 1"]]);
});
