// Also runs under Wine.
/** The cures that `quorate why` offers, and their prices. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { otherValues } from "../../../src/engine/why/other-values.ts";
import { toCausesView } from "../../../src/main/batch/why/shown-failures.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { labPlan, labText, runPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { briefly, explain, explainSaved, incident, saveRun, wordsOf } from "./explain-inline.ts";

const triesOtherValues = true;
const oneCopy = incident("one-copy-acknowledged");
const hastyFailover = incident("hasty-failover");

/** The client's requests in a plain run. */
function countRequests(parameters: LabOverrides["parameters"]): { served: number; unserved: number } {
	const plan = labPlan("lab", { parameters }, oneCopy);
	const counts = { served: 0, unserved: 0 };
	const onEvent = (words: Int32Array, start: number): void => {
		const event = decodeRecord(words, start);
		if (typeof event === "string" || !plan.names[Number(event.fields.name)]?.startsWith("quorum-client.")) return;
		counts[event.fields.status === "ok" ? "served" : "unserved"]++;
	};
	runPlan(plan, 1, { observers: [{ kindIds: new Set([kindId("spanFinished")]), onEvent }] });
	return counts;
}

describe("writes that were lost with W = 1", () => {
	const saved = saveRun(oneCopy, { triesOtherValues });
	const explanation = explainSaved(saved);
	const failure = explanation.failures[0]!;

	test("get a larger W, but no larger R, which passes only with some seeds", () => {
		expect(briefly(failure).settings).toEqual(["write: 2"]);
		const largerRead = labPlan("lab", {}, oneCopy.replace("read: 1", "read: 3"));
		const losses = [1, 2, 3].map((seed) => new ToldRun(largerRead, { seed }).failedChecks.length);
		expect([losses[0], Math.max(...losses)]).toEqual([0, 1]);
	});

	test("have the price that plain runs show, in the text and in the window", () => {
		const [cured, original] = [countRequests({ write: "2" }), countRequests({})];
		expect(failure.remedies[0]!.price.work).toMatchObject([{ ...cured, original }]);
		const asked = cured.served + cured.unserved;
		const price = `${cured.unserved} of ${asked} requests are not served (instead of 0 of ${original.served})`;
		expect(wordsOf(explanation)).toContain(
			`“write: 2” (Copies before the acknowledgement), the check passes, but ${price}.`,
		);
		expect(toCausesView(explanation, saved).failures[0]!.cure?.price).toBe(`by 16.0 s: ${price}`);
		const ahead = toCausesView(explanation, { ...saved, reachedUs: 15_000_000 }).failures[0]!.cure?.price;
		expect(ahead).toBe(`by 16.0 s, if nothing changes after 15.0 s: ${price}`);
	});
});

test("a setting with which nothing is served is no cure", () => {
	const lab = oneCopy.replace("3s partition", "0s partition").replace("for 6s", "for 16s");
	const [failure] = explain(lab, { triesOtherValues }).failures;
	expect(briefly(failure!)).toMatchObject({ check: "kept", settings: [] });
});

test("a value that makes another check fail is no cure, unless it undoes the user's change", () => {
	const lab = `${oneCopy.trimEnd()}\n  - { id: available, expression: errors of quorum-client.add == 0, shows: No write fails. }`;
	expect(explain(lab, { triesOtherValues }).failures[0]!.remedies).toEqual([]);
	const changed = explain(lab.replace("default: 1", "default: 2"), { parameters: { write: "1" } });
	expect(changed.failures[0]!.remedies).toMatchObject([
		{ setting: "write: 2", price: { failedChecks: ["available"], text: expect.stringContaining("No write fails") } },
	]);
});

test("a few more failed requests than before are a shift of the timing, and no price", () => {
	const { remedies } = explain(labText("leaderless"), { variant: "last-writer-wins" }).failures[0]!;
	const [work] = remedies[0]!.price.work;
	expect(work!.unserved).toBeGreaterThan(work!.original.unserved);
	expect(remedies).toMatchObject([{ setting: "versions: vector", price: { text: "" } }]);
});

