/** Getting the pinned Node, from a stand-in for micromamba or from a registry on the loopback interface. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, rmSync, utimesSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { NodeUnavailableError } from "../../../scripts/get-node/errors.mjs";
import { getNode } from "../../../scripts/get-node/get-node.mjs";
import { createTarball } from "../../support/hosts/tarball.ts";
import { FakeComputer, fakeNodeScript } from "./fake-node.ts";

describe.skipIf(process.platform === "win32")("getNode", () => {
	const npmPackage = { name: "node-for-tests", version: "24.2.0" };
	const conda = { platform: "linux-64", version: "24.1.0" };
	const packageWith = (node: string): Buffer =>
		createTarball({ "package/package.json": JSON.stringify(npmPackage), "package/bin/node": node });

	let computer: FakeComputer;
	let tarball: Buffer;
	let messages: string[];

	beforeEach(() => {
		computer = new FakeComputer();
		tarball = packageWith(fakeNodeScript(npmPackage.version));
		messages = [];
	});
	afterEach(() => void vi.unstubAllEnvs());

	function get(env: { readonly [name: string]: string } = {}): Promise<string> {
		const inherited = Object.keys(process.env).filter((name) => /^(npm_|XDG_|MAMBA_|https?_proxy$)/i.test(name));
		for (const name of inherited) vi.stubEnv(name, undefined);
		for (const [name, value] of Object.entries({ ...computer.env, ...env })) vi.stubEnv(name, value);
		const integrity = `sha512-${createHash("sha512").update(tarball).digest("base64")}`;
		return getNode({
			problem: "Node is too old",
			report: (text) => messages.push(text),
			signal: new AbortController().signal,
			pin: { conda, npm: { ...npmPackage, integrity } },
		});
	}

	const versionOf = (program: string): string => execFileSync(program, ["--version"], { encoding: "utf8" }).trim();

	test("prefers conda-forge, uses no other channel, and says so", async () => {
		computer.installMicromamba(conda);
		const requests = await computer.startRegistry(npmPackage, tarball);
		const program = await get();
		expect(versionOf(program)).toBe("v24.1.0");
		expect(program).toContain(computer.cache);
		expect(readdirSync(dirname(program))).toEqual(["node"]);
		expect(computer.micromambaCalls).toEqual([
			expect.stringMatching(/ --override-channels --channel conda-forge --prefix .* nodejs==24\.1\.0$/),
		]);
		expect(requests).toEqual([]);
		expect(messages.join("\n")).toMatch(/Using Node 24\.1\.0 from conda-forge.*\n.*install a current Node/);
	});

	test("without micromamba, downloads once from the configured registry and names the package", async () => {
		const requests = await computer.startRegistry(npmPackage, tarball);
		// As in the `prepare` script of `npm pack --dry-run`.
		const program = await get({ npm_config_dry_run: "true" });
		expect(versionOf(program)).toBe("v24.2.0");
		expect(messages.join("\n")).toMatch(/Using .* node-for-tests, which a third party .*\n.*install a current Node/);

		messages = [];
		requests.length = 0;
		computer.installMicromamba(conda);
		expect(await get()).toBe(program);
		expect([requests, computer.micromambaCalls, messages]).toEqual([[], [], []]);
	});

	test("repeats the origin at the first start, because npm may hide the output of an installation", async () => {
		computer.installMicromamba(conda);
		for (const event of ["prepare", "prepare", "start", "start"]) await get({ npm_lifecycle_event: event });
		expect(messages.filter((text) => text.startsWith("Using"))).toHaveLength(2);
		expect(computer.micromambaCalls).toHaveLength(1);
	});

	test.each([
		["fails", { ...conda, last: "echo no such package >&2; exit 1" }, "no such package"],
		["installs another version", { version: "20.0.0" }, "v20.0.0"],
	])("falls back to npm if micromamba %s", async (_, micromamba, reason) => {
		computer.installMicromamba(micromamba);
		await computer.startRegistry(npmPackage, tarball);
		expect(versionOf(await get())).toBe("v24.2.0");
		expect(messages.join("\n")).toContain(reason);
		expect(readdirSync(computer.cache)).toEqual([expect.stringMatching(/^npm-/)]);
	});

	test("neither runs nor keeps a package with another hash", async () => {
		const trace = computer.folder.file("ran");
		await computer.startRegistry(npmPackage, packageWith(`#!/bin/sh\n: > '${trace}'\necho v24.2.0\n`));
		await expect(get()).rejects.toThrow(NodeUnavailableError);
		expect(messages.at(-1)).toContain("does not have the expected hash");
		expect([existsSync(trace), readdirSync(computer.cache)]).toEqual([false, []]);
	});

	test("without a network, reports npm's reason and keeps nothing", async () => {
		await expect(get()).rejects.toThrow(/Check the network/);
		expect(messages.at(-1)).toContain("ENOTCACHED");
		expect(readdirSync(computer.cache)).toEqual([]);
	});

	test("names a cache that cannot be written, and the variable that moves it", async () => {
		computer.installMicromamba(conda);
		// Permissions would not stop root.
		const HOME = computer.write("a file", "");
		await expect(get({ HOME })).rejects.toThrow(/Cannot write to .*a file.*XDG_CACHE_HOME/);
		expect(computer.micromambaCalls).toEqual([]);
		const XDG_CACHE_HOME = computer.folder.file("elsewhere");
		expect(await get({ HOME, XDG_CACHE_HOME })).toContain(XDG_CACHE_HOME);
	});

	test("two starts at once end with one copy", async () => {
		computer.installMicromamba(conda);
		const [first, second] = await Promise.all([get(), get()]);
		expect(computer.micromambaCalls).toHaveLength(2);
		expect(second).toBe(first);
		expect(readdirSync(computer.cache)).toHaveLength(1);
	});

	test("never uses an unfinished download, and deletes it once it is old", async () => {
		computer.installMicromamba(conda);
		const key = `conda-forge-24.1.0-${process.platform}-${process.arch}`;
		const old = join(computer.cache, `${key}-000000`);
		const recent = join(computer.cache, `${key}-000001`);
		for (const folder of [old, recent]) mkdirSync(join(folder, "bin/node"), { recursive: true });
		utimesSync(old, 0, 0);
		expect(versionOf(await get())).toBe("v24.1.0");
		expect([existsSync(old), existsSync(recent)]).toEqual([false, true]);
	});

	test("downloads again after the program was deleted", async () => {
		computer.installMicromamba(conda);
		rmSync(join(await get(), "../../env"), { recursive: true });
		expect(versionOf(await get())).toBe("v24.1.0");
	});
});
