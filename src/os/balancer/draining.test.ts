/** Draining a web server, in the example of docs/reference/os/balancer.md and variations of it. */
import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { accountOf } from "../../../test/support/runs/account.ts";
import { exampleLab } from "../../../test/support/runs/doc-example.ts";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { listActiveFaults } from "../../shared/health/active-faults.ts";
import { Projection } from "../../shared/projection/projection.ts";
import { requestMessage } from "../common/http/contract.ts";
import { registry } from "../registry.ts";

const example = exampleLab({ page: "balancer", id: "rolling-restart" });
const drain = '500ms ask web-1 "drain"';

function withScenario(lines: readonly string[], settings = "slowStart: 500ms"): string {
	const scenario = `scenario: ${JSON.stringify(lines)}\nchecks:`;
	return example.replace(/scenario:[\s\S]*checks:/, scenario).replace("slowStart: 500ms", settings);
}

function run(text: string) {
	const plan = labPlan("rolling-restart", {}, text);
	const list = new EventList(plan);
	const { failures } = runPlan(plan, 1, { observers: [list] });
	const requests = list.of("messageDelivered", "web-1").filter(({ fields }) => fields.name === requestMessage);
	return {
		failures,
		log: list.of("logLine", "balancer").map(({ body }) => String(body)),
		/** Requests that reached web-1 in this period. */
		requestsIn: (fromMs: number, toMs: number): number =>
			requests.filter(({ atUs }) => atUs >= 1_000 * fromMs && atUs < 1_000 * toMs).length,
	};
}

test("a rolling restart causes errors only without draining", () => {
	expect(run(example).failures).toEqual([]);
	expect(run(example.replaceAll(/.* ask .*\n/g, "")).failures).toEqual(["unnoticed"]);
});

test("the account tells that running requests finish before a server is drained", () => {
	const text = withScenario(['500ms ask web-1 "drain"', "1s crash web-1 for 1s"]).replace("40ms", "150ms");
	const account = accountOf(labPlan("rolling-restart", {}, text), 3_000_000);
	expect(account.filter((line) => line.includes("the balancer") && line.includes("web-1"))).toEqual([
		expect.stringMatching(/^the balancer began to drain web-1: no new requests, \d requests? still running$/),
		"the balancer had drained web-1: no request was left",
		"the balancer considered web-1 down, after 3 failed health checks",
		"the balancer took web-1 back into use, with a slow start",
	]);
});

test("a drained server gets no requests until undrain, even from a restarted balancer", () => {
	const { requestsIn } = run(
		withScenario(['500ms ask web-1 "drain"', "1s crash balancer for 100ms", '2s ask web-1 "undrain"']),
	);
	expect(requestsIn(0, 500)).toBeGreaterThan(0);
	expect(requestsIn(705, 2_000)).toBe(0);
	expect(requestsIn(2_000, 4_000)).toBeGreaterThan(0);
});

test("the restart of a drained server causes no panic, and a panic does not use it", () => {
	expect(run(withScenario([drain, "1s crash web-1"], "panicThreshold: 0.6")).log.join()).not.toContain("panic");
	const { log, requestsIn } = run(withScenario([drain, "1s crash web-2"], "panicThreshold: 0.6"));
	expect(log.join()).toContain("panic");
	expect(requestsIn(705, 4_000)).toBe(0);
});

test("a late answer to an earlier health check does not end draining", () => {
	const text = withScenario(['1s ask web-1 "drain"'], "healthTimeout: 1s")
		.replace("healthPeriod: 200ms", "healthPeriod: 50ms")
		.replace("latency: 1ms", "latency: 1ms, reorder: { ratio: 0.5, by: 400ms }");
	const { log } = run(text);
	expect(log).toContain("web-1 is drained");
	expect(log.join()).not.toContain("no longer");
});

/** Follows web-1 in steps of 10 ms, and compares what the window shows with the memory of the services. */
function shownStates(text: string, balancers = ["balancer"]): readonly string[] {
	const plan = labPlan("rolling-restart", {}, text.replace("40ms", "150ms"));
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	let projection = new Projection(plan);
	kernel.log.observe({ onEvent: (words, start) => projection.apply(words, start) });
	const nodeOf = (name: string): number => plan.nodes.findIndex((node) => node.name === name);
	const shown: string[] = [];
	for (let untilUs = 400_000; untilUs <= 2_000_000; untilUs += 10_000) {
		kernel.advance({ untilUs });
		projection = projection.clone();
		const view = projection.snapshot();
		const state = view.nodes[nodeOf("web-1")]?.drain;
		expect(state !== undefined).toBe(kernel.inspect(nodeOf("web-1"))?.["web-server"]?.draining === true);
		const memories = balancers.flatMap((name) => kernel.inspect(nodeOf(name))?.balancer ?? []);
		if (state === "drained")
			for (const memory of memories) expect(memory).toMatchObject({ servers: { "web-1": { state: "drained" } } });
		const asked = listActiveFaults(view, plan).filter(({ kind }) => kind === "ask");
		const line = asked.map((fault) => `${fault.text} [${fault.repair?.line}]`).join();
		if (line !== shown.at(-1)) shown.push(line);
	}
	kernel.close();
	return shown;
}

const draining = 'web-1 is draining: it asks for no new requests [ask web-1 "undrain"]';
const drained = 'web-1 is drained: no balancer sends it requests [ask web-1 "undrain"]';

test.each(['1500ms ask web-1 "undrain"', "1500ms crash web-1 for 100ms"])(
	"the window shows a server as draining, then as drained until %s",
	(ending) => {
		expect(shownStates(withScenario([drain, ending]))).toEqual(["", draining, drained, ""]);
	},
);

test("the window shows a server as drained only when every running balancer has drained it", () => {
	const statesWith = (...lines: readonly string[]): readonly string[] => {
		const text = withScenario(["450ms cut spare web-1", drain, ...lines])
			.replace("links:", "  - { name: spare, services: [{ service: balancer }] }\nlinks:")
			.replace("scenario:", "  - { between: [spare, web-1], latency: 1ms }\nscenario:");
		return shownStates(text, ["balancer", "spare"]);
	};
	expect(statesWith()).toEqual(["", draining]);
	expect(statesWith("1500ms crash spare")).toEqual(["", draining, drained]);
});
