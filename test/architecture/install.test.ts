import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { hasBrokenRemove, hasZstandard, nodePackages } from "../../scripts/node-packages.mjs";
import { rootDirectory } from "./files.ts";

interface LockEntry {
	readonly version?: string;
	readonly resolved?: string;
	readonly integrity?: string;
	readonly os?: string | readonly string[];
	readonly cpu?: string | readonly string[];
	readonly optional?: boolean;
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
	const manifest = readJson("package.json") as LockEntry & { readonly allowScripts: Readonly<Record<string, boolean>> };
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
		"installs a supported Node and a prebuilt better-sqlite3 on %s %s",
		(os, cpu) => {
			const name = nodePackages[`${os}-${cpu}`] ?? "none";
			const node = entries[`node_modules/${name}`];
			expect(manifest.optionalDependencies?.[name]).toBe(node?.version);
			expect([node?.os, node?.cpu, node?.optional].flat()).toEqual([os, cpu, true]);
			expect(hasZstandard(node?.version ?? "")).toBe(true);
			expect(hasBrokenRemove(node?.version ?? "", os)).toBe(false);
			expect(existsSync(join(rootDirectory, `node_modules/better-sqlite3/prebuilds/${os}-${cpu}.node`))).toBe(true);
		},
	);

	test("rejects Node versions without Zstandard", () => {
		const versions = ["20.20.2", "22.14.0", "22.15.0", "23.0.0", "23.7.0", "23.8.0", "24.0.0"];
		expect(versions.filter(hasZstandard)).toEqual(["22.15.0", "23.8.0", "24.0.0"]);
	});

	test("rejects Node versions that cannot delete non-ASCII paths, on Windows only", () => {
		const versions = ["22.23.2", "23.11.0", "24.12.0", "24.13.0", "24.13.1", "24.21.0", "25.0.0", "26.0.0"];
		expect(versions.filter((version) => hasBrokenRemove(version, "win32"))).toEqual([
			"23.11.0",
			"24.12.0",
			"24.13.0",
			"25.0.0",
		]);
		expect(versions.filter((version) => hasBrokenRemove(version, "linux"))).toEqual([]);
	});

	test("runs no install script that allowScripts does not list", () => {
		const packagesWithScripts = lockedPackages
			.filter(([, { hasInstallScript }]) => hasInstallScript === true)
			.map(([path]) => path.replace(/^.*node_modules\//, ""));
		expect(packagesWithScripts.length).toBeGreaterThan(0);
		for (const name of packagesWithScripts) expect(manifest.allowScripts[name], name).toBeTypeOf("boolean");
	});
});
