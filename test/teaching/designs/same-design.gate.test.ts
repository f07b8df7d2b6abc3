/** An edit that cannot change a run keeps the design's test. */

import { expect, test } from "vitest";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { listVersions } from "../../../src/renderer/features/lessons/state/exercise-source.ts";
import { isSameDesign } from "../../../src/shared/design/same-design.ts";
import { codeStatus, isTestCurrent, programBlocksOf, testDigest } from "../../../src/teaching/lesson/exercise.ts";
import type { ActionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { designs } from "../../support/teaching/design-task.ts";

const tested = designs.right;
const moved = tested.replace("name: web-1,", "name: web-1, position: [0.2, 0.3],");

test.each([
	["a moved node", moved],
	["a moved region", tested.replace("name: east,", "name: east, position: [0.2, 0.3],")],
	["a comment", `# Mine\n${tested}`],
	["another title", tested.replace("title: The", "title: My")],
	["another order of keys", tested.replace("name: web-1, role: web", "role: web, name: web-1")],
])("%s keeps the test", (_, text) => {
	expect(text).not.toBe(tested);
	expect(isSameDesign(tested, text)).toBe(true);
});

test.each([
	["another order of machines", tested.replace(/(.*web-1.*\n)(.*web-2.*\n)/, "$2$1")],
	["another region", tested.replace("region: west", "region: east")],
	["another setting", tested.replace("retries: 3", "retries: 2")],
	["another latency", tested.replace("5ms", "6ms")],
	["another duration", tested.replace("duration: 3s", "duration: 4s")],
	["an invalid position", moved.replace("0.2", "left")],
	["broken YAML", `${tested}: [`],
	["a number that is not finite", tested.replace("retries: 3", "retries: .inf")],
	["an empty text", ""],
])("%s outdates the test", (_, text) => {
	expect(isSameDesign(tested, text)).toBe(false);
});

test("a design that passed stays done after a node is moved, but not after a change", () => {
	const { lesson } = readLesson("design-shop");
	const block = programBlocksOf(lesson.steps)[0]!;
	const logWith = (text: string): ActionLog => [
		{ kind: "code", block: block.id, text: tested, isKept: true },
		{ kind: "tested", block: block.id, digest: testDigest(lesson, block, tested), isPassed: true },
		{ kind: "code", block: block.id, text },
	];
	const workWith = (text: string) => foldLog(logWith(text)).blocks.get(block.id);
	expect(codeStatus(lesson, block, workWith(moved))).toBe("passing");
	expect(isTestCurrent(lesson, block, workWith(moved))).toBe(true);
	expect(listVersions(logWith(moved), block)[0]).toEqual({ text: moved, result: "passed" });
	expect(codeStatus(lesson, block, workWith(designs.oneRegion))).toBe("untested");
});
