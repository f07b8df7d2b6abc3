import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { sweepTemporaryFolders, TemporaryFolder } from "./temporary-folder.ts";

const dayMs = 86_400_000;

let system: TempFolder;
let stick: TempFolder;
beforeEach(() => {
	system = new TempFolder();
	stick = new TempFolder();
	for (const name of ["TMPDIR", "TEMP"]) vi.stubEnv(name, system.path);
});
afterEach(() => {
	vi.unstubAllEnvs();
	system.remove();
	stick.remove();
});

/** Another process copies a session, begins to write `partialPath`, and is killed. */
function killDuringSave(partialPath: string): void {
	const script = `
		import { writeFileSync } from "node:fs";
		import { TemporaryFolder } from ${JSON.stringify(new URL("temporary-folder.ts", import.meta.url).href)};
		const folder = new TemporaryFolder();
		writeFileSync(folder.path + "/1", "a whole session");
		await folder.guardPartialFile(process.argv[1], async () => {
			writeFileSync(process.argv[1], "half a session");
			process.kill(process.pid, "SIGKILL");
		});`;
	spawnSync(process.execPath, ["--experimental-strip-types", "--input-type=module", "-e", script, partialPath]);
}

test("a sweep deletes both copies that a killed Save has left", async () => {
	writeFileSync(stick.file("run.quorate"), "the earlier save");
	killDuringSave(stick.file("run.quorate.0123456789ab.partial"));
	expect([readdirSync(system.path).length, readdirSync(stick.path).length]).toEqual([1, 2]);
	await sweepTemporaryFolders(Date.now());
	expect([readdirSync(system.path), readdirSync(stick.path)]).toEqual([[], ["run.quorate"]]);
});

test("a folder that is in use stays, however old it is", async () => {
	const folder = new TemporaryFolder();
	writeFileSync(join(folder.path, "1"), "");
	await sweepTemporaryFolders(Date.now() + 30 * dayMs);
	expect(readdirSync(folder.path)).toEqual(["1"]);
	folder.remove();
	expect(readdirSync(system.path)).toEqual([]);
});

test("a folder without a lock stays for a week, and those of other programs forever", async () => {
	for (const name of ["quorate-files-old", "other"]) mkdirSync(system.file(name));
	await sweepTemporaryFolders(Date.now() + dayMs);
	expect(existsSync(system.file("quorate-files-old"))).toBe(true);
	await sweepTemporaryFolders(Date.now() + 8 * dayMs);
	expect(readdirSync(system.path)).toEqual(["other"]);
});
