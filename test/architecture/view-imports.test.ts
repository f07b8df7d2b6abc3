import { expect, test } from "vitest";
import { readTree, rootDirectory } from "./files.ts";
import { buildImportGraph } from "./import-graph.ts";

test("views do not import the lesson page, which passes them what they need as props", () => {
	const edges = [...buildImportGraph(readTree(rootDirectory, ["src/renderer/views"], [".ts", ".tsx"])).edgesOf.values()].flat();
	expect(edges.length).toBeGreaterThan(100);
	const lessonImports = edges.filter(({ to }) => "path" in to && to.path.startsWith("src/renderer/lesson/"));
	expect(lessonImports.map(({ from, line }) => `${from}:${line}`)).toEqual([]);
});
