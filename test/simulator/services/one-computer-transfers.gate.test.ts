/** Files of the real computer on the lab `one-computer`: in, through pipes, and out again. */
import { afterEach, expect, test, vi } from "vitest";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { encodeUtf8, joinBytes } from "../../../src/os/common/utf8.ts";
import { ClusterSystem } from "../../../src/os/shell/unix/cluster-system.ts";
import { attachmentBytesMax } from "../../../src/shared/plan/attachments.ts";
import { OneComputer } from "../../support/services/one-computer.ts";
import { downloadBytes, withFiles } from "../../support/services/own-programs.ts";

function randomBytes(length: number): Uint8Array {
	const choices = new Choices(length);
	return Uint8Array.from({ length }, () => choices.below(256));
}

const hexOf = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString("hex");
const latin1 = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text, "latin1"));

afterEach(() => {
	vi.restoreAllMocks();
});

test.each([0, 1, attachmentBytesMax])("a file of %i bytes comes back unchanged after the crash of a rack", (length) => {
	const content = randomBytes(length);
	const computer = withFiles({ "budget.pdf": content });
	computer.command("crash @rack-a");
	expect(hexOf(downloadBytes(computer, "budget.pdf")) === hexOf(content)).toBe(true);
	expect(computer.answers.at(-1)?.download).toEqual({ name: "budget.pdf", bytes: length });
	expect(computer.problems).toEqual([]);
});

test("bytes that are not text survive pipes, > and >>", () => {
	const content = randomBytes(40_000);
	const computer = withFiles({ a: content });
	computer.run("cat a | cat | head -n 99999 > b");
	computer.run("cat a >> b");
	expect(hexOf(downloadBytes(computer, "b"))).toBe(hexOf(joinBytes([content, content])));
	expect([computer.type("cat a | wc -c"), computer.type("wc -c a")]).toEqual(["40000", "40000 a"]);
	expect(computer.problems).toEqual([]);
});

test("grep and sort keep the letters of a Windows-1252 table", () => {
	const computer = withFiles({ "t.csv": latin1("name\r\nZoë;2\r\nBo;3\r\nJosé;2\r\nend\r\n") });
	computer.run("grep ';2' t.csv | sort > two.csv");
	expect(downloadBytes(computer, "two.csv")).toEqual(latin1("José;2\r\nZoë;2\r\n"));
	expect(computer.problems).toEqual([]);
});

test("a text keeps its byte order mark", () => {
	const line = `\ufeff${"title ".repeat(20)}`;
	const computer = withFiles({ "novel.txt": `${line}\n${line}\nend\n` });
	computer.run("grep title novel.txt > titles.txt");
	expect(downloadBytes(computer, "titles.txt")).toEqual(encodeUtf8(`${line}\n${line}\n`));
	expect(computer.type("head -1 novel.txt")).toBe(line);
	expect(computer.problems).toEqual([]);
});

test("save without a file, or onto a directory, changes nothing", () => {
	const computer = withFiles({ a: "old\n" });
	computer.run("mkdir d");
	expect(computer.run("save a")).toMatchObject({ state: "refused", lacksAttachment: true });
	expect(computer.run("save d", "new")).toMatchObject({ answer: "save: d: Is a directory" });
	expect(computer.type("cat a")).toBe("old");
	expect(computer.type("find d")).toBe("d");
	expect(computer.problems).toEqual([]);
});

test("a download has the file's name without its directory", () => {
	const computer = new OneComputer();
	computer.run("mkdir d");
	computer.run("save 'd/my file.txt'", "abc");
	expect(computer.run("download d/my*").download).toEqual({ name: "my file.txt", bytes: 3 });
});

test("shell.oneComputer catches a download with wrong bytes", () => {
	const { download } = ClusterSystem.prototype;
	vi.spyOn(ClusterSystem.prototype, "download").mockImplementation(function (this: ClusterSystem, file) {
		download.call(this, { ...file, content: file.content.toReversed() });
	});
	const computer = withFiles({ a: "abc" });
	computer.run("download a");
	expect(computer.violation).toMatch(/"download a" with other bytes than the file has$/);
});
