/** The test files, and the helpers that each of them loads. */
import { posix } from "node:path";
import { type FileTree, isTestFile, readTree, rootDirectory } from "../architecture/files.ts";

export interface TestFile {
	/** Relative to the repository, with forward slashes. */
	readonly path: string;
	/** The file itself, and the paths that it imports, directly or through other files of the tests. */
	readonly loads: ReadonlySet<string>;
	readonly text: string;
}

export function tierOf(path: string): "fast" | "gate" | "slow" {
	if (path.includes(".gate.test.")) return "gate";
	return path.includes(".slow.test.") ? "slow" : "fast";
}

/** The tests and their helpers. The product's code imports neither. */
export function readTestTree(): FileTree {
	const tree = readTree(rootDirectory, ["src", "test"], [".ts", ".tsx"]);
	return new Map([...tree].filter(([path]) => isTestFile(path)));
}

/** Specifiers of the imports that load something. Parsing every test for them would take seconds. */
export function importsOf(text: string): readonly string[] {
	return [...text.matchAll(/^import (?!type )[^";]*"([^"]+)";$/gm)].map(([, specifier = ""]) => specifier);
}

export function listTestFiles(tree: FileTree = readTestTree()): readonly TestFile[] {
	const importedPaths = new Map(
		[...tree].map(([path, text]) => [path, importsOf(text).map((to) => posix.join(posix.dirname(path), to))]),
	);
	const testPaths = [...tree.keys()].filter((path) => /\.test\.tsx?$/.test(path));
	return testPaths.map((path) => {
		const loads = new Set([path]);
		for (const file of loads) for (const imported of importedPaths.get(file) ?? []) loads.add(imported);
		return { path, loads, text: tree.get(path) ?? "" };
	});
}
