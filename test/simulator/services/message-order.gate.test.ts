/**
 * A service's definition must name a message's parts in the order in which its code writes and reads them. Messages are
 * positional lists, so nothing else would detect swapped names.
 */
import { describe, expect, test } from "vitest";
import * as descriptorsByFolder from "../../../src/os/all-descriptors.ts";
import { registry } from "../../../src/os/registry.ts";
import type { BodyShape } from "../../../src/shared/plan/body-shape.ts";
import { isTestFile, readTree, rootDirectory } from "../../architecture/files.ts";

const nameOf = (shape: BodyShape): string => (typeof shape === "string" ? shape : (shape.name ?? ""));

/** The part names of every tuple in a shape. */
function collectTuples(shape: BodyShape | undefined): readonly (readonly string[])[] {
	if (shape === undefined || typeof shape === "string" || "words" in shape) return [];
	if ("each" in shape) return collectTuples(shape.each);
	if ("within" in shape) return Object.values(shape.within).flatMap(collectTuples);
	return [shape.parts.map(nameOf), ...shape.parts.flatMap(collectTuples)];
}

const withoutComments = (text: string): string => text.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, "");

/** The items of every square-bracketed list in source text. */
function parseBracketLists(text: string): readonly (readonly string[])[] {
	const lists: string[][] = [];
	const openBrackets: { readonly bracket: string; readonly items: string[]; from: number }[] = [];
	for (let offset = 0; offset < text.length; offset++) {
		const char = text[offset] as string;
		const innermost = openBrackets.at(-1);
		if ("[({".includes(char)) openBrackets.push({ bracket: char, items: [], from: offset + 1 });
		else if (char === "," && innermost !== undefined) {
			innermost.items.push(text.slice(innermost.from, offset));
			innermost.from = offset + 1;
		} else if ("])}".includes(char) && innermost !== undefined) {
			openBrackets.pop();
			if (innermost.bracket === "[")
				lists.push([...innermost.items, text.slice(innermost.from, offset)].map((item) => item.trim()));
		}
	}
	return lists;
}

/** The name of an item: a label (`hops: number`), a binding (`hops = 0`), or the last property of an expression. */
function itemName(item: string): string {
	return /^(\w+)\??\s*(?::|=(?!=)|$)/.exec(item)?.[1] ?? /^[\w.#]*[.#](\w+)$/.exec(item)?.[1] ?? "";
}

const sources = [...readTree(rootDirectory, ["src/os"], [".ts"])]
	.filter(([path]) => !isTestFile(path))
	.map(([path, text]) => ({ path, text }));

/** The folder's name is that of its descriptor, in kebab-case. */
function folderOf(service: string): string {
	const [name] = Object.entries(descriptorsByFolder).find(([, { services }]) => service in services) ?? [];
	if (name === undefined) throw new Error(`no descriptor has the service ${service}`);
	return `src/os/${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}/`;
}

function findSourceLists(service: string): readonly (readonly string[])[] {
	const folder = folderOf(service);
	return sources
		.filter(({ path }) => path.startsWith(folder))
		.flatMap(({ text }) => parseBracketLists(withoutComments(text)).map((items) => items.map(itemName)));
}

const isSame = (a: readonly string[], b: readonly string[]): boolean =>
	a.length === b.length && a.every((name, index) => name === b[index]);

const tuples = [...registry].flatMap(([service, definition]) =>
	Object.entries(definition.bodies ?? {}).flatMap(([message, { body, answer }]) =>
		[...collectTuples(body), ...collectTuples(answer)]
			.filter((partNames) => partNames.length > 1)
			.map((partNames) => ({ service, message, partNames })),
	),
);

describe("positional messages", () => {
	test("are found in all services that describe them", () => {
		expect(tuples.length).toBeGreaterThan(25);
		expect(new Set(tuples.map(({ service }) => service)).size).toBeGreaterThan(10);
	});

	test.each(tuples)("$message: $partNames are read or written in this order only", ({ service, partNames }) => {
		const lists = findSourceLists(service);
		const sorted = [...partNames].sort();
		expect(lists.filter((list) => isSame(list, partNames)).length).toBeGreaterThan(0);
		expect(lists.filter((list) => isSame([...list].sort(), sorted) && !isSame(list, partNames))).toEqual([]);
	});
});
