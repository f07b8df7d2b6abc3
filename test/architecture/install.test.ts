import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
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
		readonly devEngines: object;
		readonly files: readonly string[];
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
		"has a prebuilt better-sqlite3 on %s %s",
		(os, cpu) => {
			expect(existsSync(join(rootDirectory, `node_modules/better-sqlite3/prebuilds/${os}-${cpu}.node`))).toBe(true);
		},
	);

	test("installs neither a Node nor a browser", () => {
		const repackaged = lockedPackages.filter(
			([path, { bin }]) => bin?.node !== undefined || path.endsWith("/chromium"),
		);
		expect(repackaged).toEqual([]);
	});

	test("packs every script that the command imports, and none in TypeScript, which Node refuses under node_modules", () => {
		const needed = new Set(["scripts/quorate.mjs"]);
		for (const path of needed)
			for (const [, name] of readFileSync(join(rootDirectory, path), "utf8").matchAll(/ "\.\/(.+)";$/gm))
				needed.add(`scripts/${name}`);
		expect(new Set(["scripts/quorate.mjs", ...manifest.files.filter((path) => path.startsWith("scripts"))])).toEqual(
			needed,
		);
		expect([...needed].filter((path) => !path.endsWith(".mjs"))).toEqual([]);
	});

	test("finds the same Node in package.json, its types and the workflow as the scripts require", () => {
		const check = readFileSync(join(rootDirectory, "scripts/needed-node.mjs"), "utf8");
		const minNodeMajor = /minNodeMajor = (\d+)/.exec(check)?.[1];
		expect(manifest.engines.node).toBe(`>=${minNodeMajor}`);
		expect(manifest.devEngines).toEqual({ runtime: { name: "node", version: manifest.engines.node } });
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
