import { describe, expect, it } from "vitest";
import { transformModule } from "./transform-module.ts";

/** `§` marks the mistake. */
function expectErrorAtMark(path: string, marked: string): void {
	expect(transformModule(path, marked.replace("§", "")).problems).toMatchObject([{ from: marked.indexOf("§") }]);
}

describe.each(["a.js", "a.ts"])("the position of a syntax error in %s", (path) => {
	it.each([
		'node.on("a", (body) => {\n\treturn { a: §};\n});',
		'node.on("a", async (body) => {\n\tfoo(1 §2);\n});',
		'node.on("a", () => {\n\tnode.after(1, () => {\n\t\tlist.map((x) => x §x);\n\t});\n});',
		'node.on("a", () => {\n\tif (a) {\n\t\tfoo();\n}§);',
		'node.on("a", () => ({ a: 1 §b: 2 }));',
		"const ok = () => 1;\nconst f = () => {\n\tfoo();\n§",
	])("is inside the arrow function: %j", (marked) => expectErrorAtMark(path, marked));

	it.each(["foo(handle(body) §=> { a b });", "foo((1 + 2) §=> { a b });"])(
		"is at an arrow that is itself wrong: %j",
		(marked) => expectErrorAtMark(path, marked),
	);
});

it("finds a syntax error in an arrow function with types", () => {
	expectErrorAtMark("a.ts", 'node.on("a", (body: Body): { a: number; b: () => void } => {\n\treturn { a: §};\n});');
});
