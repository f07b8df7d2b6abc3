/**
 * The layering rules of docs/development/architecture.md as data, each with its reason, and the code that checks them.
 */
import { isTestFile } from "./files.ts";
import { type Edge, findChain, findCycles, type ImportGraph } from "./import-graph.ts";
import { explainLevelViolation, isUnder } from "./levels.ts";

interface Layer {
	readonly name: string;
	/** Layers and single files that this layer may import, besides itself. */
	readonly mayImport: readonly string[];
	readonly reason: string;
	/** Set for the deterministic layers and for code that runs in the window. */
	readonly forbidsNodeBuiltins: boolean;
	/** Allowed npm packages. If undefined, any declared package is allowed. */
	readonly packages?: readonly string[];
}

/** Packages that do pure computation: no clock, no I/O, no runtime code generation. */
const purePackages = [
	"@lezer/javascript",
	"@lezer/python",
	"@dagrejs/dagre",
	"@xmldom/xmldom",
	"diff",
	"image-meta",
	"marked",
	"mdast-util-directive",
	"mdast-util-from-markdown",
	"micromark-extension-directive",
	"minisearch",
	"msgpackr",
	"@noble/hashes",
	"re2js",
	"sucrase",
	"temml",
	"unbash",
	"yaml",
	"zod",
];

/** The first matching layer applies. `*` matches one folder name. */
const layers: readonly Layer[] = [
	{
		name: "src/shared",
		mayImport: [],
		reason: "every layer depends on it",
		forbidsNodeBuiltins: true,
		packages: purePackages,
	},
	{
		name: "src/drawing",
		mayImport: ["src/shared"],
		reason: "the window and the exports paint the same pictures, from plain data",
		forbidsNodeBuiltins: true,
		packages: purePackages,
	},
	{
		name: "src/lab-editor",
		mayImport: ["src/shared"],
		reason: "the window loads it, and it edits any lab, whether or not a lesson uses it",
		forbidsNodeBuiltins: true,
		packages: purePackages,
	},
	{
		name: "src/teaching",
		mayImport: ["src/lab-editor", "src/shared"],
		reason: "the window loads it, and must not depend on the kernel or the host",
		forbidsNodeBuiltins: true,
		packages: purePackages,
	},
	{
		name: "src/contract",
		mayImport: ["src/teaching", "src/drawing", "src/shared"],
		reason: "the window loads it, and must not depend on the kernel or the host",
		forbidsNodeBuiltins: true,
		packages: purePackages,
	},
	{
		name: "src/core",
		mayImport: ["src/shared"],
		reason: "the kernel is independent of services (entry points inject the registry) and of the host",
		forbidsNodeBuiltins: true,
		packages: purePackages,
	},
	{
		name: "src/engine",
		mayImport: ["src/core", "src/contract", "src/teaching", "src/drawing", "src/shared"],
		reason: "its callers pass the services, the sandbox, the executor and the hash function",
		forbidsNodeBuiltins: true,
		// The cache reads the clock only for entries that expire, and the engine has none.
		packages: [...purePackages, "lru-cache"],
	},
	{
		name: "src/os/*/fact-names.ts",
		mayImport: ["src/shared"],
		reason: "the renderer imports these files and must not load service code",
		forbidsNodeBuiltins: true,
		packages: [],
	},
	{
		name: "src/os/*/profile.ts",
		mayImport: ["src/shared", "src/os/*/fact-names.ts"],
		reason: "the renderer loads these files and must not load service code",
		forbidsNodeBuiltins: true,
		packages: [],
	},
	{
		name: "src/os/raft/electorate.ts",
		mayImport: ["src/shared", "src/os/*/fact-names.ts"],
		reason: "a view imports this file, so it must not load service code",
		forbidsNodeBuiltins: true,
		packages: [],
	},
	{
		name: "src/os/*/view",
		mayImport: ["src/shared", "src/os/*/fact-names.ts", "src/os/raft/electorate.ts"],
		reason: "the renderer imports these files and must not load service code",
		forbidsNodeBuiltins: true,
		packages: [],
	},
	{
		name: "src/os/*/captions.ts",
		mayImport: ["src/shared", "src/os/*/fact-names.ts", "src/os/*/profile.ts", "src/os/*/view"],
		reason: "the renderer loads these files and must not load service code",
		forbidsNodeBuiltins: true,
		packages: [],
	},
	{
		name: "src/os/all-profiles.ts",
		mayImport: ["src/os/*/profile.ts", "src/os/*/captions.ts"],
		reason: "the renderer loads this file and must not load service code",
		forbidsNodeBuiltins: true,
		packages: [],
	},
	{
		name: "src/os/profiles.ts",
		mayImport: ["src/shared", "src/os/all-profiles.ts"],
		reason: "the renderer imports this file and must not load service code",
		forbidsNodeBuiltins: true,
		packages: [],
	},
	{
		name: "src/os",
		mayImport: ["src/shared", "src/core/node-api.ts"],
		reason: "services reach the kernel only through the node API",
		forbidsNodeBuiltins: true,
		packages: [],
	},
	{
		name: "src/main",
		mayImport: [
			"src/engine",
			"src/os",
			"src/core",
			"src/contract",
			"src/teaching",
			"src/lab-editor",
			"src/drawing",
			"src/shared",
		],
		reason: "the renderer and the preload script run in other processes",
		forbidsNodeBuiltins: false,
	},
	{
		name: "src/preload",
		mayImport: ["src/contract", "src/shared"],
		reason: "it exposes the transport and nothing else",
		forbidsNodeBuiltins: true,
		packages: ["electron"],
	},
	{
		name: "src/renderer",
		mayImport: [
			"src/contract",
			"src/teaching",
			"src/lab-editor",
			"src/drawing",
			"src/shared",
			"src/os/*/fact-names.ts",
			"src/os/*/view",
			"src/os/profiles.ts",
			"docs/reference/glossary.md",
			"resources/programs/quorate.d.ts",
			"resources/programs/quorate.pyi",
		],
		reason: "the UI is derived from the event log and must not depend on the kernel or the host",
		forbidsNodeBuiltins: true,
	},
];

