/** Users copy the examples in docs/reference/lab-format.md, so they must work. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { frontPlan } from "../../../test/support/kernel/plans.ts";
import { parseCheck } from "../check/check-grammar.ts";
import { compileLab } from "./compile.ts";
import { labJsonSchema } from "./json-schema.ts";

const root = new URL("../../../", import.meta.url);
const page = readFileSync(new URL("docs/reference/lab-format.md", root), "utf8");

function codeBlocks(language: string): readonly string[] {
	return [...page.matchAll(new RegExp(`^\`\`\`${language}\\n([\\s\\S]*?)^\`\`\``, "gm"))].map(
		(match) => match[1] as string,
	);
}

const codeLines = (language: string): readonly string[] =>
	codeBlocks(language).flatMap((text) => text.trim().split("\n"));
const plan = frontPlan({ names: ["http.request", "queue.length", "visit"] });

test("the complete example lab compiles", () => {
	const services = ["crowd", "balancer", "web-server"].map((name) => ({
		name,
		names: ["visit"],
		configure: (config: unknown) => config,
	}));
	const [text] = codeBlocks("yaml");
	expect(compileLab({ text: text as string, fileName: "page", services }).plan.nodes).toHaveLength(5);
});

test.each(codeLines("check"))("check %s", (line) => {
	expect(() => parseCheck(line, plan)).not.toThrow();
});

test("every format key is documented", () => {
	const keys = new Set<string>();
	const collect = (value: unknown): void => {
		if (typeof value !== "object" || value === null) return;
		const { properties } = value as { properties?: object };
		for (const key of Object.keys(properties ?? {})) keys.add(key);
		for (const child of Object.values(value)) collect(child);
	};
	collect(labJsonSchema());
	const pages = page + readFileSync(new URL("docs/reference/design-tasks.md", root), "utf8");
	expect([...keys].filter((key) => !new RegExp(`\\b${key}\\b`).test(pages))).toEqual([]);
});
