/** Checks the workflow's self-tests against the packages of electron-builder.yml. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { portableSystems } from "../../scripts/portable/contents.ts";
import { readBuilderConfig } from "../support/hosts/packaging.ts";
import { rootDirectory } from "./files.ts";

interface Job<Entry> {
	readonly strategy: { readonly matrix: { readonly include: readonly (Entry & { readonly os: string })[] } };
	readonly steps: readonly {
		readonly run?: string;
		readonly with?: { readonly name?: string; readonly path?: string };
	}[];
}

interface Jobs {
	readonly installers: Job<{ readonly platform: "linux" | "darwin" | "win32"; readonly arch: string }>;
	readonly "self-test": Job<{ readonly package: string }>;
}

const read = (path: string): string => readFileSync(join(rootDirectory, path), "utf8");
const workflow = read(".github/workflows/ci.yml");
const { jobs } = parse(workflow) as { readonly jobs: Jobs };
const script = read(".github/self-test-package.sh");
const config = readBuilderConfig();
const builds = jobs.installers.strategy.matrix.include;
const selfTests = jobs["self-test"].strategy.matrix.include;

/** The commands that the script runs for a package. */
const branchOf = (target: string): string => new RegExp(`^${target}\\)$(.*?)^\\t;;$`, "ms").exec(script)?.[1] ?? "";

test("every supported system has a runner of its own that builds its packages", () => {
	const systems = builds.map(({ platform, arch }) => `${platform}-${arch}`);
	expect(systems.toSorted()).toEqual(Object.keys(portableSystems).toSorted());
	expect(new Set(builds.map(({ os }) => os)).size).toBe(builds.length);
});

test.each(builds)("every package for $platform on $arch is tested on the system that built it", (build) => {
	const { target } = { linux: config.linux, darwin: config.mac, win32: config.win }[build.platform];
	const tested = selfTests.filter(({ os }) => os === build.os).map((entry) => entry.package);
	expect(tested.toSorted()).toEqual([...target, "portable"].toSorted());
});

test("each runner uploads its packages under its own name, which the self-tests download", () => {
	const name = jobs.installers.steps.at(-1)?.with?.name;
	expect(name).toContain("matrix.os");
	expect(jobs["self-test"].steps.map((step) => step.with?.name)).toContain(name);
});

test("each runner builds the portable folder of its own system", () => {
	expect(workflow).toMatch(/run: npm run portable -- \$\{\{ matrix\.platform \}\}-\$\{\{ matrix\.arch \}\}$/m);
});

test.each(selfTests)("the $package package for $os is uploaded, installed and started", ({ package: target }) => {
	expect(jobs["self-test"].steps.at(-1)?.run).toMatch(/self-test-package\.sh \$\{\{ matrix\.package \}\}$/);
	expect(branchOf(target)).toMatch(/\bself_test /);
	const extension = /dist\/[^\s.]*(\.[\w.]+)/.exec(branchOf(target))?.[1];
	expect(jobs.installers.steps.at(-1)?.with?.path?.split("\n")).toContain(`dist/*${extension}`);
});

test("the self-tests start the executables that electron-builder names", () => {
	const { productName, linux } = config;
	expect(branchOf("deb")).toContain(` ${linux.executableName}\n`);
	expect(branchOf("dmg")).toContain(`/${productName}.app/Contents/MacOS/${productName}\n`);
	for (const target of config.win.target) expect(branchOf(target)).toContain(`/${productName}.exe"`);
});

test("the workflow builds with the project's script, which pins electron-builder", () => {
	expect(workflow).toContain("npm run package");
	expect(JSON.parse(read("package.json")).scripts.package).toMatch(/ electron-builder@\d+\.\d+\.\d+ /);
});
