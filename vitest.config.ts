/**
 * A file named `*.slow.test.ts` is in the slow tier, every other in the fast tier. `QUORATE_TIER=fast|slow` selects
 * one, and `unit` the fast tests of src and test/architecture; by default all run. `deep` runs the files that use
 * test/support/depth.ts, with more seeds and cases, and `wine` those of test/tiers/wine.ts. `QUORATE_SHARDS=a,b` narrows
 * a tier to shards of test/tiers/shards.ts. Projects group files by how they are loaded, whatever their tier.
 */
import { globSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { selectFiles } from "./test/tiers/shards.ts";
import { isSlow, listTestFiles } from "./test/tiers/test-files.ts";
import { runsUnderWine } from "./test/tiers/wine.ts";

const root = import.meta.dirname;

// Tests start hundreds of threads and processes, which would each compile the same modules.
process.env.NODE_COMPILE_CACHE ??= join(root, "node_modules", ".cache", "compiled");

const tier = process.env.QUORATE_TIER;
const suffix = tier === "slow" ? "{gate,slow}.test.{ts,tsx}" : "test.{ts,tsx}";
const shards = process.env.QUORATE_SHARDS?.split(",").filter((name) => name !== "") ?? [];
const hasOnlyFastShards = shards.length > 0 && shards.every((name) => name === "fast" || name === "gate-fast");
const hasSlowTests = tier !== "fast" && tier !== "unit" && tier !== "wine" && !hasOnlyFastShards;

/** The files outside the chosen shards, and those that the deep tier or Wine does not run. */
function listUnselectedFiles(): readonly string[] {
	const isDeep = tier === "deep";
	const isWine = tier === "wine";
	if (!isDeep && !isWine && shards.length === 0) return [];
	const files = listTestFiles();
	const selected = new Set(selectFiles(isWine ? files.filter(runsUnderWine) : files, { isDeep, shards }));
	return files.map(({ path }) => path).filter((path) => !selected.has(path));
}

const excluded = [
	...listUnselectedFiles(),
	...(hasSlowTests ? [] : ["**/*.{gate,slow}.test.*"]),
	...(tier === "unit" ? ["test/!(architecture)/**"] : []),
];

/** These tests need no build. If there is one anyway, they share the processes and the loaded code of the others. */
const pureTests = ["src/{shared,drawing,lab-editor,teaching,contract,core,engine,os}/**/*"];
const isBuilt = process.env.QUORATE_IS_BUILT === "1";

const needsBuild = { globalSetup: ["test/support/setup/build-once.ts"] };
/** Node runs the sources up to a third faster than Vite's transform of them. */
const nativeLoader = { experimental: { viteModuleRunner: false } };
/** Reuses worker processes: loading the same modules again for each file would take half of the time. */
const sharedWorker = { experimental: { ...nativeLoader.experimental, nodeLoader: false }, isolate: false };
/** Where Vite is needed, it still leaves the layers without JSX and style sheets to Node. */
const viteLoader = {
	server: {
		deps: { external: [/\/src\/(shared|drawing|lab-editor|teaching|contract|core|engine|os|main)\//, /\/scripts\//] },
	},
};

/** Only Vite can load these. */
const mocksElectron = "test/hosts/fuzz-hosts";
const rendersViews = "test/browser/window/view-highlighting";
const rendersTables = "test/simulator/pictures/{pictures,status,status-under-faults}";
const rendersLessons = "test/teaching/lessons/pictures/step-pictures";
const viteOnly = [mocksElectron, rendersViews, rendersTables, rendersLessons];
/** Files that replace modules, or leave writes unsaved in the window's registry, get a process of their own. */
const findMocking = (folder: string): string[] =>
	globSync(`${folder}/**/*.test.{ts,tsx}`, { cwd: root })
		.filter((path) => /\bvi\.mock\(/.test(readFileSync(join(root, path), "utf8")))
		.map((path) => path.replaceAll("\\", "/").replace(/(\.gate|\.slow)?\.test\.tsx?$/, ""));
const isolated = [...["test", "src/main"].flatMap(findMocking), "test/browser/window/unsaved-work"];
const webMocking = findMocking("src/renderer");

/** `include` and `exclude` are globs without the file suffix. */
function project(
	name: string,
	{ include = [], exclude = [], ...options }: NonNullable<TestProjectInlineConfiguration["test"]>,
): TestProjectInlineConfiguration {
	const withSuffix = (stem: string): string => `${stem}{,.gate,.slow}.${suffix}`;
	return {
		extends: true,
		test: { name, ...options, include: include.map(withSuffix), exclude: [...exclude.map(withSuffix), ...excluded] },
	};
}

/**
 * Without timings from an earlier run, Vitest starts the largest files first. These are small but long, and would run
 * alone at the end.
 */
const longFiles = [
	"all-labs",
	"correct-programs",
	"engines",
	"every-lesson",
	"exercise",
	"go-guide",
	"lessons-by-keyboard",
	"long-run",
	"matrix",
	"package",
	"run-screen",
	"search",
	"student-model",
	"tasks",
	"views",
	"wrong-programs",
];

/**
 * A worker is reused only if the next file is of its project. So the slow files of the other projects come first,
 * rather than among or after those of "node", whose workers keep a browser.
 */
function rankOf({ moduleId, project }: TestSpecification): number {
	if (!isSlow(moduleId)) return 2;
	if (project.name !== "node") return 0;
	return longFiles.some((name) => moduleId.includes(`/${name}.`)) ? 1 : 2;
}

class LongFirstSequencer extends BaseSequencer {
	override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
		return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b));
	}
}

/** Timeouts only catch hangs, so they are long enough for an overloaded machine. */
const timeoutMs = 300_000;

export default defineConfig({
	test: {
		pool: "forks",
		setupFiles: ["test/support/setup/cpu-time.ts", "test/support/setup/each-file.ts"],
		// The slow tier's browser tests spend part of their time waiting. Otherwise a further process only compiles the
		// same code again.
		maxWorkers: Math.min(4, availableParallelism() + (hasSlowTests ? 1 : 0)),
		sequence: { sequencer: LongFirstSequencer },
		testTimeout: timeoutMs,
		hookTimeout: timeoutMs,
		// A worker closes its browser and its host before it exits.
		teardownTimeout: timeoutMs,
		expect: { poll: { timeout: 60_000 } },
		// A shared server would hand one project the modules that it transformed for another, ignoring `viteLoader`. Such a
		// module is then loaded twice, and `instanceof` fails.
		sharedViteServer: false,
		// Vitest runs projects in the order of their names, so the long integration files start first.
		projects: [
			project("node", {
				...sharedWorker,
				...needsBuild,
				include: ["test/**/*", "src/{main,preload}/**/*", ...(isBuilt ? pureTests : [])],
				exclude: [...viteOnly, ...isolated],
			}),
			project("node-isolated", { ...nativeLoader, ...needsBuild, include: isolated, exclude: viteOnly }),
			project("node-vite", { ...needsBuild, include: [mocksElectron] }),
			project("node-web", { ...viteLoader, ...needsBuild, include: [rendersLessons] }),
			project("pure", { ...sharedWorker, include: isBuilt ? [] : pureTests }),
			project("web", {
				...viteLoader,
				isolate: false,
				include: ["src/renderer/**/*", rendersViews],
				exclude: webMocking,
			}),
			project("web-isolated", { ...viteLoader, include: [...webMocking, rendersTables] }),
		],
	},
});
