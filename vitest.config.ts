/**
 * `QUORATE_TIER` lists the tiers of test/tiers/tiers.ts to run, such as `fast,gate`; by default all files run. Projects
 * group files by how they are loaded, whatever their tier.
 */
import { globSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { listTestFiles, tierOf } from "./test/tiers/test-files.ts";
import { selectFiles } from "./test/tiers/tiers.ts";

const root = import.meta.dirname;

// Tests start hundreds of threads and processes, which would each compile the same modules.
process.env.NODE_COMPILE_CACHE ??= join(root, "node_modules", ".cache", "compiled");

const tiers = process.env.QUORATE_TIER?.split(",");
const hasSlowTests = tiers?.some((tier) => tier !== "fast" && tier !== "wine") ?? true;

function listUnselectedFiles(): readonly string[] {
	if (tiers === undefined) return [];
	const files = listTestFiles();
	const selected = new Set(selectFiles(files, tiers));
	return files.map(({ path }) => path).filter((path) => !selected.has(path));
}

const excluded = listUnselectedFiles();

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
	const withSuffix = (stem: string): string => `${stem}{,.gate,.slow}.test.{ts,tsx}`;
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
	if (tierOf(moduleId) === "fast") return 2;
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
		// Browser tests spend part of their time waiting. Otherwise a further process only compiles the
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
