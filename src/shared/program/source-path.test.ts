import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
	attachmentPathOf,
	freeName,
	isLabFilePath,
	portableName,
	programLimits,
	windowsDevice,
} from "./source-path.ts";

test("a portable name is one possible name on every system, and stays as it is", async () => {
	const part = fc.oneof(
		fc.constantFrom("..", "/", "\\", ".", " ", "nul", "COM1", ":", "\0", "\ud800"),
		fc.string({ unit: "binary", maxLength: 80 }),
	);
	await fc.assert(
		fc.property(fc.array(part, { maxLength: 4 }), (parts) => {
			const name = portableName(parts.join(""));
			expect(name).not.toMatch(/^$|[\p{Cc}/\\:*?"<>|]|[. ]$/u);
			expect(name).not.toMatch(windowsDevice);
			expect(portableName(name)).toBe(name);
			expect(isLabFilePath(attachmentPathOf(name))).toBe(true);
			expect(attachmentPathOf(name).length).toBeLessThanOrEqual(programLimits.pathChars);
		}),
		{ seed: 1, numRuns: 1_000 },
	);
	expect(portableName("Größe (2).csv")).toBe("Größe (2).csv");
});

test("a lab cannot carry an attachment outside its folder", () => {
	expect(isLabFilePath(attachmentPathOf("a").replace("a", "../a"))).toBe(false);
});

test("a free name differs from the taken ones in more than case", () => {
	expect([freeName("a.txt", ["A.TXT", "a 2.txt"]), freeName("a", ["a"])]).toEqual(["a 3.txt", "a 2"]);
});
