import { afterAll, expect, test } from "vitest";
import { startRequest, testLab } from "../support/hosts/lab-window.ts";

const lab = testLab(undefined, {}, {});
afterAll(() => lab.close());

test.each([
	[2, "threads", undefined],
	[129, "inline", true],
])("a paced run of %i nodes reports the executor %s and its fallback flag", async (count, executor, isFallback) => {
	const services = [{ service: "echo" }];
	const nodes = [
		{ name: "hub", services },
		{ name: "n{n}", count: count - 1, services },
	];
	const links = [{ between: ["hub", "n*"], latency: "5ms" }];
	const labText = JSON.stringify({ id: "many", title: "Many", shows: "A test.", duration: "1s", nodes, links });
	const { run } = await lab
		.connectClient()
		.call("runs.start", startRequest("many", { labText, speed: 1, startPaused: true }));
	expect([run.executor, run.isExecutorFallback]).toEqual([executor, isFallback]);
});
