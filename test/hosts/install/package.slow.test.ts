/** The npm package provides the `quorate` command when installed from its tarball or from a git repository. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { buildManual } from "../../../scripts/manual.ts";
import { required } from "../../../src/shared/errors.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { bundledPackages } from "../../architecture/import-rules.ts";
import { buildPageFirst } from "../../browser/one-file/page-fixture.ts";
import { sample } from "../../support/depth.ts";
import { buildGoProgram, goSkipReason } from "../../support/programs/go.ts";
import { poolArguments, poolOutput, poolProgramPath, readPoolOutput } from "../../support/programs/pool-run.ts";
import { runAsUser, serveAsUser, userEnvironment } from "./user-environment.ts";

const root = mkdtempSync(join(tmpdir(), "quorate-package-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function emptyFolder(name: string): string {
	const folder = join(root, name);
	mkdirSync(folder);
	return folder;
}

/** Installing this checkout has put all dependencies in npm's cache. */
const install = (folder: string, spec: string) =>
	runAsUser(folder, "npm", ["install", "--prefer-offline", "--no-audit", "--no-fund", spec]);
const quorate = (folder: string, ...args: readonly string[]) => runAsUser(folder, "npx", ["--no", "quorate", ...args]);

interface PackResult {
	readonly filename: string;
	readonly files: readonly { readonly path: string }[];
}

/** Has the package, installed from its tarball. */
let installation = "";
let paths: readonly string[] = [];
buildPageFirst();
beforeAll(() => {
	const args = ["pack", "--json", "--ignore-scripts", "--pack-destination", root];
	const output = JSON.parse(runAsUser(rootDirectory, "npm", args)) as
		| readonly PackResult[]
		| { readonly [name: string]: PackResult };
	const [packed] = Object.values(output);
	if (packed === undefined) throw new Error("npm packed nothing");
	installation = emptyFolder("from archive");
	install(installation, join(root, packed.filename));
	paths = packed.files.map(({ path }) => path);
});

test("the tarball contains only runtime files", () => {
	expect(
		paths.filter(
			(path) =>
				!/^(out\/(main|preload|renderer)|resources\/(examples|icons|labs|lessons|programs|slurm)|scripts)\/|^(package\.json|README\.md|LICENSE|out\/(THIRD-PARTY-NOTICES\.txt|quorate\.html)|resources\/lab\.schema\.json)$/.test(
					path,
				),
		),
	).toEqual([]);
	expect(
		paths.filter((path) => /\.(ts|tsx|map|test\.\w+)$/.test(path) && !path.startsWith("resources/programs/")),
	).toEqual([]);
});

