import { expect, test } from "vitest";
import { testInline } from "../../src/engine/program-test/inline-test.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import { withNode } from "./program-run.ts";

const nodes = [{ name: "n{n}", count: 2, services: [{ service: "./main.js" }] }];
const links = [{ between: ["n1", "n2"], latency: "10ms" }];
const lab = JSON.stringify({ id: "test", title: "Test", shows: "Test.", duration: "1s", nodes, links });

/** The program sends nothing, so that the test finds no message to delay. */
function passWith(story: readonly string[]): string {
	const text = attachFiles(lab, new Map([["main.js", withNode("")]]));
	const overrides = { seeds: 2, kinds: ["delay" as const], story: [...story] };
	const { summary, explanation } = testInline(engineContext, { text, fileName: "lab.yaml", guide: "" }, overrides);
	return `${summary} ${explanation}`;
}

test("a pass without any fault says so, and names the kinds that it promised", () => {
	expect(passWith([])).toBe(
		"Passed 2 seeds: 2 runs with 0 faults. No fault occurred. Not tested with these seeds: delay.",
	);
});

test("a pass counts the scenario's faults, but neither refused commands nor repairs", () => {
	const story = [
		"100ms crash n1 for 200ms",
		"200ms pause n1",
		"500ms slow n2 3x for 100ms",
		"600ms set link n1 n2 lossRatio 0.5 for 100ms",
		"800ms cut n1 -> n2 for 100ms",
	];
	expect(passWith(story)).toContain(
		"with 8 faults. The program survived 2 crashes, 2 one-way cuts, 2 links that lost messages and 2 slow processors.",
	);
});
