import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { marked } from "marked";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { programFolder } from "../files/program-folder.ts";
import { listLinks } from "./built-in-links.ts";

test("every https link that the parsers find in the labs, lessons and manual counts as built in", async () => {
	const folders = ["resources/labs", "resources/lessons", "docs"].map((name) => join(programFolder(), name));
	const readAll = (pattern: string): string[] =>
		folders.flatMap((cwd) => globSync(pattern, { cwd }).map((name) => readFileSync(join(cwd, name), "utf8")));
	const addresses: string[] = readAll("*/lab.yaml").flatMap((text) => parse(text).incident?.source ?? []);
	for (const text of readAll("**/*.md")) {
		void marked.walkTokens(marked.lexer(text), (token) => {
			if (token.type === "link") addresses.push(token.href);
		});
	}
	const expected = addresses.filter((address) => address.startsWith("https:")).map((address) => new URL(address).href);
	expect(expected.length).toBeGreaterThan(10);
	const links = await listLinks(folders);
	expect(expected.filter((address) => !links.has(address))).toEqual([]);
});
