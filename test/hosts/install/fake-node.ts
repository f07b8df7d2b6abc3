/** Stand-ins for Node, micromamba and the npm registry, so that no test downloads a real Node. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { basename, delimiter, dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import { pinnedArchivePath } from "../../../scripts/portable/node-binary.ts";
import { createTarball } from "../../support/hosts/tarball.ts";
import { TempFolder } from "../../support/temp-folder.ts";

/** A program that claims a version, and otherwise is the tests' own Node. */
export const fakeNodeScript = (version: string): string =>
	`#!/bin/sh\n[ "$1" = --version ] && echo v${version} && exit\nexec '${process.execPath}' "$@"\n`;

/** Writes an archive like that of nodejs.org, and its checksum. @returns the archive's path */
export function writeNodeArchive(folder: string, name: string, bytes: Uint8Array): string {
	const checksum = createHash("sha256").update(bytes).digest("hex");
	writeFileSync(join(folder, "SHASUMS256.txt"), `${"0".repeat(64)}  win-x64/node.exe\n${checksum}  ${name}\n`);
	writeFileSync(join(folder, name), bytes);
	return join(folder, name);
}

/** @returns the path of an archive for Linux on x64 that contains the stand-in for Node */
export function writeLinuxNodeArchive(folder: string): string {
	const name = basename(pinnedArchivePath("linux-x64"));
	const top = basename(name, ".tar.gz");
	const files = { [`${top}/bin/node`]: fakeNodeScript(process.versions.node), [`${top}/LICENSE`]: "licence" };
	return writeNodeArchive(folder, name, createTarball(files));
}

function findOnPath(name: string): string {
	const candidates = (process.env.PATH ?? "").split(delimiter).map((folder) => join(folder, name));
	const path = candidates.find(existsSync);
	if (path === undefined) throw new Error(`${name} is not installed`);
	return path;
}

/** An empty home, and a PATH without micromamba. It is deleted when the test ends. */
export class FakeComputer {
	readonly folder = new TempFolder();
	readonly cache = this.folder.file("home é/.cache/quorate/node");
	/** Until a test starts a registry, npm uses no network. */
	readonly env: { [name: string]: string } = {
		HOME: this.folder.file("home é"),
		PATH: this.folder.file("bin"),
		npm_config_offline: "true",
		npm_config_update_notifier: "false",
	};

	constructor() {
		onTestFinished(() => this.folder.remove());
		mkdirSync(this.folder.file("bin"));
		symlinkSync(process.execPath, this.folder.file("bin/node"));
		for (const name of ["npm", "sh", "mkdir", "cp", "sleep"])
			symlinkSync(findOnPath(name), this.folder.file(`bin/${name}`));
	}

	write(path: string, text: string): string {
		mkdirSync(dirname(this.folder.file(path)), { recursive: true });
		writeFileSync(this.folder.file(path), text, { mode: 0o755 });
		return this.folder.file(path);
	}

	/** @param options `last` is a shell command that runs once the files are in place */
	installMicromamba({ version, last = "" }: { readonly version: string; readonly last?: string }): void {
		const node = this.write("conda-node", fakeNodeScript(version));
		const lines = [
			"#!/bin/sh",
			`echo "$*" >> '${this.folder.file("calls")}'`,
			'while [ "$1" != --prefix ]; do shift; done',
			`mkdir -p "$2/bin" && cp '${node}' "$2/bin/node" && cp '${node}' "$2/bin/openssl"`,
			last,
		];
		this.write("bin/micromamba", lines.join("\n"));
	}

	get micromambaCalls(): readonly string[] {
		const path = this.folder.file("calls");
		return existsSync(path) ? readFileSync(path, "utf8").trimEnd().split("\n") : [];
	}

	/**
	 * Serves one package on the loopback interface, and configures npm to use it.
	 * @returns the paths of all requests so far
	 */
	async startRegistry(pin: { readonly name: string; readonly version: string }, tarball: Buffer): Promise<string[]> {
		const requests: string[] = [];
		const { name, version } = pin;
		const server = createServer(({ url = "", headers }, response) => {
			requests.push(url);
			const dist = { tarball: `http://${headers.host}/${name}/-/${name}-${version}.tgz` };
			const packument = { name, versions: { [version]: { name, version, dist } } };
			response.end(url.endsWith(".tgz") ? tarball : JSON.stringify(packument));
		});
		await once(server.listen(0, "127.0.0.1"), "listening");
		onTestFinished(() => void server.close());
		this.env.npm_config_registry = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
		this.env.npm_config_offline = "false";
		return requests;
	}
}
