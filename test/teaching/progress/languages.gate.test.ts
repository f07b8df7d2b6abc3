// Also runs under Wine.
/** Tests that the progress and the copies for other editors keep a student's code in both languages. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { CodeCopies } from "../../../src/main/lab-service/progress/code-copies.ts";
import type { ActionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { Computer, computerWithAda, newWriter } from "./fixtures.ts";

const block = "counter";
const workOf = (computer: Computer) => foldLog(computer.log("ada")).blocks.get(block);

test("much typing and testing in Python replaces neither the JavaScript code nor its test result", () => {
	const computer = computerWithAda();
	const writer = newWriter();
	const passed = { kind: "tested", block, digest: "a", isPassed: true } as const;
	computer.append("ada", [{ kind: "code", block, text: "// mine" }, passed], { writer });
	for (let edit = 0; edit < 25; edit++) {
		const actions: ActionLog = [
			{ kind: "language", block, language: "python" },
			{ kind: "code", block, text: `# ${edit}`, language: "python" },
			{ ...passed, digest: "b", language: "python" },
		];
		computer.append("ada", actions, edit < 5 ? { writer } : {});
	}
	const work = workOf(computer);
	expect([work?.codeVersions.javascript, work?.codeVersions.python.at(-1)]).toEqual([["// mine"], "# 24"]);
	expect(work?.tests).toContainEqual(passed);
});

test("a file of format 5 opens with the code in both languages, and is written whole", () => {
	const text = readFileSync(
		new URL("../../fixtures/progress/format-5/languages.progress.json", import.meta.url),
		"utf8",
	);
	const computer = new Computer();
	computer.import(text);
	expect(workOf(computer)).toMatchObject({
		language: "python",
		codeVersions: { javascript: ["// in JavaScript\n"], python: ["# in Python\n"] },
	});
	const written = JSON.parse(new TextDecoder().decode(computer.transfer.exportFile("ada")));
	expect(written).toEqual({ ...JSON.parse(text), version: 7 });
});

test("each language has its own copy for other editors, with its own support files", async () => {
	const computer = computerWithAda();
	const copies = new CodeCopies(computer.folder, {
		read: async (key) => computer.store.read(key).log,
		append: async (request) => computer.store.append(request),
	});
	const edit = async (file: string, code: string): Promise<readonly string[]> => {
		const request = { learner: "ada", work: null, lesson: "commit", block, file, starter: "starter", create: true };
		const path = (await copies.sync(request)).path ?? "";
		writeFileSync(path, code);
		return readdirSync(dirname(path)).filter((name) => !name.startsWith("."));
	};
	expect(await edit("counter.js", "// mine")).toEqual(["counter.js", "jsconfig.json", "quorate.d.ts"]);
	expect(await edit("counter.py", "# mine")).toEqual(["counter.py", "quorate.pyi"]);
	await copies.syncAll("ada");
	expect(workOf(computer)?.codeVersions).toEqual({ javascript: ["// mine"], python: ["# mine"] });
});

test("a copy for other editors has the encoding that the code declares, and gives the same code back", async () => {
	const computer = computerWithAda();
	const copies = new CodeCopies(computer.folder, {
		read: async (key) => computer.store.read(key).log,
		append: async (request) => computer.store.append(request),
	});
	const text = "# coding: iso-8859-2\ncity = 'Łódź'\n";
	computer.append("ada", [{ kind: "code", block, text, language: "python" }]);
	const request = { learner: "ada", work: null, lesson: "commit", block, file: "a.py", starter: "", create: true };
	const path = (await copies.sync(request)).path ?? "";
	expect(readFileSync(path, "latin1")).toContain("'\xa3\xf3d\xbc'");
	await copies.syncAll("ada");
	// As release 0.5.0 wrote it.
	writeFileSync(path, text);
	await copies.syncAll("ada");
	expect(workOf(computer)?.codeVersions.python).toEqual([text]);
});
