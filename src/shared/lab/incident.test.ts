import { expect, test } from "vitest";
import { labPlan, labText } from "../../../test/support/runs/lab-run.ts";
import { describeLab } from "./compile.ts";

const text = labText("github-2018");

test("a lab's description has its incident, and the check that a variant fixes", () => {
	const { incident, variants } = describeLab(text);
	expect(incident?.happened).toMatch(/^On 21 October 2018, .* 24 hours\.$/);
	expect(variants.map(({ fixes }) => fixes)).toEqual(["no-lost-write", undefined]);
});

test("an incident does not change the plan", () => {
	const without = text.replace(/^incident:\n(?: .*\n)+/m, "");
	expect(describeLab(without).incident).toBeUndefined();
	expect(labPlan("github-2018", {}, without)).toEqual(labPlan("github-2018"));
});

test.each([
	"javascript:alert(1)",
	"file:///report.html",
	"example.com",
	"https://example.com/a b",
	"https://exämple.com",
])("the source %s is refused", (source) => {
	expect(() => describeLab(text.replace(/source: .*/, `source: "${source}"`))).toThrow("expected a web address");
});

test("a variant can fix only a check of the lab", () => {
	expect(() => describeLab(text.replace("fixes: no-lost-write", "fixes: served"))).toThrow("unknown check id: served");
});
