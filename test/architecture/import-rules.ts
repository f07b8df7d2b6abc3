/** The layering rules of docs/architecture.md as data, each with its reason, and the code that checks them. */
import { isTestFile } from "./files.ts";
import { chainTo, cyclesIn, type Edge, type ImportGraph } from "./import-graph.ts";

interface Layer {
	readonly name: string;
	/** Layers and single files that this layer may import, besides itself. */
	readonly mayImport: readonly string[];
	readonly because: string;
	/** Set for the deterministic layers and for code that runs in the window. */
	readonly hostless: boolean;
	/** Allowed npm packages. If undefined, any declared package is allowed. */
	readonly packages?: readonly string[];
}

/** Packages that do pure computation: no clock, no I/O, no runtime code generation. */
const purePackages = ["mdast-util-directive", "mdast-util-from-markdown", "micromark-extension-directive", "msgpackr", "@noble/hashes", "yaml", "zod"];

/** The first matching layer applies. `*` matches one folder name. */
const layers: readonly Layer[] = [
	{ name: "src/shared", mayImport: [], because: "every layer depends on it", hostless: true, packages: purePackages },
	{
		name: "src/core",
		mayImport: ["src/shared"],
		because: "the kernel is independent of services (entry points inject the registry) and of the host",
		hostless: true,
		packages: purePackages,
	},
	{
		name: "src/os/*/fact-names.ts",
		mayImport: ["src/shared"],
		because: "the renderer imports these files and must not load service code",
		hostless: true,
		packages: [],
	},
	{
		name: "src/os/standing.ts",
		mayImport: ["src/shared", "src/os/*/fact-names.ts"],
		because: "the renderer imports this file and must not load service code",
		hostless: true,
		packages: [],
	},
	{
		name: "src/os",
		mayImport: ["src/shared", "src/core/node-api.ts"],
		because: "services reach the kernel only through the node API",
		hostless: true,
		packages: [],
	},
	{ name: "src/main", mayImport: ["src/os", "src/core", "src/shared"], because: "the renderer and the preload script run in other processes", hostless: false },
	{ name: "src/preload", mayImport: ["src/shared"], because: "it exposes the transport and nothing else", hostless: true, packages: ["electron"] },
	{
		name: "src/renderer",
		mayImport: ["src/shared", "src/os/*/fact-names.ts", "src/os/standing.ts", "docs/glossary.md"],
		because: "the UI is derived from the event log and must not depend on the kernel or the host",
		hostless: true,
	},
];

interface RestrictedImport {
	readonly name: string;
	readonly kind: "package" | "builtin";
	readonly allowedIn: RegExp;
	readonly because: string;
}

const restrictedImports: readonly RestrictedImport[] = [
	{
		name: "better-sqlite3",
		kind: "package",
		allowedIn: /^src\/main\/session-store\/database(-[a-z-]+)?\.ts$/,
		because: "database.ts wraps all SQLite access and its errors",
	},
	{
		name: "worker_threads",
		kind: "builtin",
		allowedIn: /^src\/main\/threads\//,
		because: "threading is confined to src/main/threads, so that results cannot depend on it",
	},
	{
		name: "electron",
		kind: "package",
		allowedIn: /^src\/(main\/electron\.ts|main\/window\/|preload\/)/,
		because: "Quorate also runs without Electron, as a web host and as a CLI",
	},
];

/** Packages that an entry point must not load, even transitively. Type-only imports load nothing. */
const forbiddenPackages: readonly { readonly entry: string; readonly name: string; readonly because: string }[] = [
	{ entry: "src/main/cli.ts", name: "electron", because: "the CLI must run without Electron installed" },
	{ entry: "src/main/threads/nodes/group-thread.ts", name: "better-sqlite3", because: "hundreds of node threads start at once, and none opens a database" },
	{ entry: "src/main/web.ts", name: "electron", because: "the web host must run without Electron installed" },
	{
		entry: "src/main/threads/cluster/cluster-thread.ts",
		name: "better-sqlite3",
		because: "the kernel must not block on disk I/O; the recorder thread does the writing",
	},
];

/** Entry points. The import chain in a violation message starts at one of them. */
export const entries = [
	"src/main/cli.ts",
	"src/main/electron.ts",
	"src/main/web.ts",
	"src/main/threads/cluster/cluster-thread.ts",
	"src/main/threads/nodes/supervisor-thread.ts",
	"src/main/threads/enter-thread.ts",
	"src/main/threads/nodes/group-thread.ts",
	"src/main/threads/recorder/recorder-thread.ts",
	"src/main/threads/reader/reader-thread.ts",
	"src/main/threads/progress/progress-thread.ts",
	"src/main/threads/work-pool/work-thread.ts",
	"src/preload/index.ts",
	"src/renderer/main.tsx",
];

/**
 * Runtime packages that are declared as devDependencies because users need not install them: the packager provides Electron, and the
 * build bundles the others into out/.
 */
