/** Assignments and sessions embed a lab's text, which can name an earlier sandbox. Its programs run in today's. */

import { expect, test } from "vitest";
import { engineVersion } from "../../src/core/event-log.ts";
import { testInline } from "../../src/engine/program-test/inline-test.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { changedParts } from "../../src/main/run/parts.ts";
import { registry } from "../../src/os/registry.ts";
import { attachFiles, withoutFiles } from "../../src/shared/program/attached-files.ts";
import { labPlan } from "../support/runs/lab-run.ts";
import { withNode } from "./program-run.ts";

const nodes = [{ name: "n1", services: [{ service: "./main.js" }] }];
const lab = JSON.stringify({ id: "test", title: "Test", shows: "Test.", duration: "1s", nodes });
/** As the releases with only the first sandbox embedded it. */
const earlierLab = `${lab}\n--- # program files\n{"main.js":"// starter"}\n`;

const withBody = (text: string, body: string): string => attachFiles(text, new Map([["main.js", withNode(body)]]));

test("a large set of integers passes, also in an assignment that was made with the first sandbox", () => {
	const body = "const set = new Set(); for (let i = 0; i < 100000; i++) set.add(i % 2000);";
	const verdictOf = (text: string) =>
		testInline(
			engineContext,
			{ text: withBody(text, body), fileName: "lab.yaml", guide: "" },
			{ seeds: 1, kinds: ["pause"] },
		);
	expect(verdictOf(lab).status).toBe("passed");
	expect(verdictOf(earlierLab).status).toBe("passed");
});

test.each(["", "\n# sandbox version 2", "\n# sandbox version 4"])(
	"the comment %j stays, and has no effect",
	(comment) => {
		const body = 'node.every(100, () => node.measure("ticks", 1));';
		const text = withBody(earlierLab.replace(lab, lab + comment), body);
		expect(withoutFiles(text)).toBe(lab + comment);
		expect(labPlan("test", {}, text)).toEqual(labPlan("test", {}, withBody(lab, body)));
	},
);

test("only a lab with Python names the fourth sandbox, and an earlier lab with Python keeps its text", () => {
	const program = new Map([["main.py", "# new"]]);
	const earlierPythonLab = `${lab}\n# sandbox version 3\n--- # program files\n{"main.py":"# starter"}\n`;
	const versionIn = (text: string): number => Number(withoutFiles(text).at(-1));
	const texts = [lab, withBody(lab, ""), earlierPythonLab];
	expect(texts.map((text) => versionIn(attachFiles(text, program)))).toEqual([4, 4, 3]);
	expect(versionIn(withBody(lab, ""))).toBe(3);
});

test.each([
	["main.js", 2, [{ part: "sandbox", recorded: 2, present: 3 }]],
	["main.js", 3, []],
	["main.js", 4, []],
	["main.py", 3, [{ part: "sandbox", recorded: 3, present: 4 }]],
])("a session of %s in sandbox %i has the changed parts %j", (entry, sandboxVersion, changed) => {
	const programs = [{ entry, sandboxVersion, modules: [] }];
	const plan = { ...labPlan("test", {}, withBody(lab, "")), programs };
	expect(changedParts({ header: { engineVersion, serviceVersions: {} }, plan }, registry)).toEqual(changed);
});
