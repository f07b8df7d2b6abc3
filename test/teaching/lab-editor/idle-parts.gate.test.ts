/** The warnings about a service that nothing uses, and about a check that failed requests can pass. */
import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { registry } from "../../../src/os/registry.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

const node = (name: string, service: string, config: object = {}): object => ({
	name,
	services: [{ service, config }],
});
const crowd = (target: string): object => node("users", "crowd", { target, visitors: 20, ratePerSecond: 20 });
const site = [crowd("web"), node("web", "web-server")];

function labOf(sections: object): string {
	const links = [{ between: ["*", "*"], latency: "1ms" }];
	return JSON.stringify({ id: "a", title: "a", shows: "a", duration: "2s", links, ...sections });
}

function warningsOf(sections: object, code: string): readonly string[] {
	const { plan, problems } = checkLab({ text: labOf(sections), services: registry.values() });
	expect(plan, problems[0]?.message).toBeDefined();
	return problems.filter(({ cause }) => cause?.code === code).map(({ message }) => message);
}

const unusedIn = (sections: object): readonly string[] => warningsOf(sections, "service-unused");

test("servers that no client or balancer names get one warning for their group", () => {
	const spares = { ...node("spare-{n}", "web-server"), count: 2 };
	expect(unusedIn({ nodes: [...site, spares] })).toEqual([
		expect.stringContaining("nothing in this lab sends requests to the service web-server on spare-1 and spare-2"),
	]);
	const balancer = node("door", "balancer", { servers: "spare-*" });
	expect(unusedIn({ nodes: [crowd("door"), balancer, spares] })).toEqual([]);
	expect(unusedIn({ nodes: [...site, balancer, spares] })).toEqual([
		expect.stringContaining("balancer on door"),
		expect.stringContaining("web-server on spare-1 and spare-2"),
	]);
});

test("a lab without a client is only unfinished", () => {
	expect(unusedIn({ nodes: [node("web", "web-server"), node("spare", "web-server")] })).toEqual([]);
});

test("a server is in use if a variant or a parameter can select it", () => {
	const spare = node("spare", "web-server");
	const services = [{ nodes: "users", service: "crowd", config: { target: "spare" } }];
	expect(unusedIn({ nodes: [...site, spare], variants: [{ id: "other", title: "Other", services }] })).toEqual([]);
	const parameters = [{ name: "to", title: "Server", type: "choice", choices: ["web", "spare"], default: "web" }];
	expect(unusedIn({ parameters, nodes: [crowd(`\${to}`), node("web", "web-server"), spare] })).toEqual([]);
});

test("a witness is unused only if the pair's guard can never ask it", () => {
	const nodesWith = (guard: string): readonly object[] => [
		{ ...node("server-{n}", "pair", { guard }), count: 2 },
		node("database", "pair-database"),
		node("witness", "pair-witness"),
	];
	expect(unusedIn({ nodes: nodesWith("none") })).toEqual([expect.stringContaining("pair-witness on witness")]);
	expect(unusedIn({ nodes: nodesWith("quorum") })).toEqual([]);
	const parameters = [{ name: "guard", title: "Guard", type: "choice", choices: ["none", "quorum"], default: "none" }];
	expect(unusedIn({ parameters, nodes: nodesWith(`\${guard}`) })).toEqual([]);
});

const checksOf = (expressions: readonly string[]): readonly object[] =>
	expressions.map((expression, index) => ({ id: `check-${index}`, expression, shows: "a" }));

test.each([
	{ expressions: ["p90 of visit <= 1s"], isWarned: true },
	{ expressions: ["mean of visit < 1s"], isWarned: true },
	{ expressions: ["p100 of visit <= 1s", "errors of visit >= 1"], isWarned: true },
	{ expressions: ["p90 of visit >= 1s"], isWarned: false },
	{ expressions: ["p90 of visit <= 1s", "errors of visit == 0"], isWarned: false },
	{ expressions: ["p90 of visit <= 1s", "errors <= 2"], isWarned: false },
	{ expressions: ["p90 of visit <= 1s", "throughput of visit >= 1"], isWarned: false },
	{ expressions: ["p90 of visit <= 1s", "answered 50% of visit within 2s"], isWarned: false },
])("$expressions gets a warning exactly if it passes while every visit fails", ({ expressions, isWarned }) => {
	const sections = { nodes: site, checks: checksOf(expressions), scenario: ["0s fail requests web 100%"] };
	expect(warningsOf(sections, "check-counts-failures")).toHaveLength(isWarned ? 1 : 0);
	expect(runPlan(labPlan("a", {}, labOf(sections)), 1).failures.length === 0).toBe(isWarned);
});

test("the warning about a percentile proposes a check that has none", () => {
	const warn = (expression: string): readonly string[] =>
		warningsOf({ nodes: site, checks: checksOf([expression]) }, "check-counts-failures");
	const proposal = "answered 99.9% of visit within 250ms";
	expect(warn("p99.9 of visit <= 250ms")).toEqual([expect.stringContaining(`use “${proposal}”`)]);
	expect(warn(proposal)).toEqual([]);
});
