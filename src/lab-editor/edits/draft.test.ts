import { expect, test } from "vitest";
import type { FieldType, LabEdit } from "../model.ts";
import { readOutline } from "../outline.ts";
import { applyEdit } from "./apply-edit.ts";

function edited(text: string, edit: LabEdit): string {
	const result = applyEdit(text, edit);
	return result.isApplied ? result.text : `refused: ${result.code}`;
}

const set = (path: string, value: unknown): LabEdit => ({ kind: "set", path: pathOf(path), value: value as never });
const remove = (path: string): LabEdit => ({ kind: "remove", path: pathOf(path) });
const pathOf = (path: string) => path.split(".").map((segment) => (/^\d+$/.test(segment) ? Number(segment) : segment));
const typed = (path: string, input: string, kind: string): LabEdit => ({
	kind: "setField",
	path: pathOf(path),
	input,
	type: { kind } as FieldType,
});

const cases: readonly (readonly [claim: string, before: string, edit: LabEdit, after: string])[] = [
	["a value keeps its spacing and comment", "a:   1   # why\nb: 2\n", set("a", 5), "a:   5   # why\nb: 2\n"],
	["a string keeps its quotation marks", "a: 'x'\nb: \"y\"\n", set("a", "it's"), "a: 'it''s'\nb: \"y\"\n"],
	["an omitted value goes before the comment", "a: # why\nb: 2\n", set("a", 1), "a: 1 # why\nb: 2\n"],
	[
		"a folded text keeps the comment of its header",
		"a: >- # why\n  long\n  text\nb: 2\n",
		set("a", "x"),
		"a: x # why\nb: 2\n",
	],
	[
		"missing parents are created",
		"a:\n  b: 1 # why\n# next\nc: 2\n",
		set("a.d.e", "5ms"),
		"a:\n  b: 1 # why\n  d:\n    e: 5ms\n# next\nc: 2\n",
	],
	["a flow map stays a flow map", "a: { b: 1 } # why\n", set("a.c", "web-{n}"), 'a: { b: 1, c: "web-{n}" } # why\n'],
	[
		"a flow list with a line per item gets another line",
		"a: [\n  x # why\n  ]\n",
		set("a.1", "y"),
		"a: [\n  x, # why\n  y\n  ]\n",
	],
	[
		"a new item has the style of its neighbour",
		"a:\n  - { b: 1 }\n",
		set("a.1", { b: 2 }),
		"a:\n  - { b: 1 }\n  - { b: 2 }\n",
	],
	["new lists follow the file's indentation", "a:\n- b: 1\n", set("a.0.c", [{ d: 1 }]), "a:\n- b: 1\n  c:\n  - d: 1\n"],
	[
		"an empty list becomes a block list",
		"a: [] # why\nb: 1\n",
		set("a.0", { c: 1, d: 2 }),
		"a: # why\n  - c: 1\n    d: 2\nb: 1\n",
	],
	[
		"a new section goes in its customary place",
		"nodes: []\nchecks: []\n",
		set("links.0", { a: 1 }),
		"nodes: []\n\nlinks:\n  - a: 1\nchecks: []\n",
	],
	["CRLF and a missing final line break are kept", "a: 1\r\nb: 2", set("c", 3), "a: 1\r\nb: 2\r\nc: 3"],
	[
		"invisible characters and no-break spaces are kept",
		"\ufeffa:\u00a01\u200b\nb: 2\n",
		set("b", 3),
		"\ufeffa:\u00a01\u200b\nb: 3\n",
	],
	[
		"a removed item leaves the comments around it",
		"a:\n  # one\n  - x\n  # two\n  - y\n",
		remove("a.0"),
		"a:\n  # one\n  # two\n  - y\n",
	],
	["the last item leaves an empty list", "a: # why\n  - x\nb: 1\n", remove("a.0"), "a: [] # why\nb: 1\n"],
	["the next key moves up to the dash", "a:\n  - b: 1\n    c: 2\n", remove("a.0.b"), "a:\n  - c: 2\n"],
	["a flow item goes with its comma", "a: { b: 1, c: 2 }\n", remove("a.c"), "a: { b: 1 }\n"],
	[
		"a moved item takes its comments along",
		"a:\n  - x # one\n  # two\n  - y\n",
		{ kind: "reorder", path: ["a", 1], toIndex: 0 },
		"a:\n  # two\n  - y\n  - x # one\n",
	],
	["typed text stays text", "title: x\n", typed("title", "true", "text"), 'title: "true"\n'],
	["typed YAML syntax stays text", "title: x\n", typed("title", "a: [b] # c", "text"), 'title: "a: [b] # c"\n'],
	["a duration without a unit is not taken as microseconds", "a: 1s\n", typed("a", "200", "duration"), 'a: "200"\n'],
	["a number field writes a number", "a: x\n", typed("a", " 0.5 ", "number"), "a: 0.5\n"],
	["an ambiguous number stays as typed", "a: 1\n", typed("a", "1.000", "integer"), 'a: "1.000"\n'],
	["names are split into a list", "a: x\n", typed("a", "web-1, web-2", "nodes"), "a: [web-1, web-2]\n"],
	[
		"weights become a map",
		"a: { b: 1 }\n",
		typed("a.c", "web-1: 2, /x: 1", "weights"),
		"a: { b: 1, c: { web-1: 2, /x: 1 } }\n",
	],
	[
		"clearing a field removes maps that become empty",
		"a:\n  - b: 1\n    clock:\n      jump: { by: 1s }\n",
		typed("a.0.clock.jump.by", "", "duration"),
		"a:\n  - b: 1\n",
	],
	["a key in capitals is changed, not added again", "Duration: 1s\n", set("duration", "2s"), "Duration: 2s\n"],
	["a decimal comma is replaced with its number", "a: { b: 0,5s, c: 1 }\n", set("a.b", "2s"), "a: { b: 2s, c: 1 }\n"],
	["a word processor's list can be extended", "a:\n  – “x y”\n", set("a.1", "z"), "a:\n  – “x y”\n  - z\n"],
	["unreadable text is not edited", "a: [1\n", set("b", 1), "refused: unreadable"],
	["a value is not replaced to make room for a key", "a: 1\n", set("a.b", 1), "refused: invalid-value"],
	["a stale selection creates no entry", "nodes: []\n", set("nodes.0.cores", 1), "refused: not-found"],
];

test.each(cases)("%s", (_claim, before, edit, after) => {
	expect(edited(before, edit)).toBe(after);
});

test.each([
	"",
	" a ",
	"null",
	"~",
	"0x10",
	"1e3",
	"- a",
	"@east",
	"*a",
	"a\nb",
	"a\u00a0b\u200b",
	"a,b",
	"'",
	'"\\',
	"%",
	"a:",
	"😀",
	"\ud800",
])("the text %j is read back unchanged in block and flow style", (value) => {
	const text = edited(edited("a: x\nb: [y]\n", set("a", value)), set("b.0", value));
	expect(readOutline(text)?.data).toEqual({ a: value, b: [value] });
});
