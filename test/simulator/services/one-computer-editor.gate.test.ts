/** The shell's side of the editor on the lab `one-computer`. */
import { afterEach, expect, test, vi } from "vitest";
import { editorText, editorVersion } from "../../../src/os/shell/fact-names.ts";
import { ClusterSystem } from "../../../src/os/shell/unix/cluster-system.ts";
import { replaceLine } from "../../../src/os/shell/view/unix-lines.ts";
import { decodeFile, encodeFile } from "../../../src/renderer/features/run/editor/editor-files.ts";
import type { OneComputer } from "../../support/services/one-computer.ts";
import { withFiles } from "../../support/services/own-programs.ts";

afterEach(() => {
	vi.restoreAllMocks();
});

/** What the editor shows of a file; null if it is missing. */
function shownText({ facts }: OneComputer, path: string): string | null | undefined {
	if (facts.of(editorVersion).findLast(({ value }) => value.key === path)?.value.version === "none") return null;
	const content = facts.of(editorText).findLast(({ value }) => value.path === path)?.value.content;
	return content && decodeFile(content);
}

test.each(["edit", "nano", "vi"])("%s hands over a text unchanged, and creates no missing file", (word) => {
	const text = "\ufeffZoë\r\n🔥\n";
	const computer = withFiles({ a: text });
	expect(computer.run(`${word} a`)).toMatchObject({ answer: "", editor: { outcome: "opened", path: "a" } });
	expect(shownText(computer, "a")).toBe(text);
	expect(computer.run(`${word} b`).lacksAttachment).toBeUndefined();
	expect(shownText(computer, "b")).toBeNull();
	expect(computer.type("ls")).toBe("a");
	expect(computer.problems).toEqual([]);
});

test("edit refuses what is not a text file", () => {
	const computer = withFiles({ nul: Uint8Array.of(65, 0), latin: Uint8Array.of(0x5a, 0xeb, 10) });
	computer.run("mkdir d");
	expect(["nul", "latin", "d", "x/y", "nul; ls"].map((name) => computer.type(`edit ${name}`))).toEqual([
		"edit: nul: this is not a text file in UTF-8",
		"edit: latin: this is not a text file in UTF-8",
		"edit: d: Is a directory",
		"edit: x/y: No such file or directory",
		expect.stringContaining("must be typed alone"),
	]);
	expect(computer.facts.of(editorText)).toEqual([]);
	expect(computer.problems).toEqual([]);
});

test("an example is saved only if its file is missing", () => {
	const computer = withFiles({ mine: "my work" });
	for (const name of ["mine", "new"]) computer.run(`edit ${name}`, "example");
	expect([computer.type("cat mine"), computer.type("cat new")]).toEqual(["my work", "example"]);
	expect([shownText(computer, "mine"), shownText(computer, "new")]).toEqual(["my work", "example"]);
	expect(computer.problems).toEqual([]);
});

test("the editor follows every change of an opened file", () => {
	const computer = withFiles({ a: "1\n", b: "other\n" });
	computer.run("edit a");
	const steps = { "echo 2 >> a": "1\n2\n", "mv a c": null, "cp c a": "1\n2\n", "mv b a": "other\n", "rm a": null };
	for (const [line, text] of Object.entries(steps)) {
		computer.run(line);
		expect(shownText(computer, "a"), line).toBe(text);
	}
	expect(shownText(computer, "c")).toBeUndefined();
	expect(computer.problems).toEqual([]);
});

test("the editor's save replaces only the version that it names, also after the laptop's restart", () => {
	const computer = withFiles({ "'./-my file'": "\ufefffirst 🔥\r\n" });
	const save = (base: string, text: string) => computer.run(replaceLine("-my file", encodeFile(base).version), text);
	expect(save("\ufefffirst 🔥\r\n", "second\n").editor?.outcome).toBe("saved");
	// As after an I/O error that left the outcome in doubt.
	expect(save("\ufefffirst 🔥\r\n", "second\n").editor?.outcome).toBe("saved");
	computer.command("crash laptop");
	computer.command("restart laptop");
	computer.wait(1);
	computer.run("echo more >> './-my file'");
	expect(save("second\n", "third\n")).toMatchObject({ state: "refused", editor: { outcome: "conflict" } });
	expect(shownText(computer, "-my file")).toBe("second\nmore\n");
	expect(computer.type("cat ./-my*")).toBe("second\nmore");
	expect(computer.problems).toEqual([]);
});

test("shell.oneComputer catches an editor that gets wrong bytes", () => {
	const { showInEditor } = ClusterSystem.prototype;
	vi.spyOn(ClusterSystem.prototype, "showInEditor").mockImplementation(function (this: ClusterSystem, file) {
		showInEditor.call(this, { ...file, content: file.content?.toReversed() ?? null });
	});
	const computer = withFiles({ a: "abc" });
	computer.run("edit a");
	expect(computer.violation).toContain("other bytes than the file has");
});
