/** The scripts on a computer whose Node is too old. The tests' own Node pretends to be that one. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readdirSync, readlinkSync, rmSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { nodePins } from "../../../scripts/get-node/pins.mjs";
import { rootDirectory } from "../../architecture/files.ts";
import { FakeComputer } from "./fake-node.ts";

const pinnedVersion = nodePins[`${process.platform}-${process.arch}`]?.conda.version ?? "";

describe.skipIf(process.platform === "win32")("with an old Node", () => {
	let computer: FakeComputer;

	beforeEach(() => {
		computer = new FakeComputer();
		computer.installMicromamba({ version: pinnedVersion });
		cpSync(join(rootDirectory, "scripts"), computer.folder.file("quorate/scripts"), { recursive: true });
		mkdirSync(computer.folder.file("quorate/src"));
	});

	/** Replaces the `node` on the computer's PATH. */
	function installNode(version: string): void {
		const pretend = `Object.defineProperty(process.versions, "node", { value: "${version}" });`;
		const preload = computer.write("pretend.cjs", pretend);
		rmSync(computer.folder.file("bin/node"));
		computer.write("bin/node", `#!/bin/sh\nexec '${process.execPath}' --require '${preload}' "$@"\n`);
	}

	const options = () => ({ cwd: computer.folder.file("quorate"), env: computer.env });
	const run = (...args: readonly string[]) => spawnSync("node", args, { ...options(), encoding: "utf8" });

	function writeScript(body: string): string {
		return computer.write("quorate/scripts/main.mjs", `import "./needed-node.mjs";\n${body}`);
	}

	test.each([
		["26.0.0", "the sources", 0],
		["25.9.0", "the sources", 1],
		["26.0.0", "a package", 0],
		["24.21.0", "a package", 1],
	])("Node %s runs %s after %d downloads", (version, installation, downloadCount) => {
		installNode(version);
		if (installation === "a package") rmSync(computer.folder.file("quorate/src"), { recursive: true });
		const { stdout } = run(writeScript("console.log(process.versions.node)"));
		expect(computer.micromambaCalls).toHaveLength(downloadCount);
		expect(stdout.trim()).toBe(downloadCount === 0 ? version : process.versions.node);
		expect(existsSync(computer.cache)).toBe(downloadCount > 0);
	});

	test("the launcher passes on arguments and the exit code, and puts the pinned Node first on PATH", () => {
		installNode("20.0.0");
		const script = computer.write(
			"typed.mts",
			`import { execSync } from "node:child_process";
			const version: string = execSync("node --version").toString().trim();
			console.log(version, process.argv[2]);
			process.exitCode = 3;`,
		);
		const { stdout, status } = run("scripts/with-node.mjs", script, "two words");
		expect([stdout, status]).toEqual([`v${pinnedVersion} two words\n`, 3]);
	});

	test("SIGTERM reaches the script", async () => {
		installNode("20.0.0");
		const script = writeScript('process.on("SIGTERM", () => process.exit(5)); console.log(); process.stdin.resume();');
		const child = spawn("node", [script], options());
		onTestFinished(() => void child.kill());
		await once(child.stdout, "data");
		child.kill("SIGTERM");
		expect(await once(child, "exit")).toEqual([5, null]);
	});

	test("an interrupted download ends at once, and leaves nothing in the cache", () => {
		installNode("20.0.0");
		computer.installMicromamba({ version: pinnedVersion, last: "kill -INT $PPID; exec sleep 1000" });
		const { status, stderr } = run(writeScript(""));
		expect([status, readdirSync(computer.cache)]).toEqual([130, []]);
		expect(stderr).not.toContain("npm");
	});

	test("a failed download ends with advice instead of a stack trace", () => {
		installNode("20.0.0");
		for (const name of ["micromamba", "npm"]) rmSync(computer.folder.file(`bin/${name}`));
		const { status, stderr } = run(writeScript(""));
		expect(stderr).toMatch(
			/^quorate: Node 20\.0\.0 is older than the 26 .*nodejs\.org, Quorate needs no download\.\n$/s,
		);
		expect(status).toBe(70);
	});

	test("npm ci links the pinned Node for npx, until the computer has a suitable one", () => {
		const link = computer.folder.file("quorate/node_modules/.bin/node");
		computer.env.PATH = `${join(link, "..")}:${computer.env.PATH}`;
		installNode("20.0.0");
		for (const _ of ["first", "through the link"]) {
			expect(run("scripts/link-node.mjs").status).toBe(0);
			expect(readlinkSync(link)).toContain(computer.cache);
		}
		installNode("26.0.0");
		expect(run("scripts/link-node.mjs").status).toBe(0);
		expect(existsSync(link)).toBe(false);
	});
});
