/**
 * The Debian package that `npm run package` builds, with a script in place of fpm. Installing it changes the computer,
 * so that test runs only under `.ci/run --full`.
 */
import { execFile } from "node:child_process";
import { existsSync, lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { rootDirectory } from "../../architecture/files.ts";
import { Computer } from "../../support/desktop/computer.ts";
import { buildDebianPackage } from "../../support/desktop/linux-package.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const hasDpkg = existsSync("/usr/bin/dpkg-deb");
const mayInstall = process.env.QUORATE_INSTALL_PACKAGE === "1";

const command = "/usr/bin/quorate-desktop";
const installation = "/opt/Quorate";
const menuEntry = "/usr/share/applications/quorate-desktop.desktop";
const fileType = "/usr/share/mime/packages/quorate-desktop.xml";
const icon = "/usr/share/icons/hicolor/scalable/apps/quorate-desktop.svg";

async function run(program: string, ...args: readonly string[]): Promise<string> {
	return (await promisify(execFile)(program, args, { maxBuffer: 2 ** 24 })).stdout;
}

/** As root, or through sudo. */
function aptGet(...args: readonly string[]): Promise<string> {
	const apt = ["DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq", "-y", "-o", "DPkg::Lock::Timeout=120", ...args];
	return process.getuid?.() === 0 ? run("env", ...apt) : run("sudo", "--non-interactive", "env", ...apt);
}

/** Also finds a link whose target is gone. */
const listInstalledPaths = (): readonly string[] =>
	[command, installation, menuEntry, fileType, icon].filter((path) => lstatSync(path, { throwIfNoEntry: false }));

describe.runIf(hasDpkg)(`the Debian package${hasDpkg ? "" : " [NOT RUN: it needs dpkg-deb]"}`, () => {
	let folder: TempFolder;
	let archive: string;

	beforeAll(async () => {
		folder = new TempFolder();
		archive = await buildDebianPackage(folder.path);
	});
	afterAll(() => folder.remove());

	test("has the project's name and version", async () => {
		const { version } = JSON.parse(readFileSync(join(rootDirectory, "package.json"), "utf8"));
		expect(await run("dpkg-deb", "--show", archive)).toBe(`quorate\t${version}\n`);
	});

	test("has the application, a menu entry that keeps the sandbox, an icon and the type of session files", async () => {
		const root = folder.file("root");
		await run("dpkg-deb", "--extract", archive, root);
		const paths = [`${installation}/quorate-desktop`, `${installation}/resources/app.asar`, icon];
		expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
		const entry = readFileSync(join(root, menuEntry), "utf8");
		expect(entry).toContain(`\nExec=${installation}/quorate-desktop %U\n`);
		expect(entry).toMatch(/^MimeType=application\/vnd\.quorate\.session;$/m);
		expect(readFileSync(join(root, fileType), "utf8")).toContain('<glob pattern="*.quorate"/>');
	});

	const title = "installs with its dependencies, passes the self-test for an ordinary user, and is removed completely";
	test.runIf(mayInstall)(mayInstall ? title : `${title} [NOT RUN: only .ci/run --full installs it]`, async () => {
		expect(listInstalledPaths(), "Quorate is installed already, and this test would remove it").toEqual([]);
		onTestFinished(async () => {
			if (listInstalledPaths().length > 0) await aptGet("purge", "quorate");
		});
		await aptGet("install", "--no-install-recommends", archive);

		const computer = await Computer.forTest();
		const app = computer.spawnPackaged(command, { args: ["--self-test=280"] });
		expect(await app.ended, app.stdout + app.stderr).toBe(0);
		expect(app.stdout).toMatch(/\nThe self-test passed\.\n$/);

		await aptGet("purge", "quorate");
		expect(listInstalledPaths()).toEqual([]);
	});
});
