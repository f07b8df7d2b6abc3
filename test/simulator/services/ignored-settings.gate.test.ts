/** A setting that the chosen algorithm ignores causes a warning. */
import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { registry } from "../../../src/os/registry.ts";
import { compileLab, type LabOverrides } from "../../../src/shared/lab/compile.ts";
import { labText } from "../../support/runs/lab-run.ts";

function warningsOf(text: string, overrides: LabOverrides = {}): readonly string[] {
	const { warnings } = compileLab({ text, fileName: "lab.yaml", services: registry.values(), overrides });
	return warnings.filter((warning) => warning.includes("has no effect with"));
}

const membersWith = (config: string, more = ""): string => `id: members
title: Members
shows: Members watch each other.
duration: 1s
nodes:
  - name: node-{n}
    count: 3
    services:
      - service: membership
        config: ${config}
links:
  - { between: [node-*, node-*], latency: 1ms }
checks:
  - { id: up, expression: programErrors == 0, shows: No program fails. }
${more}`;

test("each condition names choices of another setting of its service", () => {
	for (const { name, settings = [] } of registry.values())
		for (const { key, onlyWith } of settings) {
			if (onlyWith === undefined) continue;
			const selector = settings.find((setting) => setting.key === onlyWith.key);
			expect(selector, `${name} ${key}`).toMatchObject({
				default: expect.any(String),
				type: { choices: expect.arrayContaining([...onlyWith.choices]) },
			});
		}
});

test("the warning has the setting's position, before a run and in lab check, once for all nodes", () => {
	const text = membersWith("{ detector: phi, indirect: 2, threshold: 5 }");
	const message = "indirect has no effect with detector: phi; it needs detector: swim";
	expect(warningsOf(text)).toEqual([`lab.yaml:10:44: ${message}`]);
	expect(checkLab({ text, services: registry.values() }).problems).toMatchObject([
		{ severity: "warning", line: 10, column: 44, message },
	]);
});

test("the default algorithm counts as chosen", () => {
	expect(warningsOf(membersWith("{ suspicion: 2s }"))).toEqual([
		expect.stringContaining("with detector: swim; it needs detector: fixed or phi"),
	]);
});

test("if a variant selects the algorithm, only the variant's own settings are reported", () => {
	const variant =
		"variants:\n  - { id: fixed, title: A timeout, breaks: up, services: [{ nodes: node-*, service: membership, config: { detector: fixed, lambda: 2 } }] }";
	const text = membersWith("{ timeout: 2s, indirect: 2 }", variant);
	expect(warningsOf(text)).toEqual([]);
	expect(warningsOf(text, { variant: "fixed" })).toEqual([
		expect.stringContaining("lambda has no effect with detector: fixed"),
	]);
});

test("if a parameter selects the algorithm, only the user's own settings are reported", () => {
	const text = labText("clock-sync");
	expect(warningsOf(text, { parameters: { algorithm: "ntp" } })).toEqual([]);
	expect(warningsOf(text, { parameters: { minDelay: "1ms" } })).toEqual([]);
	expect(warningsOf(text, { parameters: { algorithm: "ntp", minDelay: "1ms" } })).toEqual([
		expect.stringContaining("minDelay has no effect with algorithm: ntp"),
	]);
});
