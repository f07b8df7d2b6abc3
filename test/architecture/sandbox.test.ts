import { expect, test } from "vitest";
import { readTree, rootDirectory } from "./files.ts";
import { buildImportGraph, type Edge, findChain } from "./import-graph.ts";
import { entryPoints } from "./import-rules.ts";

const graph = buildImportGraph(readTree(rootDirectory, ["src"], [".ts", ".tsx"]));
const isLoaded = ({ typeOnly }: Edge): boolean => !typeOnly;
const reaches = (start: string, goal: string): boolean =>
	findChain(graph, [start], (path) => path === goal, isLoaded) !== undefined;
const importersOf = (matches: (target: Edge["to"]) => boolean): readonly string[] =>
	graph.files.filter(
		(path) =>
			!/\.test\.tsx?$/.test(path) && graph.edgesOf.get(path)?.some((edge) => isLoaded(edge) && matches(edge.to)),
	);

test("every entry point that can run a node installs the sandbox", () => {
	// Node threads install it in sandbox-part.ts.
	const runners = entryPoints.filter(
		(entry) => !entry.endsWith("enter-thread.ts") && reaches(entry, "src/core/node-runtime.ts"),
	);
	expect(runners).toContain("src/main/batch/batch-thread.ts");
	expect(runners.filter((entry) => !reaches(entry, "src/main/sandbox/install.ts"))).toEqual([]);
});

test("only the command quorate test can reach the code that starts users' processes", () => {
	const folder = "src/main/processes/";
	const importers = importersOf((target) => target.kind === "file" && target.path.startsWith(folder)).filter(
		(path) => !path.startsWith(folder),
	);
	expect(importers.filter((path) => !/^src\/main\/(cli\/test\/|maelstrom\/)/.test(path))).toEqual([]);
	expect(entryPoints.filter((entry) => entry !== "src/main/cli.ts" && reaches(entry, `${folder}child.ts`))).toEqual([]);
});
