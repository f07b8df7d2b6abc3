/** Windows refuses `mkdir` for the top folder of a drive, although it exists. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { Library } from "../lab-service/library/library.ts";
import { makeOutputFolder } from "../teaching/assignment/output-files.ts";
import { replaceFileSync } from "./atomic-file.ts";
import { makeFolder, makeFolderSync } from "./durable-folder.ts";

const drive = vi.hoisted(() => ({
	root: "",
	guard(path: string): void {
		if (path === this.root) throw Object.assign(new Error("EPERM"), { code: "EPERM", path });
	},
}));

vi.mock("node:fs", async (load) => {
	const real = await load<typeof import("node:fs")>();
	return {
		...real,
		mkdirSync(path: string, options: { recursive: true }): string | undefined {
			drive.guard(path);
			return real.mkdirSync(path, options);
		},
	};
});

vi.mock("node:fs/promises", async (load) => {
	const real = await load<typeof import("node:fs/promises")>();
	return {
		...real,
		async mkdir(path: string, options: { recursive: true }): Promise<string | undefined> {
			drive.guard(path);
			return real.mkdir(path, options);
		},
	};
});

let folder: TempFolder;
beforeEach(() => {
	folder = new TempFolder();
	drive.root = folder.path;
});
afterEach(() => folder.remove());

test("files, outputs and the library can be in the top folder of a drive", async () => {
	expect(() => mkdirSync(drive.root, { recursive: true })).toThrow("EPERM");
	await makeFolder(drive.root);
	makeOutputFolder(drive.root);
	replaceFileSync(join(drive.root, "marks.csv"), "");
	replaceFileSync(join(drive.root, "report.html"), "", { isDurable: false });
	expect(new Library(drive.root).uniqueName("run")).toBe("run");
	expect(readdirSync(drive.root).sort()).toEqual(["marks.csv", "report.html"]);
});

test("a file is not accepted as a folder", () => {
	writeFileSync(folder.file("file"), "");
	expect(() => makeFolderSync(folder.file("file"))).toThrow("EEXIST");
});
