/** A teacher's own lab can use the judges with either set of rules, and with faults of its own. */

import { expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import type { LabText } from "../../../src/engine/run/lab-text.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { exerciseLab, programs, solutionOf, sourceOf } from "./exercise-cases.ts";

function kioskLab(rules: string, source: string): LabText {
	const text = `
id: kiosk
title: Kiosk
shows: A kiosk sells tickets.
duration: 9s
nodes:
  - { name: carol, role: client, services: [{ service: exercise-customer, config: { shop: kiosk, ${rules} } }] }
  - { name: kiosk, services: [{ service: ./kiosk.js }] }
  - { name: bank, services: [{ service: exercise-bank }] }
links: [{ between: [[carol, bank], kiosk], latency: 2ms }]
checks: [{ id: answered, expression: holds payments.answered, shows: Payments are answered. }]
search: { seeds: 3, faults: [crash, cut], nodes: [kiosk], faultsUntil: 3s }
`;
	return { text: attachFiles(text, new Map([["kiosk.js", source]])), fileName: "lab.yaml", guide: "" };
}

test.each([
	["settled: 3600ms", "passed"],
	["rules: strict, until: 3s", "failed"],
])("with %s, the reference solution passes, and waiting for the end of the faults gives: %s", (rules, status) => {
	const waiting = sourceOf(
		"at-most-once",
		programs["at-most-once"].exploits["gives no receipts until the faults end"]?.program,
	);
	expect(testInline(engineContext, kioskLab(rules, solutionOf("at-most-once"))).status).toBe("passed");
	expect(testInline(engineContext, kioskLab(rules, waiting)).status).toBe(status);
});

test.each([
	["at-most-once", "500ms pause shop for 3s"],
	["at-most-once", "500ms hold bank -> shop for 3s"],
	["at-most-once", "500ms partition {shop} {bank} for 3s"],
	["at-most-once", "500ms crash bank for 3s"],
	["at-most-once", "500ms crash shop for 5s"],
	["lamport-clocks", "0s cut n1 n2"],
	["lamport-clocks", "0s crash n3"],
	["load-balancer", "1s crash web-1 web-2"],
] as const)("the strict rules of %s do not blame a correct program for: %s", (name, command) => {
	const verdict = testInline(engineContext, exerciseLab(name, solutionOf(name)), { seeds: 1, story: [command] });
	expect(verdict).toMatchObject({ status: "passed" });
});
