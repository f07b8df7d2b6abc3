import { expect, test } from "vitest";
import { labText } from "../../../../test/support/runs/lab-run.ts";
import { describeLab } from "../../../shared/lab/compile.ts";
import { incidentLines } from "./incident-text.ts";

const text = labText("github-2018");

test("the text fits the terminal, and names the source and the variant with the fix", () => {
	const lines = incidentLines(describeLab(text), 80);
	expect(lines.filter((line) => line.length > 80)).toEqual([]);
	expect(lines.join(" ")).toMatch(/^What happened: On 21 .* --variant same-region .* simplified: .* Source: https:/);
});

test("control characters of a lab do not reach the terminal", () => {
	const lines = incidentLines(describeLab(text.replace(/fix: >-\n.*/, 'fix: "a\\e[2Jb"')), 80);
	expect(lines).toContain("The fix: a [2Jb To try it: --variant same-region");
});

test("an ordinary lab has no such text", () => {
	expect(incidentLines(describeLab(labText("ping")), 80)).toEqual([]);
});
