import { Command } from "commander";
import { expect, test } from "vitest";
import { testInline } from "../../src/engine/program-test/inline-test.ts";
import { addTestOptions, parseWorkloadOptions, type TestFlags } from "../../src/main/cli/test/test-flags.ts";
import { workloadLab } from "../../src/main/maelstrom/workload-lab.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { withNode } from "./program-run.ts";

test.each([
	["line", { n0: ["n1"], n1: ["n0", "n2"], n2: ["n1"] }],
	["tree", { n0: ["n1", "n2"], n1: ["n0"], n2: ["n0"] }],
])("--topology %s reaches the program in Maelstrom's topology message", (name, topology) => {
	const args = ["-w", "broadcast", "--node-count", "3", "--time-limit", "1", "--topology", name];
	const options = parseWorkloadOptions(addTestOptions(new Command()).parse(args, { from: "user" }).opts<TestFlags>());
	const source = withNode(`node.on("topology", (body) => { throw new Error(JSON.stringify(body)); });`);
	const { explanation } = testInline(
		engineContext,
		workloadLab(options, { service: "./main.js", files: new Map([["main.js", source]]) }),
		{ seeds: 1 },
	);
	expect(explanation).toContain(JSON.stringify({ topology }));
});
