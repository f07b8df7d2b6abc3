import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { labText } from "../../../test/support/runs/lab-run.ts";
import { testNeeding } from "../../../test/support/system-needs.ts";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel } from "../../core/kernel.ts";
import { compile } from "../../engine/run/lab-text.ts";
import { registry } from "../../os/registry.ts";
import { attachmentFilesOf } from "../../shared/lab/attachment-files.ts";
import { attachmentBytesMax, withoutAttachments } from "../../shared/plan/attachments.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { readLab } from "../catalog/lab-catalog.ts";
import { sha256Hex } from "../files/hash.ts";
import { separateAttachments } from "../session-store/attachments.ts";

let folder: TempFolder;
beforeEach(() => {
	folder = new TempFolder();
});
afterEach(() => folder.remove());

/** @returns the lab's folder */
function writeLab(line: string, files: { readonly [name: string]: string }, name = "lab"): string {
	const root = folder.file(name);
	mkdirSync(join(root, "attachments"), { recursive: true });
	const scenario = `scenario:\n  - 3s ask laptop ${line}\n\nchecks:`;
	writeFileSync(join(root, "lab.yaml"), labText("one-computer").replace(/^scenario:.*?^checks:/ms, scenario));
	for (const [file, content] of Object.entries(files)) writeFileSync(join(root, "attachments", file), content);
	return root;
}

const planOf = (root: string): Plan => compile(readLab(root), registry, {}).plan;

test.each(['"save a.py"', "save docs/a.py", '"save b.py" with file "a.py"'])("%s takes only its own file", (line) => {
	const root = writeLab(line, { "a.py": "print(1)", "private.txt": "secret" });
	expect(attachmentFilesOf(readLab(root).text).size).toBe(1);
	expect([...(planOf(root).attachments?.keys() ?? [])]).toEqual([sha256Hex("print(1)")]);
});

test("a file that is named but missing is a problem of the lab", () => {
	expect(() => planOf(writeLab('"save a" with file "b"', {}))).toThrow("file not found: b");
});

test("a file that is too large, or in a folder of private files, is refused", () => {
	expect(() => readLab(writeLab('"save a"', { a: "x".repeat(attachmentBytesMax + 1) }))).toThrow("at most 1,600 KB");
	expect(() => readLab(writeLab('"save a"', { a: "secret" }, "Downloads"))).toThrow("may be private");
});

testNeeding("symlinks", "a link is refused", () => {
	const root = writeLab('"save a"', {});
	writeFileSync(join(root, "key.yaml"), "secret");
	symlinkSync(join(root, "key.yaml"), join(root, "attachments", "a"));
	expect(() => readLab(root)).toThrow("it is a link");
});

test("bytes that do not have their hash are not recorded", () => {
	const root = writeLab('"save a"', { a: "one" });
	const forged = readLab(root).text.replace(`:${btoa("one")}"`, `:${btoa("two")}"`);
	expect(() => separateAttachments({ labText: forged, plan: planOf(root) })).toThrow("damaged");
});

test("a kernel does not start without the bytes of its scenario", () => {
	const plan = withoutAttachments(planOf(writeLab('"save a"', { a: "one" })));
	expect(() => new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) })).toThrow("is missing");
});
