/** Properties of the lab editor's model on every shipped lab. `QUORATE_SEEDS=50` tries more cases for each. */
import { history, undo } from "@codemirror/commands";
import { EditorState } from "@codemirror/state";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import { fieldGroups } from "../../../src/lab-editor/forms/fields.ts";
import type { LabEdit, Outline } from "../../../src/lab-editor/model.ts";
import { outlinePlan } from "../../../src/lab-editor/outline-plan.ts";
import { paletteParts } from "../../../src/lab-editor/palette/palette.ts";
import { toEditorText, toFileText } from "../../../src/lab-editor/text/code-mirror-text.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Path } from "../../../src/shared/lab/problems.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labIds, labPlan, labText } from "../../support/runs/lab-run.ts";
import { catalogue, edit, linksOf, outlineOf } from "./editing.ts";

const numRuns = Number(process.env.QUORATE_SEEDS ?? 1);
const numbers = fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity });
type Choose = <Item>(items: readonly Item[]) => Item;

async function forSeeds(seed: number, check: (choose: Choose) => void): Promise<void> {
	const property = fc.property(numbers, (stream) => {
		check((items) => items[stream.next().value! % items.length] as never);
	});
	await fc.assert(property, { seed, numRuns, endOnFailure: true });
}

function pathsIn(value: unknown, path: Path = []): readonly Path[] {
	if (typeof value !== "object" || value === null) return [];
	const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
	return entries.flatMap(([key, item]) => [[...path, key], ...pathsIn(item, [...path, key])]);
}

const values = [
	7,
	true,
	"5ms",
	"a: b # c",
	"web-{n}",
	`\${x}`,
	"",
	[1, 2],
	[],
	{},
	{ a: { b: "x, y" } },
	[{ a: 1 }, "two words"],
];

function randomEdit({ data, entries, vertices, edges }: Outline, choose: Choose): LabEdit {
	const { path } = choose(entries);
	const node = choose(vertices);
	return choose<LabEdit>([
		{ kind: "set", path: choose(pathsIn(data)), value: choose(values) },
		{ kind: "remove", path },
		{ kind: "reorder", path, toIndex: 0 },
		{ kind: "rename", path, name: choose(["alpha", "beta"]) },
		{ kind: "setCount", path: node?.entry.path ?? path, count: choose([1, 2, 4]) },
		{ kind: "addPart", part: choose(paletteParts).kind, position: [0.3, 0.4] },
		{
			kind: "addService",
			path: node?.entry.path ?? path,
			service: choose(["crowd", "web-server", "store", "elections", "cart-server"]),
		},
		{ kind: "move", name: node?.name ?? "", position: [0.7, 0.1] },
		{ kind: "move", name: node?.name ?? "", position: [0.2, 0.9], isAlone: true },
		{ kind: "removeVertex", name: node?.name ?? "" },
		{ kind: "setRegion", names: [node?.name ?? ""], region: choose(vertices)?.region },
		{ kind: "connect", between: [node?.name ?? "", choose(vertices)?.name ?? ""] },
		{ kind: "disconnect", between: choose(edges)?.between ?? ["", ""] },
		{ kind: "addScenario", lines: ["5s heal all"] },
		{ kind: "addCheck" },
		{ kind: "addParameter" },
	]);
}

/** The lab with a numbered comment on every line that is outside a folded text. */
function commented(text: string): string {
	return text.replaceAll(/^ *(?:- |\w+:).*$/gm, (line, offset) => `${line} # note ${offset}.`);
}

/** A plan without the names of its vertices, which a rename changes. */
function structureOf({ nodes, links, story }: Plan): unknown {
	const wordCounts = story.map(({ line }) => line.split(" ").length);
	return {
		nodes: nodes.map(({ role, region }) => [role, region]),
		links: links.map(({ name: _name, ...link }) => link),
		wordCounts,
	};
}

