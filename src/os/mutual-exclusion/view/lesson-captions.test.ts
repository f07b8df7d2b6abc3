import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { consentChanged, entryWanted, sectionEntered } from "../fact-names.ts";
import { captionContenders, captionPrinter } from "./lesson-captions.ts";
import { readContenders } from "./model.ts";

const names = ["node-1", "node-2", "node-3"];
const propsFor = factTableBuilder(Object.fromEntries(names.map((name) => [name, ["mutual-exclusion"]])));
const asks = (node: string) =>
	[
		node,
		entryWanted,
		{ algorithm: "ricart-agrawala", asks: names.filter((name) => name !== node), request: 1 },
	] as const;
const enters = (node: string) => [node, sectionEntered, null] as const;

test("waiting for a crashed voter is marked, and a long wait of all nodes is reported as blocked", () => {
	const consent = ["node-1", consentChanged, { key: "node-3", consent: "given", request: 1 }] as const;
	const contenders = readContenders(propsFor([asks("node-1"), asks("node-3"), consent], { down: ["node-2"] }));
	expect([...captionContenders(contenders).byNode.values()]).toEqual([
		{ text: "waiting", tone: "bad" },
		{ text: "waiting", tone: "bad" },
	]);
	expect(captionPrinter(contenders, 10_000).text).toBe("The printer is idle");
	expect(captionPrinter(contenders, 2_000_000).text).toMatch(/^Printing is blocked/);
});

test("the printer counts the nodes that are captioned as printing", () => {
	const contenders = readContenders(propsFor([enters("node-1"), enters("node-2")]));
	expect([...captionContenders(contenders).byNode.values()].map(({ text }) => text)).toEqual(["printing", "printing"]);
	expect(captionPrinter(contenders, 0).text).toMatch(/^2 nodes print at once/);
});
