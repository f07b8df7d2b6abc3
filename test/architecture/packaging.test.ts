/** Settings for the packages that test/desktop/package.gate.test.ts does not build. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readBuilderConfig } from "../support/hosts/packaging.ts";
import { rootDirectory } from "./files.ts";

const config = readBuilderConfig();
const outDirectory = join(rootDirectory, "out");

describe("the packaged application", () => {
	test("registers the session file type on each platform", () => {
		for (const { fileAssociations } of [config.linux, config.mac, config.win])
			expect(fileAssociations.map(({ ext }) => ext)).toEqual(["quorate"]);
		expect(config.linux.fileAssociations[0]?.mimeType).toBe("application/vnd.quorate.session");
		// A Windows ProgID: letters, digits and periods, at most 39 characters.
		expect(config.win.fileAssociations[0]?.name).toMatch(/^[A-Za-z][A-Za-z0-9.]{0,38}$/);
	});

	test("is ad hoc signed after its fuses are set, without the hardened runtime that would block its libraries", () => {
		expect(config.electronFuses.resetAdHocDarwinSignature).toBe(true);
		expect([config.mac.identity, config.mac.hardenedRuntime]).toEqual(["-", false]);
	});

	test("does not disable the sandbox in its desktop entry", () => {
		expect(config.appImage.executableArgs).toEqual([]);
	});

	test("leaves the name of the command line free on Linux, and names its menu entry after its executable", () => {
		const { bin } = JSON.parse(readFileSync(join(rootDirectory, "package.json"), "utf8")) as { readonly bin: object };
		expect(Object.keys(bin)).not.toContain(config.linux.executableName);
		expect(config.extraMetadata.desktopName).toBe(`${config.linux.executableName}.desktop`);
	});

	test("does not use the legacy AppImage runtime, 0.0.0, which needs libfuse2", () => {
		expect(config.toolsets.appimage).toMatch(/^[1-9]/);
	});

	test("has a scalable icon for Linux, and a large one for macOS and Windows", () => {
		expect(readFileSync(join(rootDirectory, config.linux.icon), "utf8")).toContain("<svg");
		const icon = readFileSync(join(rootDirectory, config.icon));
		expect(icon.subarray(1, 4).toString("latin1")).toBe("PNG");
		expect(icon.readUInt32BE(16)).toBeGreaterThanOrEqual(512);
		expect(icon.readUInt32BE(20)).toBe(icon.readUInt32BE(16));
	});

	test("loads only better-sqlite3 from node_modules", () => {
		const bundles = readdirSync(join(outDirectory, "main"), { recursive: true, encoding: "utf8" }).filter((name) =>
			/\.c?js$/.test(name),
		);
		// A line of a comment in Temml begins with `from "`.
		const importPattern = /(?:(?<!\* )\bfrom ?|\bimport ?|\bimport\(|\brequire\()"([@a-z][\w./@-]*)"/g;
		const importedPackages = new Set(
			bundles.flatMap((name) =>
				[...readFileSync(join(outDirectory, "main", name), "utf8").matchAll(importPattern)].map(
					([, packageName = ""]) => packageName,
				),
			),
		);
		const external = [...importedPackages].filter(
			(name) => process.getBuiltinModule(name) === undefined && name !== "electron",
		);
		// The optional native accelerators of `ws` are not shipped.
		expect(external.filter((name) => !["bufferutil", "utf-8-validate"].includes(name))).toEqual(["better-sqlite3"]);
	});

	test.each([
		["linux", "linux"],
		["mac", "darwin"],
		["win", "win32"],
	] as const)("names existing native code for %s, on both architectures", (system, prefix) => {
		for (const arch of ["x64", "arm64"]) {
			const path = `node_modules/better-sqlite3/prebuilds/${prefix}-${arch}.node`;
			expect(config[system].files.map(({ filter }) => filter.replace(/\$\{arch\}/, arch))).toEqual([path]);
			expect(existsSync(join(rootDirectory, path))).toBe(true);
		}
	});
});
