/** Assignments and sessions embed a lab's text, whose programs keep the sandbox with which they were attached. */

import { expect, test } from "vitest";
import { testInline } from "../../src/engine/program-test/inline-test.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { attachFiles, detachFiles } from "../../src/shared/program/attached-files.ts";
import { labPlan, runPlan } from "../support/runs/lab-run.ts";
import { withNode } from "./program-run.ts";
import { runPython } from "./python-run.ts";

const nodes = [{ name: "n1", services: [{ service: "./main.js" }] }];
const lab = JSON.stringify({ id: "test", title: "Test", shows: "Test.", duration: "1s", nodes });
/** As the releases with only the first sandbox embedded it. */
const earlierLab = `${lab}\n--- # program files\n{"main.js":"// starter"}\n`;

const withBody = (text: string, body: string): string => attachFiles(text, new Map([["main.js", withNode(body)]]));

test("a large set of integers passes now, and still fails an assignment that was made with the first sandbox", () => {
	const body = "const set = new Set(); for (let i = 0; i < 100000; i++) set.add(i % 2000);";
	const verdictOf = (text: string) =>
		testInline(
			engineContext,
			{ text: withBody(text, body), fileName: "lab.yaml", guide: "" },
			{ seeds: 1, kinds: ["pause"] },
		);
	expect(verdictOf(lab).status).toBe("passed");
	expect(verdictOf(earlierLab)).toMatchObject({
		status: "failed",
		explanation: expect.stringContaining("20 million instructions"),
	});
});

test("a run that reaches no limit has the same events in both sandboxes, and the earlier plan names no version", () => {
	const body = "const set = new Set(); node.every(100, () => node.log([...set.add(node.random()).add(set.size)]));";
	const earlier = labPlan("test", {}, withBody(earlierLab, body));
	const latest = labPlan("test", {}, withBody(lab, body));
	expect(earlier.programs?.[0]).not.toHaveProperty("sandboxVersion");
	expect(latest.programs?.[0]).toHaveProperty("sandboxVersion", 3);
	expect(runPlan(latest, 1).fingerprint).toBe(runPlan(earlier, 1).fingerprint);
});

test("only a lab with Python gets the fourth sandbox, and an earlier lab with Python keeps its own", () => {
	const program = new Map([["main.py", "# new"]]);
	const earlierPythonLab = `${lab}\n# sandbox version 3\n--- # program files\n{"main.py":"# starter"}\n`;
	const versions = [lab, withBody(lab, ""), earlierPythonLab].map(
		(text) => detachFiles(attachFiles(text, program)).sandboxVersion,
	);
	expect(versions).toEqual([4, 4, 3]);
	expect(detachFiles(withBody(lab, "")).sandboxVersion).toBe(3);
});

test("an exception that is read in a later step still stops a Python node in the third sandbox", () => {
	const body = `
		async def fail(): raise KeyError("early")
		print(await asyncio.gather(fail(), asyncio.sleep(0.1), return_exceptions=True))`;
	expect(runPython(body, { sandboxVersion: 3 }).error?.message).toBe("KeyError: 'early'");
	expect(runPython(body).log()).toEqual(["[KeyError('early'), None]"]);
});
