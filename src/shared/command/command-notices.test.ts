import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { commandAsGiven, commandNotice, watchdogNotice } from "./command-notices.ts";

const plan = labPlan("fifty-servers");
const names = plan.nodes.map(({ name }) => name);
const [first, ...others] = names;

test("a partition is confirmed with the size of a large group", () => {
	const line = `partition {${first}} {${others.join(" ")}}`;
	const groups = `${first} cannot reach ${others.length} other nodes`;
	expect(commandNotice(line, plan)).toBe(`Partition: ${groups}`);
	expect(commandNotice(`${line} for 2s`, plan)).toBe(`Partition for 2 s: ${groups}`);
});

test("a long command keeps its beginning and its duration", () => {
	expect(commandNotice(`crash ${names.join(" ")} for 2s`, plan)).toMatch(/^crash .{10,30} … for 2s$/);
	expect(commandNotice(`crash ${first}`, plan)).toBe(`crash ${first}`);
});

test.each([
	["hung", "its program did not respond"],
	["outOfMemory", "it used too much memory"],
])("the watchdog's reason %s is explained", (reason, text) =>
	expect(watchdogNotice(`halt ${first} incarnation 1 step 2 ${reason}`, plan)).toContain(
		`The watchdog stopped ${first} because ${text}.`,
	),
);

test("a typed line and the start of a spare are named as the user gave them", () => {
	const computer = labPlan("one-computer");
	const lines = ['ask laptop "df"', "restart b5", "restart b1"];
	expect(lines.map((line) => commandAsGiven(line, computer))).toEqual(["df", "switch on b5", "restart b1"]);
});