interface RestrictedImport {
	readonly name: string;
	readonly kind: "package" | "builtin";
	readonly allowedIn: RegExp;
	readonly reason: string;
}

const restrictedImports: readonly RestrictedImport[] = [
	{
		name: "better-sqlite3",
		kind: "package",
		allowedIn: /^src\/main\/database\/database\.ts$/,
		reason: "database.ts wraps all SQLite access and its errors",
	},
	{
		name: "worker_threads",
		kind: "builtin",
		allowedIn: /^src\/main\/(threads\/|(teaching\/)?[a-z-]+\/[a-z-]+-(thread|client)\.ts$)/,
		reason:
			"threading is confined to src/main/threads and to each thread's entry file and client, so that results cannot depend on it",
	},
	{
		name: "electron",
		kind: "package",
		allowedIn: /^src\/(main\/electron\.ts|main\/desktop\/|preload\/)/,
		reason: "Quorate also runs without Electron, as a web host and as a CLI",
	},
];

/** Packages that an entry point must not load, even transitively. Type-only imports load nothing. */
const forbiddenPackages: readonly { readonly entry: string; readonly name: string; readonly reason: string }[] = [
	{ entry: "src/main/cli.ts", name: "electron", reason: "the CLI must run without Electron installed" },
	{
		entry: "src/main/threads/enter-thread.ts",
		name: "better-sqlite3",
		reason: "hundreds of node threads start at once, and none opens a database",
	},
	{
		entry: "src/main/cli/standby-cluster.ts",
		name: "msgpackr",
		reason: "the cluster thread must start before the simulator is loaded",
	},
	{
		entry: "src/main/cli/standby-pool.ts",
		name: "msgpackr",
		reason: "the pool's threads must start before the simulator is loaded",
	},
	{ entry: "src/main/web.ts", name: "electron", reason: "the web host must run without Electron installed" },
	{
		entry: "src/main/simulation/cluster-thread.ts",
		name: "better-sqlite3",
		reason: "the kernel must not block on disk I/O; the recorder thread does the writing",
	},
];

