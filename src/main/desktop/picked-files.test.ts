import { mkdirSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { testNeeding } from "../../../test/support/system-needs.ts";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { PickedFiles } from "./picked-files.ts";

const picked = new PickedFiles(async (path) => path);

function makeClassFolder(): TempFolder {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	mkdirSync(folder.file("class/group é"), { recursive: true });
	writeFileSync(folder.file("class/group é/work.txt"), "answers");
	return folder;
}

test("a folder offers each of its files once, under the path that a browser would give", async () => {
	const folder = makeClassFolder();
	const files = await picked.offer([folder.file("class")]);
	expect(files).toMatchObject([{ name: "work.txt", relativePath: "class/group é/work.txt", bytes: 7 }]);
	const url = files[0]?.url ?? "";
	expect(await new Response(await picked.take(url)).text()).toBe("answers");
	expect(await picked.take(url)).toBeNull();
	expect(await picked.take(folder.file("class/group é/work.txt"))).toBeNull();
});

test("a picked file that no longer exists cannot be read, but the others are still offered", async () => {
	const folder = makeClassFolder();
	const files = await picked.offer([folder.file("gone.quorate"), folder.file("class")]);
	expect(files).toMatchObject([{ name: "gone.quorate" }, { name: "work.txt" }]);
	expect(await picked.take(files[0]?.url ?? "")).toBeNull();
});

testNeeding("junctions", "a link to a parent folder is not followed", async () => {
	const folder = makeClassFolder();
	symlinkSync(folder.path, folder.file("class/cycle"), "junction");
	expect(await picked.offer([folder.file("class")])).toMatchObject([{ relativePath: "class/group é/work.txt" }]);
});

test("more than 4 GB is refused before anything is read", async () => {
	const path = makeClassFolder().file("class/group é/work.txt");
	truncateSync(path, 2 ** 24);
	await expect(picked.offer(Array.from({ length: 257 }, () => path))).rejects.toThrow("at most 4 GB");
});
