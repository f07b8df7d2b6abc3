import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { processImageName } from "../sandbox/process/process-engine.ts";
import { pythonFileNames } from "../sandbox/python/python-engine.ts";
import { builtFile } from "../threads/thread-entry.ts";
import { checkPythonFiles } from "./python-files.ts";

const pinnedNames = Object.values(pythonFileNames);
const names = [...pinnedNames, processImageName];
let folder: string;

beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-python-files-"));
	for (const name of names) copyFileSync(builtFile(name), join(folder, name));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

test("the built files pass", async () => {
	await expect(checkPythonFiles(folder)).resolves.toBeUndefined();
});

test.each(names)("a missing %s is named", async (name) => {
	rmSync(join(folder, name));
	await expect(checkPythonFiles(folder)).rejects.toThrow(`Python's file ${join(folder, name)} is missing`);
});

test.each(pinnedNames)("one changed byte in %s is found", async (name) => {
	const bytes = readFileSync(join(folder, name));
	bytes.writeUInt8(bytes.readUInt8(bytes.length - 1) ^ 1, bytes.length - 1);
	writeFileSync(join(folder, name), bytes);
	await expect(checkPythonFiles(folder)).rejects.toThrow(`Python's files in ${folder} are damaged`);
});