/** Entry points. The import chain in a violation message starts at one of them. */
export const entryPoints = [
	"src/main/cli.ts",
	"src/main/electron.ts",
	"src/main/web.ts",
	"src/main/one-file/loader.ts",
	"src/main/one-file/worker.ts",
	"src/main/simulation/cluster-thread.ts",
	"src/main/threads/nodes/supervisor-thread.ts",
	"src/main/threads/enter-thread.ts",
	"src/main/session-store/recorder-thread.ts",
	"src/main/log-queries/reader-thread.ts",
	"src/main/teaching/progress/progress-thread.ts",
	"src/main/pictures/picture-thread.ts",
	"src/main/teaching/assignment/work-thread.ts",
	"src/main/batch/batch-thread.ts",
	"src/main/sandbox/module-thread.ts",
	"src/preload/index.ts",
	"src/renderer/main.tsx",
];

/**
 * Runtime packages that are declared as devDependencies because users need not install them: the packager provides
 * Electron, and the build bundles the others into out/.
 */
export const bundledPackages = new Set([
	"@bokuweb/zstd-wasm",
	"@codemirror/autocomplete",
	"@codemirror/commands",
	"@codemirror/lang-javascript",
	"@codemirror/lang-python",
	"@codemirror/lang-markdown",
	"@codemirror/lang-yaml",
	"@codemirror/language",
	"@codemirror/lint",
	"@codemirror/search",
	"@codemirror/state",
	"@codemirror/view",
	"@dagrejs/dagre",
	"@fontsource-variable/ibm-plex-sans",
	"@fontsource/ibm-plex-mono",
	"@lezer/highlight",
	"@lezer/javascript",
	"@lezer/python",
	"@noble/hashes",
	"@radix-ui/react-dialog",
	"@radix-ui/react-dropdown-menu",
	"@radix-ui/react-tabs",
	"@sqlite.org/sqlite-wasm",
	"@tanstack/react-virtual",
	"@xmldom/xmldom",
	"buffer",
	"canvaskit-wasm",
	"commander",
	"csv-parse",
	"cytoscape",
	"diff",
	"electron",
	"fflate",
	"gifenc",
	"image-meta",
	"lru-cache",
	"lucide-react",
	"marked",
	"mdast-util-directive",
	"mdast-util-from-markdown",
	"micromark-extension-directive",
	"minisearch",
	"msgpackr",
	"pathe",
	"react",
	"react-dom",
	"read-excel-file",
	"re2js",
	"sucrase",
	"temml",
	"uplot",
	"write-excel-file",
	"ws",
	"unbash",
	"yaml",
	"yauzl",
	"zod",
]);

export interface Manifest {
	readonly dependencies: Readonly<Record<string, string>>;
	readonly devDependencies: Readonly<Record<string, string>>;
}

export interface Violation {
	/** The import chain from an entry point to the offending import, or the cycle itself. */
	readonly chain: readonly string[];
	/** `path:line`, or the path alone. */
	readonly location: string;
	readonly problem: string;
	readonly reason: string;
}

function layerOf(path: string): Layer | undefined {
	return layers.find(({ name }) => isUnder(path, name));
}

function describeTarget({ to }: Edge): string {
	switch (to.kind) {
		case "builtin":
			return `node:${to.name}`;
		case "package":
			return to.specifier;
		case "computed":
			return "a computed specifier";
		default:
			return to.path;
	}
}

type Finding = Pick<Violation, "problem" | "reason">;

function checkFileImport(
	edge: Edge & { to: { kind: "file" | "missing" } },
	layer: Layer | undefined,
): Finding | undefined {
	const { from, to } = edge;
	if (to.kind === "missing")
		return {
			problem: `imports ${to.path}, which does not exist`,
			reason: "a relative import must name an existing file, including its extension",
		};
	if (isTestFile(from)) return undefined;
	// Benchmark and screenshot scripts may use the test helpers that drive the window.
	const isHelperImport = !from.startsWith("src/") && !to.path.includes(".test.");
	if (isTestFile(to.path) && !isHelperImport)
		return { problem: `imports the test ${to.path}`, reason: "production code must not depend on tests" };
	if (!layer) return undefined;
	if (isUnder(to.path, layer.name)) {
		const reason = explainLevelViolation({ from, to: to.path });
		return reason === undefined ? undefined : { problem: `imports ${to.path}`, reason };
	}
	if (layer.mayImport.some((allowed) => isUnder(to.path, allowed))) return undefined;
	const allowed = layer.mayImport.length > 0 ? `only ${layer.mayImport.join(" and ")}` : "nothing outside itself";
	return { problem: `imports ${to.path}`, reason: `${layer.name} may import ${allowed}: ${layer.reason}` };
}

