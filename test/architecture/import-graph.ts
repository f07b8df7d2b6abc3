/** Builds the module import graph and finds import chains and cycles in it. The rules are in import-rules.ts. */
import { builtinModules } from "node:module";
import { posix } from "node:path";
import type { FileTree } from "./files.ts";
import { parseImports } from "./imports.ts";

export interface Edge {
	readonly from: string;
	readonly line: number;
	readonly typeOnly: boolean;
	readonly to:
		| { readonly kind: "file"; readonly path: string }
		| { readonly kind: "missing"; readonly path: string }
		| { readonly kind: "builtin"; readonly name: string }
		| { readonly kind: "package"; readonly name: string; readonly specifier: string }
		| { readonly kind: "computed" };
}

export interface ImportGraph {
	readonly files: readonly string[];
	readonly edgesOf: ReadonlyMap<string, readonly Edge[]>;
}

const builtins = new Set(builtinModules);

function resolveTarget(
	from: string,
	specifier: string | undefined,
	tree: FileTree,
	assets: ReadonlySet<string>,
): Edge["to"] {
	if (specifier === undefined) return { kind: "computed" };
	if (specifier.startsWith(".")) {
		const path = posix.join(posix.dirname(from), specifier.replace(/\?.*$/, ""));
		return { kind: tree.has(path) || assets.has(path) ? "file" : "missing", path };
	}
	const unprefixed = specifier.replace(/^node:/, "");
	if (specifier.startsWith("node:") || builtins.has(unprefixed)) return { kind: "builtin", name: unprefixed };
	const name = specifier
		.split("/")
		.slice(0, specifier.startsWith("@") ? 2 : 1)
		.join("/");
	return { kind: "package", name, specifier };
}

/** @param assets importable files that are not modules (style sheets, images) */
export function buildImportGraph(tree: FileTree, assets: ReadonlySet<string> = new Set()): ImportGraph {
	const edgesOf = new Map<string, readonly Edge[]>();
	for (const [from, text] of tree) {
		edgesOf.set(
			from,
			parseImports(from, text).map(({ specifier, line, typeOnly }) => ({
				from,
				line,
				typeOnly,
				to: resolveTarget(from, specifier, tree, assets),
			})),
		);
	}
	return { files: [...tree.keys()], edgesOf };
}

/**
 * Returns the shortest import chain from any start to a goal module, including both ends.
 * @param shouldFollow selects the edges to traverse; all by default
 */
export function findChain(
	graph: ImportGraph,
	starts: readonly string[],
	isGoal: (path: string) => boolean,
	shouldFollow: (edge: Edge) => boolean = () => true,
): readonly string[] | undefined {
	const predecessors = new Map<string, string | undefined>(starts.map((start) => [start, undefined]));
	for (const path of predecessors.keys()) {
		if (isGoal(path)) return reconstructPath(predecessors, path);
		for (const edge of graph.edgesOf.get(path) ?? []) {
			if (edge.to.kind === "file" && shouldFollow(edge) && !predecessors.has(edge.to.path))
				predecessors.set(edge.to.path, path);
		}
	}
	return undefined;
}

function reconstructPath(predecessors: ReadonlyMap<string, string | undefined>, last: string): readonly string[] {
	const chain: string[] = [];
	for (let path: string | undefined = last; path !== undefined; path = predecessors.get(path)) chain.unshift(path);
	return chain;
}

/** The modules that are in a cycle or import one, directly or not. Takes linear time, unlike a search from each. */
function findModulesAboveCycles(graph: ImportGraph): readonly string[] {
	const isAboveCycle = new Map<string, boolean>();
	const visit = (path: string): boolean => {
		const known = isAboveCycle.get(path);
		if (known !== undefined) return known;
		// Only a cycle leads back here before the answer is known.
		isAboveCycle.set(path, true);
		const answer = (graph.edgesOf.get(path) ?? []).some(({ to }) => to.kind === "file" && visit(to.path));
		isAboveCycle.set(path, answer);
		return answer;
	};
	return graph.files.filter(visit);
}

/** Returns the shortest cycle through each module, without duplicates. Each cycle ends with its first module. */
export function findCycles(graph: ImportGraph): readonly (readonly string[])[] {
	const cycles = new Map<string, readonly string[]>();
	for (const file of findModulesAboveCycles(graph)) {
		const importedFiles = (graph.edgesOf.get(file) ?? []).flatMap((edge) =>
			edge.to.kind === "file" ? [edge.to.path] : [],
		);
		const returnChain = findChain(graph, importedFiles, (path) => path === file);
		const cycleKey = [...(returnChain ?? [])].sort().join(" ");
		if (returnChain && !cycles.has(cycleKey)) cycles.set(cycleKey, [file, ...returnChain]);
	}
	return [...cycles.values()];
}