describe.each(labIds.map((lab, seed) => ({ lab, seed })))("$lab", ({ lab, seed }) => {
	const original = labText(lab);
	const restyled = [
		stringify(parse(original), { indent: 4, indentSeq: false }),
		stringify(parse(original), { collectionStyle: "flow" }),
	];

	test("the check finds no error and no trap", () => {
		expect(checkLab({ text: original, services: registry.values() }).problems).toEqual([]);
	});

	test("the outline has the compiler's nodes and links", () => {
		const shapeOf = ({ nodes, switches, links }: Plan) => [
			nodes.map(({ name, position }) => [name, position]),
			switches,
			links.map(({ name }) => name),
		];
		expect(shapeOf(outlinePlan(outlineOf(original)))).toEqual(shapeOf(labPlan(lab)));
	});

	test("edits that change no value change no byte", async () => {
		const outline = outlineOf(original);
		await forSeeds(seed, (choose) => {
			const { path } = choose(outline.entries);
			const { fields } = choose(
				fieldGroups(outline, choose(outline.entries), catalogue).filter((group) => group.fields.length > 0),
			);
			const field = choose(fields);
			const sections = Object.entries(parse(original)).map(
				([key, value]) => ({ kind: "set", path: [key], value }) as LabEdit,
			);
			const reorder: LabEdit = { kind: "reorder", path, toIndex: path[1] as number };
			expect(edit(original, choose(sections), reorder, { kind: "setField", ...field })).toBe(original);
		});
	});

	test("setting or removing a value changes only that value, and keeps the comments outside it", async () => {
		await forSeeds(seed, (choose) => {
			const text = choose([commented(original), commented(original).replaceAll("\n", "\r\n"), ...restyled]);
			const outline = outlineOf(text);
			for (let step = 0; step < 3; step++) {
				const expected = structuredClone(outline.data);
				const path = choose(pathsIn(expected).filter(({ length }) => length > 2));
				const parent = path
					.slice(0, -1)
					.reduce<unknown>((value, key) => (value as Record<string, unknown>)[key], expected) as never[];
				const key = path.at(-1) as number;
				const value = choose([...values, undefined, undefined, undefined]);
				if (value !== undefined) parent[key] = value as never;
				else if (Array.isArray(parent)) parent.splice(key, 1);
				else delete parent[key];
				const result = edit(text, value === undefined ? { kind: "remove", path } : { kind: "set", path, value });
				// A generated sentence follows its condition.
				if (path[0] === "checks" && path[2] === "expression")
					Object.assign(parent, { shows: parse(result).checks[path[1] as number].shows });
				expect(parse(result)).toEqual(expected);
				expect(/(?<!\r)\n/.test(result)).toBe(!text.includes("\r"));
				const { from, to } = outline.rangeOf(path);
				// A removed value takes the comments on its own lines along.
				const outside = text.slice(0, from).replace(/[^\n]*\n?[ ]*$/, "") + text.slice(text.indexOf("\n", to));
				expect((outside.match(/# note \d+\./g) ?? []).filter((comment) => !result.includes(comment))).toEqual([]);
			}
		});
	});

	test("a renamed node, group or region leaves the lab the same in all but names", async () => {
		await forSeeds(seed, (choose) => {
			const { path } = choose(outlineOf(original).vertices).entry;
			const result = applyEdit(original, { kind: "rename", path, name: "renamed" }, catalogue);
			if (!result.isApplied) return expect(["in-use", "parameterised"]).toContain(result.code);
			expect(structureOf(labPlan(lab, {}, result.text))).toEqual(structureOf(labPlan(lab)));
		});
	});

	test("disconnecting a pair removes exactly its link", async () => {
		await forSeeds(seed, (choose) => {
			const edge = choose(outlineOf(original).edges);
			const result = applyEdit(original, { kind: "disconnect", between: edge.between }, catalogue);
			if (!result.isApplied) return expect(result.message).toMatch(/parameter|region|direction/);
			expect(linksOf(result.text)).toEqual(
				linksOf(original).filter((link) => link !== edge.between.toSorted().join(" ")),
			);
		});
	});

	test("random edits followed by undo restore the bytes", async () => {
		await forSeeds(seed, (choose) => {
			const lineBreaks = choose([["\n"], ["\r\n"], ["\n", "\r\n"]]);
			const file = choose([original, original, ...restyled]).replaceAll("\n", () => choose(lineBreaks));
			let state = EditorState.create({ doc: toEditorText(file), extensions: history() });
			for (let step = 0; step < 4; step++) {
				const text = state.doc.toString();
				const result = applyEdit(text, randomEdit(outlineOf(text), choose), catalogue);
				if (!result.isApplied) {
					expect(result.message).not.toContain("cannot change this part");
					continue;
				}
				state = state.update({ changes: result.changes }).state;
				expect(state.doc.toString()).toBe(result.text);
			}
			while (undo({ state, dispatch: (transaction) => (state = transaction.state) }));
			expect(toFileText(state.doc.toString(), file)).toBe(file);
		});
	});
});

test("changed lines get the file's usual line break, and other lines keep theirs", () => {
	expect(toFileText("a\nnew\nb\nc\n", "a\r\nb\nc\r\n")).toBe("a\r\nnew\r\nb\nc\r\n");
});