test("a timeout that is too short is doubled, in one further run and three that confirm it", () => {
	const { failures, runCount } = explain(hastyFailover, { triesOtherValues });
	expect(failures[0]!.remedies).toMatchObject([{ setting: "timeout: 800ms", price: { text: "" } }]);
	expect(runCount).toBe(explain(hastyFailover).runCount + 1 + 3);
});

test("a run with a hidden fault gets no other values", () => {
	const lab = hastyFailover.replace("2s pause db-1", "2s to 3s pause one of db-1");
	expect(briefly(explain(lab, { triesOtherValues }).failures[0]!)).toMatchObject({
		causes: [["a hidden fault"]],
		settings: [],
	});
});

test("many parameters share twelve runs, and each gets one before any gets a second", () => {
	const keys = ["healthFailures", "healthSuccesses", "retries", "queueLimit", "healthPeriod"];
	const parameters = keys.map((name) => ({ name, title: name, type: "integer", min: 1, max: 20, default: 6 }));
	const config = Object.fromEntries(keys.map((key) => [key, `\${${key}}${key === "healthPeriod" ? "00ms" : ""}`]));
	const lab = `
id: hopeless
title: Hopeless
shows: No setting replaces the only server.
duration: 2s
parameters: ${JSON.stringify(parameters)}
nodes:
  - { name: users, services: [{ service: crowd, config: { target: door, ratePerSecond: 10, timeout: 200ms } }] }
  - { name: door, services: [{ service: balancer, config: ${JSON.stringify({ servers: "web", ...config })} }] }
  - { name: web, services: [{ service: web-server }] }
links: [{ between: [door, [users, web]], latency: 2ms }]
scenario: [500ms crash web]
checks: [{ id: served, expression: errors of visit == 0, shows: No visit fails. }]
`;
	const tried: string[] = [];
	explainSaved(saveRun(lab, { triesOtherValues }), (_run, { plan }) => {
		tried.push(...keys.filter((key) => plan.parameters[key] !== 6));
	});
	expect(tried).toEqual([...keys, ...keys, ...keys.slice(0, 2)]);
});

function candidatesOf(text: string, overrides: LabOverrides = {}): readonly (readonly string[])[] {
	return otherValues(serviceTables, labPlan("lab", overrides, text), text)
		.map((series) => Array.from({ [Symbol.iterator]: () => series }, ({ setting }) => setting))
		.filter((settings) => settings.length > 0);
}

describe("other values", () => {
	test("are not tried for a client, a link or a fault", () => {
		expect(candidatesOf(hastyFailover)).toEqual([["timeout: 800ms", "timeout: 200ms"]]);
	});

	test("stay within the limits of their parameter", () => {
		expect(candidatesOf(oneCopy)).toEqual([["write: 2"]]);
		expect(candidatesOf(hastyFailover, { parameters: { timeout: "4s" } })).toEqual([["timeout: 5s", "timeout: 2s"]]);
	});

	test("leave out the demand, the size of the cluster and the mistakes of a service that is its own client", () => {
		expect(candidatesOf(labText("mutual-exclusion")).flat()).toEqual([
			"algorithm: central",
			"algorithm: token-ring",
			"algorithm: maekawa",
		]);
	});

	test("leave out the settings of another algorithm", () => {
		const keys = candidatesOf(labText("failure-detectors"), { parameters: { detector: "fixed" } }).join();
		expect(keys).toContain("timeout");
		expect(keys).not.toMatch(/threshold|indirect/);
	});

	test("of a design task are those of its open settings that need no other machine", () => {
		const task = readFileSync(new URL("../../../resources/lessons/design-shop/lab.yaml", import.meta.url), "utf8");
		expect(candidatesOf(task).flat()).toEqual(["sticky: cookie"]);
	});
});
