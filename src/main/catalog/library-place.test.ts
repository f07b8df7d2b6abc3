import {
	existsSync,
	mkdirSync,
	readdirSync,
	readFileSync,
	renameSync,
	statSync,
	utimesSync,
	writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { acquireFileLock } from "../database/file-lock.ts";
import {
	type Computer,
	defaultLibraryFolder,
	findLibraryFolder,
	findLibraryWarning,
	prepareLibrary,
} from "./library-place.ts";
import { parseLibrarySetting } from "./library-setting.ts";
import { writeOutage } from "./outage-file.ts";

describe("the setting", () => {
	const env = { HOMESHARE: "\\\\server\\ida$" };
	const parse = (text: string, platform: NodeJS.Platform): string =>
		parseLibrarySetting(text, { platform, env, home: "/home/ida", userName: "ida" }, "library-folder.txt");

	test.each([
		["H:\\Quorate\r\n", "win32", "H:\\Quorate\\ida"],
		['# Room 12\n\n "D:\\Übungen 1\\" ', "win32", "D:\\Übungen 1\\ida"],
		["H:", "win32", "H:\\ida"],
		["%HOMESHARE%\\Quorate", "win32", "\\\\server\\ida$\\Quorate\\ida"],
		["\\\\server\\homes\\%username%\\Quorate", "win32", "\\\\server\\homes\\ida\\Quorate"],
		["/srv/quorate", "linux", "/srv/quorate/ida"],
		["~/net/Quorate", "darwin", "/home/ida/net/Quorate/ida"],
	] as const)("%j on %s means %s", (text, platform, folder) => {
		expect(parse(text, platform)).toBe(folder);
	});

	test.each([
		["", "win32", "one line"],
		["H:\\a\nH:\\b", "win32", "one line"],
		["Quorate", "win32", "full path"],
		["\\Quorate", "win32", "full path"],
		["H:\\Quorate", "linux", "full path"],
		["%SHARE%\\Quorate", "win32", "%SHARE%, which is not set"],
		["/srv/$USER", "linux", "%NAME%"],
	] as const)("%j on %s is refused", (text, platform, reason) => {
		expect(() => parse(text, platform)).toThrow(reason);
	});
});

describe("the library's place", () => {
	let root: TempFolder;
	let home = "";
	let assigned = "";

	const computerOf = (userName = "ida", env = {}): Computer => ({
		platform: process.platform,
		env,
		userName,
		home: root.file(userName),
		settingFolders: [root.path],
	});

	function write(path: string, content: string | Uint8Array = ""): void {
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, content);
	}

	beforeEach(() => {
		root = new TempFolder();
		home = root.file("ida/Quorate");
		assigned = root.file("drive/ida");
		// As Windows PowerShell writes it.
		write(root.file("library-folder.txt"), Buffer.from(`\ufeff${root.file("drive")}\r\n`, "utf16le"));
	});
	afterEach(() => root.remove());

	test("each user gets their own, in the window and on the command line, unless they choose another", async () => {
		for (const user of ["ida", "max"]) {
			expect(findLibraryFolder(computerOf(user))).toBe(root.file(`drive/${user}`));
			expect(await prepareLibrary(computerOf(user))).toEqual({ folder: root.file(`drive/${user}`) });
		}
		const choosing = computerOf("ida", { QUORATE_LIBRARY: "mine" });
		expect([findLibraryFolder(choosing), await prepareLibrary(choosing)]).toEqual(["mine", { folder: "mine" }]);
	});

	test("an existing library stays in use until it is copied, and is not changed", async () => {
		const work = ["run.quorate", ".progress.db", "labs/mine/lab.yaml", ".origins/run.json"];
		for (const name of [...work, "node_modules/other.js"]) write(join(home, name), name);
		utimesSync(join(home, "run.quorate"), 1_000_000_000, 1_000_000_000);
		write(join(assigned, ".copying/left by a killed start.quorate"));
		expect(findLibraryFolder(computerOf())).toBe(home);

		expect(await prepareLibrary(computerOf())).toMatchObject({ folder: assigned, notice: { tone: "note" } });
		for (const folder of [home, assigned])
			expect(work.map((name) => readFileSync(join(folder, name), "utf8"))).toEqual(work);
		expect(readdirSync(assigned).sort()).toEqual([".origins", ".progress.db", "labs", "run.quorate"]);
		expect(statSync(join(assigned, "run.quorate")).mtimeMs).toBe(1_000_000_000_000);
		expect(findLibraryFolder(computerOf())).toBe(assigned);
		expect(await prepareLibrary(computerOf())).toEqual({ folder: assigned, oldCopies: [home] });

		const withoutSetting = await prepareLibrary({ ...computerOf(), settingFolders: [] });
		expect(withoutSetting).toMatchObject({
			folder: home,
			notice: { error: { kept: expect.stringContaining(assigned) } },
		});
	});

	test("a copy that was interrupted while it was moved into place is completed", async () => {
		for (const name of ["a.quorate", "b.quorate"]) write(join(home, name));
		for (const name of ["a.quorate", ".copied/b.quorate"]) write(join(assigned, name));
		expect(findLibraryFolder(computerOf())).toBe(home);
		expect((await prepareLibrary(computerOf())).folder).toBe(assigned);
		expect(readdirSync(assigned).sort()).toEqual(["a.quorate", "b.quorate"]);
	});

	test("a library is not copied while another Quorate records into it", async () => {
		write(join(home, "run.quorate"));
		const lock = acquireFileLock(join(home, "run.quorate"));
		const place = await prepareLibrary(computerOf()).finally(() => lock.release());
		expect(place).toMatchObject({ folder: home, notice: { tone: "warning" } });
		expect(readdirSync(assigned)).toEqual([]);
	});

	test("a second library is pointed out, and replaces nothing", async () => {
		write(join(home, ".progress.db"), "here");
		write(join(assigned, ".progress.db"), "there");
		const { folder, notice } = await prepareLibrary(computerOf());
		expect([folder, notice?.text]).toEqual([assigned, expect.stringContaining(home)]);
		expect(readFileSync(join(assigned, ".progress.db"), "utf8")).toBe("there");
	});

	test("a drive that cannot be used gives a warning, and work goes to the home folder", async () => {
		write(root.file("drive"));
		const { folder, notice } = await prepareLibrary(computerOf());
		expect([folder, notice?.tone]).toEqual([home, "warning"]);
	});

	test("a drive that is missing is not created again, and the home library is handed to the merge when it is back", async () => {
		write(join(home, "old.quorate"));
		await prepareLibrary(computerOf());
		renameSync(root.file("drive"), root.file("disconnected"));
		for (let start = 0; start < 2; start++) {
			const { folder, notice } = await prepareLibrary(computerOf());
			expect([folder, notice?.text]).toEqual([home, expect.stringContaining(`${assigned} is missing`)]);
		}
		expect(existsSync(root.file("drive"))).toBe(false);

		writeOutage(home, { version: 1, stamps: {}, names: {} });
		renameSync(root.file("disconnected"), root.file("drive"));
		expect(await prepareLibrary(computerOf())).toEqual({ folder: assigned, unmergedHome: home, oldCopies: [home] });
	});

	test("the command line warns while the drive is missing, and uses the same library as the window", async () => {
		expect(findLibraryWarning(computerOf())).toBeUndefined();
		await prepareLibrary(computerOf());
		expect(findLibraryWarning(computerOf())).toBeUndefined();

		renameSync(root.file("drive"), root.file("disconnected"));
		expect(findLibraryWarning(computerOf())).toContain(`${assigned} is missing`);
		expect(findLibraryFolder(computerOf())).toBe(home);
		expect(findLibraryWarning(computerOf("ida", { QUORATE_LIBRARY: "mine" }))).toBeUndefined();
	});

	test("a changed setting copies the library that was last in use", async () => {
		write(join(home, "old.quorate"));
		await prepareLibrary(computerOf());
		write(join(assigned, "new.quorate"));
		write(root.file("library-folder.txt"), root.file("other"));
		expect(findLibraryFolder(computerOf())).toBe(assigned);

		const { folder, notice } = await prepareLibrary(computerOf());
		expect([readdirSync(folder).sort(), notice?.tone]).toEqual([["new.quorate", "old.quorate"], "note"]);
		expect(await prepareLibrary(computerOf())).toEqual({ folder: root.file("other/ida"), oldCopies: [home] });
	});

	test("a changed setting names the earlier library if that cannot be copied", async () => {
		await prepareLibrary(computerOf());
		write(join(assigned, "run.quorate"));
		renameSync(root.file("drive"), root.file("disconnected"));
		write(root.file("library-folder.txt"), root.file("other"));
		expect((await prepareLibrary(computerOf())).notice?.text).toContain(assigned);
	});

	test("an invalid setting is reported by its file's name", async () => {
		write(root.file("library-folder.txt"), "Quorate");
		expect(() => findLibraryFolder(computerOf())).toThrow("library-folder.txt must have a full path");
		expect(defaultLibraryFolder(computerOf())).toBe(home);
		expect((await prepareLibrary(computerOf())).notice?.text).toContain("library-folder.txt");
	});
});
