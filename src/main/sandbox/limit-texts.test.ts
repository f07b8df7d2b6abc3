import { expect, test } from "vitest";
import { parseSandboxLimit } from "../../shared/events/recorded-texts.ts";
import { attachFiles } from "../../shared/program/attached-files.ts";
import { testInline } from "../batch/inline-test.ts";
import { channelMessage, restrictions, stackMessage, workMessage } from "./wasi/limit-messages.ts";

const nodes = [{ name: "n1", services: [{ service: "./main.js" }] }];
const lab = JSON.stringify({ id: "test", title: "Test", shows: "Test.", duration: "1s", nodes });

test.each([
	['require("net")', "scriptFeature"],
	['require("zlib")', "scriptFeature"],
	['require("fs").existsSync(".")', "scriptFeature"],
	['const load = require; load("helper")', "scriptFeature"],
	['const load = require; load("./other.js")', "scriptFeature"],
	['require("readline").createInterface({ input: {} })', "scriptFeature"],
	["misspelt()", null],
])("the sandbox's own error for %s is read as the limit %s", (source, limit) => {
	const text = attachFiles(lab, new Map([["main.js", source]]));
	const verdict = testInline({ text, fileName: "lab.yaml", guide: "" }, { seeds: 1, kinds: ["pause"] });
	expect([verdict.status, parseSandboxLimit(verdict.explanation)]).toEqual(["failed", limit]);
});

test("a module's limits are distinguished from its own errors", () => {
	const limits = [workMessage, channelMessage, stackMessage].map(parseSandboxLimit);
	expect(limits).toEqual(["moduleWork", "moduleFeature", null]);
});

test.each(Object.entries(restrictions))("the restriction on %s is a feature that modules lack", (_name, text) => {
	expect(parseSandboxLimit(text)).toBe("moduleFeature");
});
