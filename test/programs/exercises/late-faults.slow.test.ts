/** The basic rules expect no fault after `settled`. If one comes all the same, they must not blame the program. */
import { expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { solutionOf, starterOf } from "./exercise-cases.ts";

const labs = {
	"at-most-once": {
		check: "payments.answered",
		nodes: `
  - { name: judge, services: [{ service: exercise-customer, config: { shop: n1, settled: 1s } }] }
  - { name: n1, services: [{ service: ./program.js }] }
  - { name: bank, services: [{ service: exercise-bank }] }
links: [{ between: [[judge, bank], n1], latency: 2ms }]`,
	},
	"lamport-clocks": {
		check: "lamport.answered",
		nodes: `
  - { name: judge, services: [{ service: exercise-lamport-judge, config: { nodes: [n1, n2, n3], settled: 1s } }] }
  - { name: "n{n}", count: 3, services: [{ service: ./program.js }] }
links: [{ between: [judge, n*], latency: 2ms }, { between: [n*, n*], latency: 2ms }]`,
	},
	"load-balancer": {
		check: "balancing.shared",
		nodes: `
  - { name: judge, services: [{ service: exercise-visitor, config: { balancer: n1, settled: 1s } }] }
  - { name: n1, services: [{ service: ./program.js, config: { backends: [web-1, web-2, web-3] } }] }
  - { name: "web-{n}", count: 3, services: [{ service: exercise-backend }] }
links: [{ between: [[judge, web-*], n1], latency: 2ms }]`,
	},
};

function statusOf(name: keyof typeof labs, source: string, ...story: string[]): string {
	const text = `
id: basic
title: Basic rules
shows: A judge has the default rules.
duration: 6s
nodes:${labs[name].nodes}
checks: [{ id: judged, expression: holds ${labs[name].check}, shows: The program is right. }]
search: { seeds: 2, faults: [delay], faultsUntil: 1ms }
`;
	const lab = { text: attachFiles(text, new Map([["program.js", source]])), fileName: "lab.yaml", guide: "" };
	return testInline(engineContext, lab, { story }).status;
}

test.each([
	["at-most-once", "1001ms crash n1 for 3s", "undecided"],
	["at-most-once", "1001ms when facts payments.charged >= 1 then restart n1", "passed"],
	["lamport-clocks", "1001ms crash n2 for 1s", "passed"],
	["lamport-clocks", "1001ms pause n2 for 1s", "passed"],
	["lamport-clocks", "900ms partition {n1} {n2 n3}", "passed"],
	["load-balancer", "1001ms crash web-1", "undecided"],
	["load-balancer", "1100ms crash web-1 for 100ms", "undecided"],
] as const)("the reference solution of %s with %s is %s", (name, fault, status) => {
	expect(statusOf(name, solutionOf(name), fault)).toBe(status);
});

test.each(["at-most-once", "lamport-clocks"] as const)("an earlier fault does not excuse a silent %s", (name) => {
	const silent = "export default async function () {}";
	expect(statusOf(name, silent, "100ms crash n1 for 200ms")).toBe("failed");
});

test("an earlier fault does not excuse the starter of the balancer", () => {
	expect(statusOf("load-balancer", solutionOf("load-balancer"), "100ms crash web-1 for 100ms")).toBe("passed");
	expect(statusOf("load-balancer", starterOf("load-balancer"), "100ms crash web-1 for 100ms")).toBe("failed");
});
