// Also runs under Wine.
/**
 * Golden tests for the Raft scripts in test/simulator/scenarios/raft, which hold actions and expected results.
 * `UPDATE_GOLDEN=1 npm test raft-scenarios` regenerates them; review the diff before
 * committing.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { playScript } from "../../support/services/raft-scenario.ts";

const folder = new URL("../scenarios/raft/", import.meta.url);
const scripts = readdirSync(folder).filter((name) => name.endsWith(".txt"));

test.each(scripts)("%s matches its expected output", (name) => {
	const file = new URL(name, folder);
	const expected = readFileSync(file, "utf8");
	const actual = playScript(expected);
	if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, actual);
	else expect(actual).toBe(expected);
});
