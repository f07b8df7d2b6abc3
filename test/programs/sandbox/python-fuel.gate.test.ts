// Also runs under Wine.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { measurePythonFuel } from "../../support/programs/python-fuel.ts";

test("the interpreter counts as in 0.8.0, to the unit of fuel, so stored runs and marks stay", () => {
	const released = JSON.parse(readFileSync(new URL("../../fixtures/python-fuel.json", import.meta.url), "utf8"));
	expect(measurePythonFuel()).toEqual(released);
});
