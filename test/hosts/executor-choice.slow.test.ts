import { afterAll, expect, test } from "vitest";
import { startRequest, testLab } from "../support/hosts/lab-window.ts";

const lab = testLab(undefined, {}, {});
afterAll(() => lab.close());

test.each([
	[2, 1, "threads", undefined],
	[129, 1, "inline", "manyNodes"],
	[2, "max", "inline", "fullSpeed"],
] as const)("a run of %i nodes at speed %s reports the executor %s and why", async (count, speed, executor, reason) => {
	const services = [{ service: "echo" }];
	const nodes = [
		{ name: "hub", services },
		{ name: "n{n}", count: count - 1, services },
	];
	const links = [{ between: ["hub", "n*"], latency: "5ms" }];
	const labText = JSON.stringify({ id: "many", title: "Many", shows: "A test.", duration: "1s", nodes, links });
	const { run } = await lab
		.connectClient()
		.call("runs.start", startRequest("many", { labText, speed, startPaused: true }));
	expect([run.executor, run.inlineReason]).toEqual([executor, reason]);
});
