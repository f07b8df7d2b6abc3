import { expect, test } from "vitest";
import { factTableBuilder } from "../../../test/support/drawing/fact-table.ts";
import { is } from "../encoding/value-schema.ts";
import { factName } from "../fact.ts";
import { selectFacts } from "./members.ts";
import { readString } from "./values.ts";

const propsFor = factTableBuilder({ a: ["test"], b: ["test"] });

test("a fact that violates its schema is left out", () => {
	const counted = factName("test.counted", { count: is.number });
	const props = propsFor([
		["a", counted, { count: "3" }],
		["b", counted, { count: 4 }],
	]);
	expect(selectFacts(props, counted).map(({ value }) => value.count)).toEqual([4]);
});

test("a fact that is declared by its type only is selected unvalidated, and read field by field", () => {
	const greeted = factName<{ readonly text: string }>("test.greeted");
	const props = propsFor([
		["a", greeted, { text: 3 }],
		["b", greeted, { text: "hello" }],
	]);
	expect(selectFacts(props, greeted).map(({ value }) => readString(value, "text"))).toEqual(["", "hello"]);
});
