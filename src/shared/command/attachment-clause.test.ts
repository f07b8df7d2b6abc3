import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { attachmentIdOf, attachmentsNamedBy, withoutAttachmentId } from "./attachment-clause.ts";
import { askLine, canonicalLine, parseCommand } from "./command-grammar.ts";
import { commandAsGiven, commandNotice } from "./command-notices.ts";
import { savedFileName } from "./saved-file.ts";

const plan = labPlan("one-computer");
const id = "1e5".padEnd(64, "0");

test.each(["save a", 'save "a\\', ""])("an attachment follows the request %j, and users do not see it", (request) => {
	const line = canonicalLine(askLine("laptop", request, id), plan);
	expect(parseCommand(line, plan)).toEqual({ kind: "ask", node: 0, line: request, attachmentId: id });
	expect(attachmentIdOf(canonicalLine(`every 1s 2 times ${line}`, plan))).toBe(id);
	expect(withoutAttachmentId(`${line}: laptop is down`)).toBe(`${askLine("laptop", request)}: laptop is down`);
	expect(commandAsGiven(line, plan) + commandNotice(line, plan)).not.toContain("sha256");
});

test.each([`save a with sha256:${id}`, `echo "a" with sha256:${id}`, 'echo "a" with file "b"'])(
	"typed text stays text: %s",
	(request) => {
		const line = canonicalLine(askLine("laptop", request), plan);
		expect(parseCommand(line, plan)).toEqual({ kind: "ask", node: 0, line: request });
		expect([attachmentsNamedBy([{ line }], undefined).size, withoutAttachmentId(line)]).toEqual([0, line]);
	},
);

test("a run cannot take an unknown hash, or the name of a lab's file", () => {
	for (const line of [askLine("laptop", "save a", id), 'ask laptop "save a" with file "b"'])
		expect(() => attachmentsNamedBy([{ line }], new Map())).toThrow(
			expect.objectContaining({ code: "command-invalid" }),
		);
});

test.each([
	["save a.txt", "a.txt"],
	["  save docs/'b c'.txt ", "b c.txt"],
	["save 'it'\\''s'", "it's"],
	['save -- "-a \\"b\\""', '-a "b"'],
	["save a b", undefined],
	["save docs/", undefined],
	["saved a", undefined],
])("the file of %j is %j", (request, name) => {
	expect(savedFileName(request)).toBe(name);
});
