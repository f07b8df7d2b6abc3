/** The tar.gz that `npm run package` builds: unpacked outside the checkout, and started by an ordinary user. */
import { chmodSync, copyFileSync, globSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { required } from "../../src/shared/errors.ts";
import { rootDirectory } from "../architecture/files.ts";
import { TerminalDriver } from "../browser/e2e/terminal-driver.ts";
import { WindowDriver } from "../browser/e2e/window-driver.ts";
import { Computer } from "../support/desktop/computer.ts";
import type { ElectronProcess } from "../support/desktop/electron-process.ts";
import { type AsarFile, buildTarball, listAsar, unpack } from "../support/desktop/linux-package.ts";
import { record } from "../support/hosts/command-line.ts";
import { poolOutput, poolProgramPath } from "../support/programs/pool-run.ts";
import { TempFolder } from "../support/temp-folder.ts";

const folder = new TempFolder();
const installation = folder.file("Quorate à l'école");
const executable = join(installation, "quorate-desktop");
let files: readonly AsarFile[];
let paths: readonly string[];

beforeAll(async () => {
	chmodSync(folder.path, 0o755);
	await unpack({ archive: await buildTarball(folder.file("dist")), target: installation });
	files = listAsar(join(installation, "resources/app.asar"));
	paths = files.map(({ path }) => path);
});
afterAll(() => folder.remove());

describe("the archive", () => {
	test("has the whole build and every resource, including the icon and the type definitions", () => {
		const expected = globSync("{out,resources}/**", { cwd: rootDirectory }).filter(
			(path) => statSync(join(rootDirectory, path)).isFile() && !path.endsWith(".map"),
		);
		expect(expected).toEqual(expect.arrayContaining(["resources/icons/icon.png", "out/THIRD-PARTY-NOTICES.txt"]));
		expect(expected.filter((path) => !paths.includes(path))).toEqual([]);
	});

	test("has nothing unneeded", () => {
		const otherPaths = paths.filter((path) => !/^(out|resources|node_modules\/better-sqlite3)\//.test(path));
		expect(otherPaths).toEqual(["package.json"]);
		expect(paths.filter((path) => path.endsWith(".map"))).toEqual([]);
		expect(files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)).toBeLessThan(105_000_000);
	});

	test("has only this system's native code, and unpacks no other code", () => {
		const nativeCode = `node_modules/better-sqlite3/prebuilds/linux-${process.arch}.node`;
		expect(paths.filter((path) => path.endsWith(".node"))).toEqual([nativeCode]);
		const unpacked = files.filter(({ path, isUnpacked }) => isUnpacked && !path.startsWith("resources/"));
		expect(unpacked.map(({ path }) => path).sort()).toEqual([nativeCode, "out/THIRD-PARTY-NOTICES.txt"]);
	});
});

test("the self-test passes, even with the variable that turns Electron without fuses into plain Node", async () => {
	const computer = await Computer.forTest();
	const env = { CI: "true", ELECTRON_RUN_AS_NODE: "1" };
	const app = computer.spawnPackaged(executable, { args: ["--self-test=280"], env });
	expect(await app.ended, app.stdout + app.stderr).toBe(0);
	expect(app.stdout.split("\n").slice(1)).toEqual([
		"passed  start Quorate",
		"passed  open the window",
		"passed  save a lab with a program",
		"passed  run a lab with one thread per node",
		"passed  crash a node",
		"passed  save the session",
		"passed  verify the session",
		"passed  check Python's files",
		"passed  run a Python program",
		"passed  close Quorate",
		"The self-test passed.",
		"",
	]);
});

async function firstPage(app: ElectronProcess): Promise<Page> {
	await app.waitForWindow();
	const [page] = await app.connect();
	return required(page, "the first page");
}

async function findRendererPid(page: Page): Promise<number> {
	const session = await required(page.context().browser(), "the connection").newBrowserCDPSession();
	const { processInfo } = await session.send("SystemInfo.getProcessInfo");
	return required(processInfo.find(({ type }) => type === "renderer")?.id, "the page's process");
}

/** The numbers of a field of the kernel's process status. */
function readStatus(pid: number, field: string): readonly number[] {
	const line = new RegExp(`^${field}:\\s+(.+)$`, "m").exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1];
	return required(line, field).split(/\s+/).map(Number);
}

test("for an ordinary user, the page runs in Chromium's sandbox, opens a session and runs a lab", async () => {
	const computer = await Computer.forTest();
	const sessionPath = computer.file("homework.quorate");
	await record(sessionPath, ["ping"]);
	chmodSync(sessionPath, 0o644);
	const app = computer.spawnPackaged(executable, { args: [sessionPath] });
	const driver = new WindowDriver(await firstPage(app));
	await driver.page.getByRole("heading", { level: 1, name: "Ping" }).waitFor();

	const mainPid = required(app.child.pid, "the main process");
	const rendererPid = await findRendererPid(driver.page);
	expect(readStatus(mainPid, "Uid")).not.toContain(0);
	// A container may already confine both processes, so the page's process must have more than the main one.
	expect(readStatus(rendererPid, "NSpid").length).toBeGreaterThan(readStatus(mainPid, "NSpid").length);
	expect(readStatus(rendererPid, "Seccomp_filters")).not.toEqual(readStatus(mainPid, "Seccomp_filters"));

	await driver.start("front-door", "Start paused");
	await driver.runUntil("1s");
	await driver.waitForRowRate("web-1", /^[1-9]/);
	expect(driver.pageErrors).toEqual([]);
	await computer.pressKeys("ctrl+q");
	expect(await app.ended).toBe(0);
});

test("the one computer runs a Python pool", async () => {
	const computer = await Computer.forTest();
	copyFileSync(poolProgramPath, computer.file("main.py"));
	const driver = new WindowDriver(await firstPage(computer.spawnPackaged(executable, {})));
	const terminal = new TerminalDriver(driver);
	await driver.button("Use one computer").click();
	await terminal.prompt.waitFor();
	await terminal.drop(computer.file("main.py"));
	await terminal.waitForLines("save main.py");
	await terminal.enter("python main.py");
	await terminal.answer(poolOutput.trim()).waitFor();
	expect(driver.pageErrors).toEqual([]);
});

test("the page learns the system's language, which selects a lesson's translation", async () => {
	const computer = await Computer.forTest();
	const page = await firstPage(computer.spawnPackaged(executable, { env: { LANGUAGE: "de" } }));
	expect(await page.evaluate(() => navigator.languages[0])).toBe("de");
});
