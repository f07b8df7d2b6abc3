/** What the database with a primary promises, and the cure that `quorate why` names first for each variant. */
import { expect, test } from "vitest";
import { findUnsafeSettings } from "../../../src/engine/services/unsafe-settings.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { briefly, explain } from "./explain-inline.ts";

function curesOf(lab: string, check: string, overrides: Parameters<typeof explain>[1]): readonly string[] | undefined {
	return explain(labText(lab), overrides)
		.failures.map(briefly)
		.find((failure) => failure.check === check)?.settings;
}

test.each([
	["primary-replicas", "asynchronous", "no-lost-write", "acknowledge: in-sync"],
	["primary-replicas", "replica-needed", "no-lost-write", "acknowledge: in-sync"],
	["primary-replicas", "one-replica", "no-lost-write", "acknowledge: in-sync"],
	["primary-replicas", "not-in-sync", "no-lost-write", "promote: in-sync"],
	["primary-replicas", "replica-reads", "own-writes", "readOwnWrites: on"],
	["primary-replicas", "uneven-lag", "monotonic", "monotonicReads: on"],
	["shards", "no-replicas", "readable", "copies: 2"],
	["shards", "wiped", "no-lost-write", "copies: 2"],
	["shards", "modulo", "few-moves", "placement: consistent"],
])("%s, variant %s: the first cure for %s is %s", (lab, variant, check, setting) => {
	expect(curesOf(lab, check, { variant })?.[0]).toBe(setting);
});

test("a change of the load is no cure beside a real one", () => {
	expect(curesOf("primary-replicas", "linearizable", { variant: "unconfirmed-reads" })).toEqual(["confirmReads: on"]);
});

test("two settings are changed together if neither is enough", () => {
	// db-2 leaves the in-sync set, and db-3 stays in it without the last writes.
	const typed = ["1s cut db-1 db-2", "3s crash db-3", "3500ms crash db-1", "6s restart db-3"];
	const overrides = { variant: "no-faults", typed, parameters: { acknowledge: "primary", promote: "most-advanced" } };
	expect(curesOf("primary-replicas", "no-lost-write", overrides)).toEqual(["acknowledge: in-sync, promote: in-sync"]);
});

function givenUp(lab: string, parameters: LabOverrides["parameters"], text = labText(lab)): readonly string[] {
	const uses = findUnsafeSettings(serviceTables, labPlan(lab, { parameters }, text));
	return [...new Set(uses.flatMap(({ givesUp }) => givesUp))].sort();
}

test("reads from a replica give up the guarantees that the client does not ask for", () => {
	expect(givenUp("primary-replicas", {})).toEqual([]);
	const parameters = { readFrom: "replica", readOwnWrites: "on" };
	expect(givenUp("primary-replicas", parameters)).toEqual(["db.linearizable", "db.monotonicReads"]);
});

test("the rules for acknowledgement and promotion matter only with replicas", () => {
	const text = labText("shards")
		.replace(/(acknowledge: )in-sync/g, "$1primary")
		.replace("promote: in-sync", "promote: first");
	expect(givenUp("shards", { copies: "1" }, text)).toEqual([]);
	expect(givenUp("shards", { copies: "2" }, text)).toContain("db.noLostWrite");
});