export const builtInPackages = new Set([
	"@fontsource-variable/ibm-plex-sans",
	"@fontsource/ibm-plex-mono",
	"electron",
	"fflate",
	"@fontsource-variable/ibm-plex-sans",
	"@fontsource/ibm-plex-mono",
	"@noble/hashes",
	"@radix-ui/react-dialog",
	"@radix-ui/react-dropdown-menu",
	"@radix-ui/react-tabs",
	"@tanstack/react-virtual",
	"@xmldom/xmldom",
	"commander",
	"csv-parse",
	"cytoscape",
	"cytoscape-fcose",
	"fflate",
	"lru-cache",
	"lucide-react",
	"marked",
	"mdast-util-directive",
	"mdast-util-from-markdown",
	"micromark-extension-directive",
	"msgpackr",
	"react",
	"react-dom",
	"uplot",
	"workerpool",
	"ws",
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
	readonly where: string;
	readonly what: string;
	readonly because: string;
}

function layerOf(path: string): Layer | undefined {
	return layers.find(({ name }) => isUnder(path, name));
}

function isUnder(path: string, layerOrFile: string): boolean {
	const expected = layerOrFile.split("/");
	const actual = path.split("/");
	return expected.every((part, index) => part === "*" || part === actual[index]);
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

type Finding = Pick<Violation, "what" | "because">;

function checkFileImport(edge: Edge & { to: { kind: "file" | "missing" } }, layer: Layer | undefined): Finding | undefined {
	const { from, to } = edge;
	if (to.kind === "missing")
		return { what: `imports ${to.path}, which does not exist`, because: "a relative import must name an existing file, including its extension" };
	if (isTestFile(from)) return undefined;
	// Benchmark and screenshot scripts may use the test helpers that drive the window.
	const isHelperImport = !from.startsWith("src/") && !to.path.includes(".test.");
	if (isTestFile(to.path) && !isHelperImport) return { what: `imports the test ${to.path}`, because: "production code must not depend on tests" };
	if (!layer || isUnder(to.path, layer.name)) return undefined;
	if (layer.mayImport.some((allowed) => isUnder(to.path, allowed))) return undefined;
	const allowed = layer.mayImport.length > 0 ? `only ${layer.mayImport.join(" and ")}` : "nothing outside itself";
	return { what: `imports ${to.path}`, because: `${layer.name} may import ${allowed}: ${layer.because}` };
}

function checkPackageImport(edge: Edge & { to: { kind: "package" } }, layer: Layer | undefined, manifest: Manifest): Finding | undefined {
	const { from, to, typeOnly } = edge;
	const what = `imports ${to.specifier}`;
	const isProductCode = from.startsWith("src/") && !isTestFile(from);
	const isShipped = to.name in manifest.dependencies || builtInPackages.has(to.name);
	const isDeclared = to.name in manifest.dependencies || to.name in manifest.devDependencies;
	if (!isDeclared) return { what, because: "package.json does not declare it" };
	if (!isProductCode) return undefined;
	if (!isShipped && !typeOnly) return { what, because: "production code may import a devDependency only if bundledPackages lists it" };
	if (layer?.packages && !layer.packages.includes(to.name)) {
		return { what, because: `${layer.name} may use ${layer.packages.length > 0 ? `only the packages ${layer.packages.join(", ")}` : "no package"}` };
	}
	return undefined;
}

function checkImport(edge: Edge, manifest: Manifest): Finding | undefined {
	const { from, to } = edge;
	const layer = layerOf(from);
	const isProductCode = layer !== undefined && !isTestFile(from);
	const restriction = restrictedImports.find(({ kind, name }) => to.kind === kind && to.name === name);
	if (restriction && isProductCode && !restriction.allowedIn.test(from)) return { what: `imports ${describeTarget(edge)}`, because: restriction.because };
	switch (to.kind) {
		case "computed":
			return isProductCode ? { what: `imports ${describeTarget(edge)}`, because: "the import graph must be statically analysable" } : undefined;
		case "builtin":
			return isProductCode && layer.hostless ? { what: `imports ${describeTarget(edge)}`, because: `${layer.name} must not use Node built-ins` } : undefined;
		case "package":
			return checkPackageImport({ ...edge, to }, layer, manifest);
		default:
			return checkFileImport({ ...edge, to }, layer);
	}
}

function findForbiddenLoads(graph: ImportGraph): Violation[] {
	const loads = (name: string) => (path: string) =>
		(graph.edgesOf.get(path) ?? []).some(({ to, typeOnly }) => !typeOnly && to.kind === "package" && to.name === name);
	return forbiddenPackages.flatMap(({ entry, name, because }) => {
		if (!graph.edgesOf.has(entry)) return [];
		const chain = chainTo(graph, [entry], loads(name), ({ typeOnly }) => !typeOnly);
		return chain ? [{ chain: [...chain, name], where: entry, what: `transitively loads ${name}`, because }] : [];
	});
}

/** Returns all rule violations: direct ones in file order, then forbidden transitive loads, then cycles. */
export function violationsIn(graph: ImportGraph, manifest: Manifest): readonly Violation[] {
	const starts = entries.filter((entry) => graph.edgesOf.has(entry));
	const direct = graph.files.flatMap((file) =>
		(graph.edgesOf.get(file) ?? []).flatMap((edge) => {
			const finding = checkImport(edge, manifest);
			if (!finding) return [];
			const chain = chainTo(graph, starts, (path) => path === file) ?? [file];
			return [{ chain: [...chain, describeTarget(edge)], where: `${file}:${edge.line}`, ...finding }];
		}),
	);
	const cycles = cyclesIn(graph).map((chain) => ({
		chain,
		where: chain[0] ?? "",
		what: "is part of an import cycle",
		because: "modules in a cycle can only be understood, tested and loaded together",
	}));
	return [...direct, ...findForbiddenLoads(graph), ...cycles];
}

export function describeViolation({ chain, where, what, because }: Violation): string {
	return `${where} ${what}\n    because  ${because}\n    chain    ${chain.join("\n          -> ")}`;
}
