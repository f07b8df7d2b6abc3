import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { nodePins } from "../../scripts/get-node/pins.mjs";
import { findNodeProblem, minNodeMajor } from "../../scripts/get-node/requirements.mjs";
import { rootDirectory } from "./files.ts";

interface LockEntry {
	readonly version?: string;
	readonly resolved?: string;
	readonly integrity?: string;
	readonly bin?: Readonly<Record<string, string>>;
	readonly gypfile?: boolean;
	readonly hasInstallScript?: boolean;
	readonly dependencies?: Readonly<Record<string, string>>;
	readonly devDependencies?: Readonly<Record<string, string>>;
	readonly optionalDependencies?: Readonly<Record<string, string>>;
}

function readJson(path: string): unknown {
	return JSON.parse(readFileSync(join(rootDirectory, path), "utf8"));
}

describe("npm ci on a fresh machine", () => {
	const manifest = readJson("package.json") as LockEntry & {
		readonly allowScripts: Readonly<Record<string, boolean>>;
		readonly engines: { readonly node: string };
		readonly scripts: Readonly<Record<string, string>>;
	};
	const entries = (readJson("package-lock.json") as { readonly packages: Readonly<Record<string, LockEntry>> })
		.packages;
	const lockedPackages = Object.entries(entries).filter(([path]) => path !== "");

	test("finds the lock file in sync with package.json", () => {
		expect(entries[""]?.dependencies).toEqual(manifest.dependencies);
		expect(entries[""]?.devDependencies).toEqual(manifest.devDependencies);
		expect(entries[""]?.optionalDependencies).toEqual(manifest.optionalDependencies);
	});

	test("compiles nothing: the lock file tells npm 10 that better-sqlite3 is prebuilt", () => {
		// npm does not write `gypfile` itself: add it again after regenerating the lock file.
		expect(entries["node_modules/better-sqlite3"]?.gypfile).toBe(false);
	});

	test("uses the configured registry and verifies package integrity", () => {
		for (const [path, { resolved, integrity }] of lockedPackages) {
			expect(resolved, path).toBeUndefined();
			expect(integrity, path).toMatch(/^sha512-/);
		}
	});

	test("finds the optional packages of every platform in the lock file", () => {
		const names = new Set(
			lockedPackages.map(([path]) => path.slice(path.lastIndexOf("node_modules/") + "node_modules/".length)),
		);
		const optionalNames = Object.values(entries).flatMap(({ optionalDependencies = {} }) =>
			Object.keys(optionalDependencies),
		);
		expect(optionalNames.filter((name) => !names.has(name))).toEqual([]);
		expect(optionalNames.length).toBeGreaterThan(20);
	});

	test.each(["linux", "darwin", "win32"].flatMap((os) => ["x64", "arm64"].map((cpu) => [os, cpu] as const)))(
		"has a suitable pinned Node and a prebuilt better-sqlite3 on %s %s",
		(os, cpu) => {
			const pin = nodePins[`${os}-${cpu}`];
			for (const version of [pin?.conda.version, pin?.npm.version]) expect(findNodeProblem(version ?? "")).toBeNull();
			expect(pin?.npm.integrity).toMatch(/^sha512-[\w+/]{86}==$/);
			expect(existsSync(join(rootDirectory, `node_modules/better-sqlite3/prebuilds/${os}-${cpu}.node`))).toBe(true);
		},
	);

	test("installs neither a Node nor a browser", () => {
		const repackaged = lockedPackages.filter(
			([path, { bin }]) => bin?.node !== undefined || path.endsWith("/chromium"),
		);
		expect(repackaged).toEqual([]);
	});

	test("has no script that gives TypeScript to a Node that may be too old", () => {
		expect(Object.values(manifest.scripts).filter((command) => /\bnode \S+\.ts\b/.test(command))).toEqual([]);
	});

	test("accepts Node 26 and later", () => {
		const versions = ["8.17.0", "20.20.2", "22.22.0", "24.21.0", "25.9.0", "26.0.0", "27.1.0"];
		expect(versions.filter((version) => findNodeProblem(version) === null)).toEqual(["26.0.0", "27.1.0"]);
	});

	test("finds the same Node in package.json, its types and the workflow as the scripts require", () => {
		expect(manifest.engines.node).toBe(`>=${minNodeMajor}`);
		expect(entries["node_modules/@types/node"]?.version).toMatch(new RegExp(`^${minNodeMajor}\\.`));
		const workflow = readFileSync(join(rootDirectory, ".github/workflows/ci.yml"), "utf8");
		expect(new Set(workflow.match(/node-version: .*/g))).toEqual(new Set([`node-version: ${minNodeMajor}`]));
	});

	test("runs no install script that allowScripts does not list", () => {
		const packagesWithScripts = lockedPackages
			.filter(([, { hasInstallScript }]) => hasInstallScript === true)
			.map(([path]) => path.replace(/^.*node_modules\//, ""));
		expect(packagesWithScripts.length).toBeGreaterThan(0);
		for (const name of packagesWithScripts) expect(manifest.allowScripts[name], name).toBeTypeOf("boolean");
	});
});
