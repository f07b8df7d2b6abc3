/** Users copy the examples in docs/reference/faults.md, so they must work. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { parseScheduled } from "./command-grammar.ts";
import { parseRule } from "./command-rule.ts";
import { linkProperties } from "./link-properties.ts";

const page = readFileSync(new URL("../../../docs/reference/faults.md", import.meta.url), "utf8");
const plan = frontPlan({ names: ["raft.server", "visit"] });

function codeLines(language: string): readonly string[] {
	return [...page.matchAll(new RegExp(`^\`\`\`${language}\\n([\\s\\S]*?)^\`\`\``, "gm"))].flatMap(([, text = ""]) =>
		text.trim().split("\n"),
	);
}

test.each(codeLines("command"))("command %s", (line) => {
	expect(() => parseRule(line, plan)).not.toThrow();
});

test.each(codeLines("scenario"))("scenario line %s", (line) => {
	expect(() => parseScheduled(line, plan)).not.toThrow();
});

test("every link property is documented", () => {
	expect(linkProperties.filter((property) => !page.includes(`\`${property}\``))).toEqual([]);
});
