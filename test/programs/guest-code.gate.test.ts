// Also runs under Wine.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import {
	generateGuestCode,
	generateProcessRuntimeCode,
	generatePythonGuestCode,
	guestCodePath,
	processRuntimeCodePath,
	pythonGuestCodePath,
} from "../../scripts/build-guest.ts";

test("the bundled runtime matches its sources", async () => {
	expect(readFileSync(guestCodePath, "utf8") === (await generateGuestCode()), "run: node scripts/build-guest.ts").toBe(
		true,
	);
});

test("the bundled Python runtime matches its sources", () => {
	const isCurrent = readFileSync(pythonGuestCodePath, "utf8") === generatePythonGuestCode();
	expect(isCurrent, "run: node scripts/build-guest.ts").toBe(true);
});

test("the bundled runtime of Python processes matches its sources", () => {
	const isCurrent = readFileSync(processRuntimeCodePath, "utf8") === generateProcessRuntimeCode();
	expect(isCurrent, "run: node scripts/build-guest.ts").toBe(true);
});
