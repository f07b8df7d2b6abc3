/**
 * Finds unused parts of the contract between window and lab service: every call must be made, and every push sent and
 * handled.
 */
import { describe, expect, test } from "vitest";
import { callNames } from "../../src/contract/calls.ts";
import { pushes } from "../../src/contract/pushes.ts";
import { isTestFile, readTree, rootDirectory } from "./files.ts";

const readLayerSource = (layer: string): string =>
	[...readTree(rootDirectory, [layer], [".ts", ".tsx"])]
		.filter(([path]) => !isTestFile(path))
		.map(([, text]) => text)
		.join("\n");

const rendererSource = readLayerSource("src/renderer");
const mainSource = readLayerSource("src/main");

/** Whether the quoted name follows one of the prefixes (regex sources). A mention in a type does not count as a use. */
const isUsedIn = (text: string, prefixes: readonly string[], name: string): boolean =>
	prefixes.some((prefix) => new RegExp(`${prefix}"${name.replace(".", "\\.")}"`).test(text));

describe("the contract", () => {
	test("the window makes every call", () => {
		expect(callNames.length).toBeGreaterThan(50);
		expect(callNames.filter((name) => !isUsedIn(rendererSource, ["\\b(?:call|queryLog)\\(\\s*"], name))).toEqual([]);
	});

	test("the lab service sends every push, and the window handles it", () => {
		const names = Object.keys(pushes);
		expect(
			names.filter(
				(name) =>
					!isUsedIn(
						mainSource,
						["\\b(?:push|broadcast|pushFromHost|pushToActiveWindow)\\(\\s*", "\\bpushToWatchers\\(\\s*[\\w.]+,\\s*"],
						name,
					),
			),
		).toEqual([]);
		expect(names.filter((name) => !isUsedIn(rendererSource, ["\\bclient\\.on\\(\\s*"], name))).toEqual([]);
	});
});
