import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { areAnswersOff } from "./answer-policy.ts";

test.each([
	["checkout", "checkout/answers-off.txt", true],
	["portable/program", "portable/answers-off.txt", true],
	["portable/program", "portable/answers-off.txt.txt", true],
	["desktop/resources/app.asar", "desktop/resources/answers-off", true],
	["checkout", "data/Quorate/answers-off.txt", true],
	["checkout", "answers-off.txt", false],
])("with the program in %s, %s turns answers off: %s", (program, marker, isOff) => {
	const root = mkdtempSync(join(tmpdir(), "quorate-policy-"));
	onTestFinished(() => rmSync(root, { recursive: true }));
	const installation = {
		folder: join(root, program),
		platform: "win32",
		env: { ProgramData: join(root, "data"), QUORATE_ANSWERS: "on" },
	} as const;
	expect(areAnswersOff(installation)).toBe(false);
	mkdirSync(dirname(join(root, marker)), { recursive: true });
	writeFileSync(join(root, marker), "");
	expect(areAnswersOff(installation)).toBe(isOff);
});
