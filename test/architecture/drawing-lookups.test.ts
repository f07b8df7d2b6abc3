/**
 * In drawing code, a lookup that cannot miss uses `required`, and one that can handles undefined. A cast or an index
 * of -1 would turn a bug into a wrong picture.
 */
import { expect, test } from "vitest";
import { isTestFile, readTree, rootDirectory } from "./files.ts";
import { parseModule } from "./imports.ts";

interface SyntaxNode {
	readonly type?: string;
	readonly start: number;
	readonly end: number;
}

/** A constant is no cast, and TypeScript cannot type the keys of an object or a decoded value. */
const allowedCast = /^(Object\.(keys|entries|fromEntries)|decodeOrNull)\(|\bas const$/;

function* nodesIn(value: unknown): Generator<SyntaxNode> {
	if (typeof value !== "object" || value === null) return;
	if ("type" in value) yield value as SyntaxNode;
	for (const child of Object.values(value)) yield* nodesIn(child);
}

function findUncheckedLookups(path: string, text: string): readonly string[] {
	return [...nodesIn(parseModule(path, text).program)].flatMap(({ type, start, end }) => {
		const code = text.slice(start, end);
		const isCast = type === "TSAsExpression" && !allowedCast.test(code);
		return isCast || (type === "LogicalExpression" && /\?\?\s+-1$/.test(code)) ? [code] : [];
	});
}

test("no drawing casts a lookup or replaces a missing value by -1", () => {
	const sources = [...readTree(rootDirectory, ["src/drawing"], [".ts"])].filter(([path]) => !isTestFile(path));
	expect(sources).not.toEqual([]);
	const found = sources.flatMap(([path, text]) => findUncheckedLookups(path, text).map((code) => `${path}: ${code}`));
	expect(found).toEqual([]);
});

test.each<[code: string, count: number]>([
	["points[0] as Point", 1],
	["(items.get(node) as Item).name", 1],
	["ends.map(toPoint) as [Point, Point]", 1],
	["vertices[nodes[0] ?? -1]", 1],
	['required(points[0], "a point")', 0],
	["[a, b] as const", 0],
	["Object.keys(sides) as Side[]", 0],
	['"as wide as Box"', 0],
])("%s has %i unchecked lookups", (code, count) => {
	expect(findUncheckedLookups("example.ts", `/** → */ use(${code});`)).toHaveLength(count);
});
