/**
 * The order of the folders within a layer, as in docs/development/architecture.md. A part is a folder or a single file,
 * and may import only parts on lower levels. A file belongs to the longest listed path that contains it.
 */
import { isTestFile } from "./files.ts";
import type { ImportGraph } from "./import-graph.ts";

/** Paths relative to the layer, lowest level first. */
type Levels = readonly (readonly string[])[];

const sharedLevels: Levels = [
	["count-leading.ts", "errors.ts", "group-by.ts", "newer-format.ts", "serial-queue.ts"],
	["hashing", "program", "text"],
	["units.ts"],
	["encoding", "plural.ts", "shell", "time-text.ts"],
	["codec.ts", "search", "thread-usage.ts"],
	["fact.ts", "plan"],
	["events", "network"],
	["check"],
	["command"],
	["lab", "projection"],
	["design", "narration", "view"],
	["health"],
	["account", "failure-text"],
	["story"],
	["batch", "service", "session"],
];

const teachingLevels: Levels = [
	["platform", "program-check"],
	["lesson"],
	["assignment", "design-task", "lesson-editor"],
	["course", "marking"],
];

const engineLevels: Levels = [
	["context.ts"],
	["faults", "run", "services"],
	["design-test", "lesson", "shrink", "story", "sweep"],
	["search"],
	["program-test", "why"],
];

const mainLevels: Levels = [
	["files", "sandbox"],
	["database", "processes", "threads"],
	["session-store"],
	["simulation"],
	["pictures", "programs"],
	["catalog"],
	["run"],
	["teaching/lesson-catalog", "timeline"],
	["export", "teaching/progress"],
	["batch"],
	["teaching/assignment", "teaching/lesson-export", "maelstrom"],
	["teaching/marking"],
	["teaching/course"],
	["log-queries"],
	["lab-service/connection"],
	["lab-service/transfers"],
	["lab-service/jobs", "lab-service/library"],
	["lab-service/progress", "lab-service/runs"],
	["lab-service/batches", "lab-service/editor", "lab-service/marking", "lab-service/sessions"],
	["lab-service/course", "lab-service/resource-usage.ts"],
	["lab-service/learners"],
	["lab-service/lab-service.ts", "library-merge"],
	["self-test"],
	["one-file", "server"],
	["cli", "desktop"],
	["cli.ts", "electron.ts", "web.ts"],
];

/** A feature has up to three parts: its strings, its `state`, which renders nothing, and its components. */
const rendererLevels: Levels = [
	["jsx-runtime.ts", "maths", "strings", "style"],
	["features/*/strings", "features/*/strings.ts"],
	["strings.ts"],
	["connection"],
	["state"],
	["features/run/state", "features/learners/state", "features/marking/state"],
	["features/start/state", "features/platform/state", "features/workbench/state"],
	["features/lessons/state"],
	["features/assignments/state", "shell"],
	["features/batches/state", "features/course/state", "features/lab-editor/state", "features/term/state"],
	["features/lesson-editor/state"],
	["features/teacher/state"],
	["app"],
	["drawing", "parts"],
	["features/learners", "views"],
	["features/run/actions", "features/platform"],
	["features/run/status", "features/run/tools"],
	["features/run/timeline", "features/run/topology", "keys.ts"],
	["features/run/export", "features/run/panels"],
	["features/start", "features/workbench"],
	["features/lab-editor"],
	[
		"features/assignments",
		"features/batches",
		"features/connection-lost",
		"features/run",
		"features/help",
		"features/lessons",
		"features/marking",
	],
	["features/course", "features/lesson-editor", "features/term"],
	["features/teacher"],
	["App.tsx", "desktop-menus.ts"],
	["main.tsx"],
];

const levelsByLayer: Readonly<Record<string, Levels>> = {
	"src/shared": sharedLevels,
	"src/teaching": teachingLevels,
	"src/engine": engineLevels,
	"src/main": mainLevels,
	"src/renderer": rendererLevels,
};

interface Part {
	readonly path: string;
	readonly level: number;
}

/** Whether `path` is `pattern` or inside it. `*` matches one folder name. */
export function isUnder(path: string, pattern: string): boolean {
	const segments = path.split("/");
	return pattern.split("/").every((expected, index) => expected === "*" || expected === segments[index]);
}

const depthOf = (path: string): number => path.split("/").length;
const truncate = (path: string, depth: number): string => path.split("/").slice(0, depth).join("/");
const layerOf = (path: string): string => truncate(path, 2);

function findPart(path: string): Part | undefined {
	const layer = layerOf(path);
	const parts = (levelsByLayer[layer] ?? []).flatMap((patterns, level) =>
		patterns
			.map((pattern) => `${layer}/${pattern}`)
			.filter((pattern) => isUnder(path, pattern))
			.map((pattern) => ({ path: truncate(path, depthOf(pattern)), level })),
	);
	return parts.sort((a, b) => depthOf(b.path) - depthOf(a.path))[0];
}

/** Says why an import within a layer is forbidden. Files without a level are left to `findMisplacedFiles`. */
export function explainLevelViolation({ from, to }: { from: string; to: string }): string | undefined {
	const importer = findPart(from);
	const imported = findPart(to);
	if (importer === undefined || imported === undefined) return undefined;
	if (importer.path === imported.path || imported.level < importer.level) return undefined;
	const relation = imported.level === importer.level ? "on the same level as" : "above";
	const rule = "a folder may import only from lower levels, so that folders cannot form a cycle";
	return `${imported.path} is ${relation} ${importer.path}; ${rule}`;
}

/** Renderer folders for code that several features use. */
const generalFolders = ["maths", "parts", "state"].map((name) => `src/renderer/${name}`);

/** The feature that contains all importers of `file`, if there is one. */
function findOnlyFeature(graph: ImportGraph, file: string): string | undefined {
	const importers = graph.files.filter(
		(path) => !isTestFile(path) && graph.edgesOf.get(path)?.some(({ to }) => to.kind === "file" && to.path === file),
	);
	const [folder, ...otherFolders] = new Set(importers.map((path) => truncate(path, 4)));
	return folder?.startsWith("src/renderer/features/") && otherFolders.length === 0 ? folder : undefined;
}

/** Reports modules that have no level, and modules in a general folder that belong to one feature. */
export function findMisplacedFiles(graph: ImportGraph): string[] {
	const files = graph.files.filter((file) => layerOf(file) in levelsByLayer && !isTestFile(file));
	return files.flatMap((file) => {
		if (findPart(file) === undefined) {
			return [`${file} has no level; move it into a listed folder, or list its folder in test/architecture/levels.ts`];
		}
		const feature = generalFolders.some((folder) => isUnder(file, folder)) ? findOnlyFeature(graph, file) : undefined;
		return feature === undefined ? [] : [`${file} is used only by ${feature}; move it there`];
	});
}