function checkPackageImport(
	edge: Edge & { to: { kind: "package" } },
	layer: Layer | undefined,
	manifest: Manifest,
): Finding | undefined {
	const { from, to, typeOnly } = edge;
	const problem = `imports ${to.specifier}`;
	const isProductCode = from.startsWith("src/") && !isTestFile(from);
	const isShipped = to.name in manifest.dependencies || bundledPackages.has(to.name);
	const isDeclared = to.name in manifest.dependencies || to.name in manifest.devDependencies;
	if (!isDeclared) return { problem, reason: "package.json does not declare it" };
	if (!isProductCode) return undefined;
	if (!isShipped && !typeOnly)
		return { problem, reason: "production code may import a devDependency only if bundledPackages lists it" };
	if (layer?.packages && !layer.packages.includes(to.name)) {
		return {
			problem,
			reason: `${layer.name} may use ${layer.packages.length > 0 ? `only the packages ${layer.packages.join(", ")}` : "no package"}`,
		};
	}
	return undefined;
}

function checkImport(edge: Edge, manifest: Manifest): Finding | undefined {
	const { from, to } = edge;
	const layer = layerOf(from);
	const isProductCode = layer !== undefined && !isTestFile(from);
	const restriction = restrictedImports.find(({ kind, name }) => to.kind === kind && to.name === name);
	if (restriction && isProductCode && !restriction.allowedIn.test(from))
		return { problem: `imports ${describeTarget(edge)}`, reason: restriction.reason };
	switch (to.kind) {
		case "computed":
			return isProductCode
				? { problem: `imports ${describeTarget(edge)}`, reason: "the import graph must be statically analysable" }
				: undefined;
		case "builtin":
			return isProductCode && layer.forbidsNodeBuiltins
				? { problem: `imports ${describeTarget(edge)}`, reason: `${layer.name} must not use Node built-ins` }
				: undefined;
		case "package":
			return checkPackageImport({ ...edge, to }, layer, manifest);
		default:
			return checkFileImport({ ...edge, to }, layer);
	}
}

function findForbiddenLoads(graph: ImportGraph): Violation[] {
	const importsPackage = (name: string) => (path: string) =>
		(graph.edgesOf.get(path) ?? []).some(({ to, typeOnly }) => !typeOnly && to.kind === "package" && to.name === name);
	return forbiddenPackages.flatMap(({ entry, name, reason }) => {
		if (!graph.edgesOf.has(entry)) return [];
		const chain = findChain(graph, [entry], importsPackage(name), ({ typeOnly }) => !typeOnly);
		return chain ? [{ chain: [...chain, name], location: entry, problem: `transitively loads ${name}`, reason }] : [];
	});
}

/**
 * Returns all rule violations: direct ones in file order, then forbidden transitive loads and cycles.
 */
export function checkImportRules(graph: ImportGraph, manifest: Manifest): readonly Violation[] {
	const starts = entryPoints.filter((entry) => graph.edgesOf.has(entry));
	const directViolations = graph.files.flatMap((file) =>
		(graph.edgesOf.get(file) ?? []).flatMap((edge) => {
			const finding = checkImport(edge, manifest);
			if (!finding) return [];
			const chain = findChain(graph, starts, (path) => path === file) ?? [file];
			return [{ chain: [...chain, describeTarget(edge)], location: `${file}:${edge.line}`, ...finding }];
		}),
	);
	const cycles = findCycles(graph).map((chain) => ({
		chain,
		location: chain[0] ?? "",
		problem: "is part of an import cycle",
		reason: "modules in a cycle can only be understood, tested and loaded together",
	}));
	return [...directViolations, ...findForbiddenLoads(graph), ...cycles];
}

export function describeViolation({ chain, location, problem, reason }: Violation): string {
	return `${location} ${problem}\n    because  ${reason}\n    chain    ${chain.join("\n          -> ")}`;
}