test("the tarball contains the manual, and an error names a page in it", () => {
	expect(paths).toEqual(expect.arrayContaining([...buildManual().keys()].map((path) => `out/renderer/${path}`)));
	writeFileSync(join(installation, "broken.yaml"), "nodes: 3\n");
	const options = { cwd: installation, env: userEnvironment(), encoding: "utf8" } as const;
	const { stderr } = spawnSync("npx", ["--no", "quorate", "run", "./broken.yaml"], options);
	const [, page = ""] = /See (.+\.md)$/m.exec(stderr) ?? [];
	expect(page).toContain(join("node_modules", "quorate"));
	expect(readFileSync(page, "utf8")).toMatch(/^# Lab files/);
});

test("installed from the tarball, the package runs, saves, verifies, exports, runs programs and serves", async () => {
	const folder = installation;
	expect(quorate(folder, "run", "ping", "--save", "monday.quorate")).toMatch(/again +npx quorate run ping --seed 1/);
	expect(quorate(folder, "verify", "monday.quorate")).toMatch(/^PASS: \d+ events match/);
	expect(quorate(folder, "export", "monday.quorate", "--format", "html")).toMatch(/^<!DOCTYPE html>/);
	quorate(folder, "export", "monday.quorate", "--format", "replay", "--out", "replay.html");
	expect(readFileSync(join(folder, "replay.html"), "utf8").slice(0, 2_000)).toContain("default-src 'none'");
	const programs = "node_modules/quorate/resources/programs";
	expect(paths).toEqual(
		expect.arrayContaining(["resources/programs/quorate.d.ts", "resources/programs/examples/broadcast.py"]),
	);
	expect(quorate(folder, "run", `${programs}/examples/tickets`, "--executor", "threads")).toContain("all 1 passed");
	const server = await serveAsUser(folder, "npx", ["--no", "quorate", "serve", "--no-open", "--library", "library"]);
	expect((await fetch(server.address, { redirect: "manual" })).status).toBeLessThan(400);
	await server.stop();
	await expect(fetch(server.address)).rejects.toThrow();
});

test("installed from the tarball, the package runs a Python pool", () => {
	quorate(installation, ...poolArguments(poolProgramPath, installation));
	expect(readPoolOutput(installation)).toBe(poolOutput);
});

test.skipIf(goSkipReason !== null)(
	"the installed package finds, shrinks and saves a Go program's failure, and verifies it without the program",
	() => {
		const folder = installation;
		expect(paths).toContain("resources/programs/examples/go/main.go");
		const program = buildGoProgram(join(folder, "example"));
		const options = ["-w", "broadcast", "--time-limit", "10", "--nemesis", "partition", "--nemesis-interval", "1"];
		const args = ["--no", "quorate", "test", program, ...options, "--save", "failure.quorate", "--json"];
		const { status, stdout } = spawnSync("npx", args, { cwd: folder, env: userEnvironment(), encoding: "utf8" });
		expect(status).toBe(1);
		const result = JSON.parse(stdout);
		expect(result).toMatchObject({ status: "failed", faults: [expect.stringContaining("partition")] });

		rmSync(dirname(program), { recursive: true });
		for (const executor of ["inline", "threads"])
			expect(quorate(folder, "verify", "failure.quorate", "--executor", executor)).toContain(`digest ${result.digest}`);
	},
);

const buildTools = new Set([
	"electron-vite",
	"vite",
	"@vitejs/plugin-react",
	"@jitl/quickjs-ng-wasmfile-release-sync",
	"pyodide",
	...bundledPackages,
]);

/** Creates a git repository of the current sources. Omits test and lint dependencies, to keep the install fast. */
function createRepository(folderName: string): string {
	const folder = emptyFolder(folderName);
	for (const name of [
		"src",
		"scripts",
		"resources",
		"docs",
		"package.json",
		"package-lock.json",
		".npmrc",
		".gitignore",
		"electron.vite.config.ts",
		"tsconfig.page.json",
		"LICENSE",
	])
		cpSync(join(rootDirectory, name), join(folder, name), { recursive: true });
	const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as {
		devDependencies: { [name: string]: string };
	};
	manifest.devDependencies = Object.fromEntries(
		Object.entries(manifest.devDependencies).filter(([name]) => buildTools.has(name)),
	);
	writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
	const git = (...args: readonly string[]) =>
		runAsUser(folder, "git", ["-c", "user.name=Test", "-c", "user.email=test@quorate.invalid", ...args]);
	git("init", "--quiet");
	git("add", "--all");
	git("commit", "--quiet", "--message", "all");
	return folder;
}

/** The arguments of npm in the manual's command for an installation from git. */
function documentedGitInstall(repository: string): readonly string[] {
	const manual = readFileSync(join(rootDirectory, "docs/teachers/install.md"), "utf8");
	const command = required(/^npm (install .*)git\+file:\S+$/m.exec(manual)?.[1], "the manual's command for git");
	return [...command.trim().split(" "), `git+${pathToFileURL(repository)}`];
}

/** @param npm a package of the registry, or "installed" for the computer's own, with the default of npm 12 for git */
function environmentWith(npm: string): NodeJS.ProcessEnv {
	const env: NodeJS.ProcessEnv = { ...userEnvironment(), npm_config_prefer_offline: "true", npm_config_audit: "false" };
	if (npm === "installed") return { ...env, npm_config_allow_git: "none" };
	const folder = emptyFolder(npm);
	install(folder, npm);
	return { ...env, PATH: [join(folder, "node_modules/.bin"), env.PATH].join(":") };
}

test.each(sample(["installed", "npm@10", "npm@11", "npm@12"], ["installed"]))(
	"installed from git as the manual says, the package builds to the same files as the tarball, and runs a Python pool (%s)",
	// npm installs all build tools and builds, which takes minutes beside other tests.
	{ timeout: 900_000 },
	(npm) => {
		const folder = emptyFolder(`from repository with ${npm}`);
		const env = environmentWith(npm);
		runAsUser(folder, "npm", documentedGitInstall(createRepository(`repository for ${npm}`)), env);
		const isDifferent = (path: string): boolean =>
			!readFileSync(join(folder, "node_modules/quorate", path)).equals(readFileSync(join(rootDirectory, path)));
		expect(paths.filter((path) => !["package.json", "README.md"].includes(path)).filter(isDifferent)).toEqual([]);
		runAsUser(
			folder,
			"npx",
			["--no", "quorate", ...poolArguments(poolProgramPath, folder), "--save", "a.quorate"],
			env,
		);
		expect(readPoolOutput(folder)).toBe(poolOutput);
	},
);
