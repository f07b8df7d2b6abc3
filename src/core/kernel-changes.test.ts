import { expect, test } from "vitest";
import { registryOf, tinyPlan } from "../../test/support/kernel/tiny-plan.ts";
import { engineVersion } from "./event-log.ts";
import { kernelChanges, kernelDiffers } from "./kernel-changes.ts";

const idle = { services: [] };
const plan = tinyPlan({ nodes: { a: idle, b: idle }, links: [{ a: "a", b: "b" }] }, registryOf());

test("every engine version has an entry in kernelChanges", () => {
	expect([...new Set(kernelChanges.map(({ version }) => version))]).toEqual(
		Array.from({ length: engineVersion - 1 }, (_, index) => index + 2),
	);
});

test("a change affects only runs that use the changed behaviour", () => {
	expect(kernelDiffers(1, { plan, lines: ["crash a", "heal all"] })).toBe(false);
	expect(kernelDiffers(1, { plan, lines: ["set link a b lossRatio 1", "heal all"] })).toBe(true);
	expect(kernelDiffers(2, { plan, lines: ["set link a b lossRatio 1", "heal all"] })).toBe(false);
	expect(kernelDiffers(2, { plan, lines: ["slow a 100x"] })).toBe(false);
	expect(kernelDiffers(2, { plan, lines: ["slow a b 100.5x"] })).toBe(true);
	expect(kernelDiffers(engineVersion + 1, { plan, lines: [] })).toBe(true);
});

test("a slow disk is no overloaded processor, and a duration does not hide the factor", () => {
	expect(kernelDiffers(2, { plan, lines: ["slow disk a 1000x"] })).toBe(false);
	expect(kernelDiffers(2, { plan, lines: ["slow a 200x for 2s"] })).toBe(true);
});

test("a rule that never fired and a line that does not parse affect nothing", () => {
	expect(kernelDiffers(2, { plan, lines: ["at 9s slow a 200x", "slow gone 200x"] })).toBe(false);
});

test("ask routing affects only runs that ask a node with several services", () => {
	const mixed = tinyPlan(
		{ nodes: { a: { services: ["shell"] }, ab: { services: ["store", "files-steward"] } } },
		registryOf(),
	);
	expect(kernelDiffers(2, { plan: mixed, lines: ['ask a "ls"', "crash ab"] })).toBe(false);
	expect(kernelDiffers(2, { plan: mixed, lines: ['ask ab "drains"'] })).toBe(true);
	expect(kernelDiffers(3, { plan: mixed, lines: ['ask ab "drains"'] })).toBe(false);
});
