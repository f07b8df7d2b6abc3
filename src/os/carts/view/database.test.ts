import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { roleChanged } from "../../database/fact-names.ts";
import { readDatabaseAccess } from "./database.ts";

test("a database with a primary needs no majority, and stops without its primary", () => {
	const propsFor = factTableBuilder({ a: ["db-server"], b: ["db-server"], c: ["db-server"] });
	const view = { epoch: 1, version: 1, primary: "a", inSync: ["a"], shard: "main", isRefusing: false, isBlank: false };
	const facts = [
		["a", roleChanged, { ...view, role: "primary" }],
		["b", roleChanged, { ...view, role: "replica" }],
	] as const;
	expect(readDatabaseAccess(propsFor(facts, { down: ["b", "c"] }))).toEqual({ kind: "primaries", names: ["a"] });
	expect(readDatabaseAccess(propsFor(facts, { down: ["a"] }))).toEqual({ kind: "noPrimary" });
});
