/** The portable (USB stick) distribution: the contents for every system, and an end-to-end run on Linux. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
	chmodSync,
	existsSync,
	mkdirSync,
	mkdtempSync,
	readdirSync,
	readFileSync,
	renameSync,
	rmSync,
	symlinkSync,
	writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text as readText } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { buildManual } from "../../../scripts/manual.ts";
import { portableContents, portableSystems } from "../../../scripts/portable/contents.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { writeLinuxNodeArchive } from "../../hosts/install/node-archives.ts";
import { runAsUser, serveAsUser } from "../../hosts/install/user-environment.ts";
import { openBrowser } from "../../support/browser/browser.ts";

const root = mkdtempSync(join(tmpdir(), "quorate-portable-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

describe.each(Object.keys(portableSystems))("the portable folder for %s", (system) => {
	const files = portableContents({
		system,
		version: "1.2.3",
		node: Buffer.from("node"),
		nodeLicense: Buffer.from("licence"),
	});
	const textOf = (path: string): string =>
		Buffer.from(files.find((file) => file.path === path)?.bytes ?? []).toString("utf8");
	const manualPaths = [...buildManual().keys()].map((path) => `out/renderer/${path}`);
	const isWindows = system.startsWith("win32");

	test("contains Node, only this system's SQLite binary, the program, the page, the manual and the labs", () => {
		const paths = files.map(({ path }) => path);
		expect(paths.filter((path) => path.endsWith(".node"))).toEqual([
			`program/node_modules/better-sqlite3/prebuilds/${system}.node`,
		]);
		expect(paths).toEqual(
			expect.arrayContaining([
				isWindows ? "program/node.exe" : "program/node",
				...[
					"out/main/web.js",
					"out/main/cli.js",
					"out/main/quickjs-2.wasm",
					"out/main/python-1.wasm",
					"out/main/python-1.zip",
					"out/main/python-1.image",
					"out/main/python-process.image",
					"out/renderer/index.html",
					...manualPaths,
					"resources/labs/front-door/lab.yaml",
					"package.json",
				].map((path) => `program/${path}`),
			]),
		);
	});

	test("has an executable launcher, named in the README, and plain ASCII text files", () => {
		const launcher =
			{ linux: "Quorate.desktop", darwin: "Quorate.command", win32: "Quorate.cmd" }[system.split("-")[0] ?? ""] ??
			"none";
		expect(files.find(({ path }) => path === launcher)?.isExecutable).toBe(true);
		expect(textOf("README.txt")).toContain(launcher);
		for (const { path } of files.filter((file) => !file.path.startsWith("program/"))) {
			expect(textOf(path), path).not.toMatch(/@[A-Z_]+@/);
			// Windows reads .cmd files in the local code page.
			expect(textOf(path), path).toMatch(/^[\x20-\x7e\r\n\t]+$/);
			expect(textOf(path).match(/\r\n/g)?.length ?? 0, path).toBe(isWindows ? textOf(path).match(/\n/g)?.length : 0);
		}
	});
});

const isLinux = process.platform === "linux" && process.arch === "x64";

const pythonEcho = `import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

describe.runIf(isLinux)("the unpacked portable folder for Linux", () => {
	const folder = join(root, "USB stick é & 'co'");
	const home = join(root, "home");
	const tools = join(root, "tools");
	const env = { HOME: home, PATH: tools };
	let installFolder = "";

	beforeAll(() => {
		for (const path of [folder, home, tools]) mkdirSync(path);
		for (const name of ["sh", "dirname", "uname", "mkdir", "cp", "chmod", "mv", "rm"])
			symlinkSync(join("/bin", name), join(tools, name));
		const archive = ["--node-archive", writeLinuxNodeArchive(root)];
		const args = ["scripts/portable/make.ts", "linux-x64", "--output", root, ...archive];
		const zip = runAsUser(rootDirectory, process.execPath, args).trim();
		runAsUser(folder, "unzip", ["-q", zip]);
		installFolder = join(folder, readdirSync(folder)[0] ?? "");
	});

	test("runs a lab, tests a program and serves the window with an empty home and no Node or npm on the path", async () => {
		expect(runAsUser(home, join(installFolder, "Quorate.sh"), ["run", "ping"], env)).toMatch(
			/again +sh "?\/.*\/Quorate\.sh"? run ping/,
		);
		const example = join(installFolder, "program/resources/programs/examples/g-counter.js");
		const testArguments = ["test", example, "--workload", "g-counter", "--time-limit", "1", "--seeds", "2"];
		expect(runAsUser(home, join(installFolder, "Quorate.sh"), testArguments, env)).toMatch(/pass/i);
		const python = join(root, "echo.py");
		writeFileSync(python, pythonEcho);
		const pythonArguments = ["test", python, "--workload", "echo", "--time-limit", "1", "--seeds", "1"];
		expect(runAsUser(home, join(installFolder, "Quorate.sh"), pythonArguments, env)).toMatch(/pass/i);

		const server = await serveAsUser(home, join(installFolder, "Quorate.sh"), [], env);
		const browser = await openBrowser();
		const page = await browser.newPage();
		await page.goto(server.address);
		await page.locator(".card").first().waitFor();
		await browser.close();
		expect(await server.stop()).toBe(0);
	});

	/** Runs the self-test without a display, and opens the address that it asks for. */
	async function selfTest(): Promise<{ readonly code: number; readonly output: string; readonly files: string[] }> {
		const temporary = mkdtempSync(join(root, "temporary-"));
		const child = spawn(join(installFolder, "Quorate.sh"), ["--self-test"], { env: { ...env, TMPDIR: temporary } });
		onTestFinished(() => void child.kill());
		const ended = Promise.all([once(child, "exit"), readText(child.stdout)]);
		const [request] = await once(child.stderr, "data");
		const browser = await openBrowser();
		onTestFinished(() => browser.close());
		await (await browser.newPage()).goto(/http\S+/.exec(String(request))?.[0] ?? "");
		const [[code], output] = await ended;
		return { code, output, files: readdirSync(temporary) };
	}

	test("passes its self-test, which leaves no files behind", async () => {
		rmSync(join(home, "Quorate"), { recursive: true, force: true });
		const { code, output, files } = await selfTest();
		expect(output).toMatch(/passed {2}run a Python program\n.*\nThe self-test passed\.\n$/);
		expect([code, files, existsSync(join(home, "Quorate"))]).toEqual([0, [], false]);
	});

	test("fails its self-test at the run if the nodes' threads cannot start", async () => {
		const supervisor = join(installFolder, "program/out/main/supervisor-thread.js");
		renameSync(supervisor, `${supervisor}.lost`);
		onTestFinished(() => renameSync(`${supervisor}.lost`, supervisor));
		const { code, output } = await selfTest();
		expect(output).toMatch(/passed {2}save a lab.*\nFAILED {2}run a lab with one thread per node: \S/);
		expect(output).not.toContain("time limit was reached");
		expect(code).toBe(1);
	});

	test("fails its self-test if Python's standard library is cut short", async () => {
		const library = join(installFolder, "program/out/main/python-1.zip");
		const original = readFileSync(library);
		onTestFinished(() => writeFileSync(library, original));
		writeFileSync(library, original.subarray(0, original.length / 2));
		const { code, output } = await selfTest();
		expect(output).toMatch(
			/FAILED {2}check Python's files: Python's files in .* are damaged\. Install Quorate again\./,
		);
		expect(code).toBe(1);
	});

	test("fails its self-test at Python if the nodes cannot load the sandbox", async () => {
		const sandbox = join(installFolder, "program/out/main/node-program/sandbox.cjs");
		renameSync(sandbox, `${sandbox}.lost`);
		onTestFinished(() => renameSync(`${sandbox}.lost`, sandbox));
		const { code, output } = await selfTest();
		expect(output).toMatch(/passed {2}check Python's files\nFAILED {2}run a Python program: Python does not work\. \S/);
		expect(code).toBe(1);
	});

	test("has the one-file page, even if that had to be built first", () => {
		expect(existsSync(join(installFolder, "program/out/quorate.html"))).toBe(true);
	});

	test("runs from a stick without execute permission", () => {
		const node = join(installFolder, "program/node");
		chmodSync(node, 0o644);
		onTestFinished(() => chmodSync(node, 0o755));
		expect(runAsUser(home, "/bin/sh", [join(installFolder, "Quorate.sh"), "labs"], env)).toContain("front-door");
		expect(readdirSync(join(home, ".cache/quorate"))).toHaveLength(1);
	});
});
