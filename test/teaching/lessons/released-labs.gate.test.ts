// Also runs under Wine.
/** An assignment on a released lesson holds labs that release 0.7.0 can read, because they are that release's own. */
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { embedLabs } from "../../../src/main/teaching/assignment/new-assignment.ts";
import {
	lessonIds,
	parseWithLabs,
	readListedLessonText,
} from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { identityText } from "../../../src/shared/lab/presentation-text.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";

const released: { readonly [lab: string]: string } = JSON.parse(
	readFileSync(new URL("../../fixtures/releases/ee29046e-lab-texts.json", import.meta.url), "utf8"),
);
const hashOf = (text: string): string => hash("sha256", text).slice(0, 16);

test.each(Object.keys(released))("%s has the identity that it had in the release", (lab) => {
	expect(hashOf(identityText(labText(lab)))).toBe(released[lab]);
});

test("the assignments on built-in lessons hold the released text of the labs that have gained options", () => {
	const candidates = lessonIds().filter((id) => /split-brain|failure-detectors/.test(readListedLessonText(id).text));
	const embedded = candidates.flatMap((id) => {
		const { lesson } = readCachedLesson(id);
		const labs = Object.entries(embedLabs(lesson).labs ?? {}).filter(([lab]) => lab in released);
		return labs.map(([lab, text]) => ({ id, lab, isReleased: hashOf(text) === released[lab] }));
	});
	expect(embedded.map(({ lab }) => lab)).toEqual(expect.arrayContaining(["split-brain", "failure-detectors"]));
	expect(embedded.filter(({ isReleased }) => !isReleased)).toEqual([]);
});

test.each([
	["{ tokens: ignored }", "{ tokens: ignored, clock: time-of-day }", { parameters: { clock: "time-of-day" } }],
	["variant: no-faults", "variant: lease-and-a-jump", { variant: "lease-and-a-jump" }],
])("a lesson that replaces `%s` by `%s` gets the lab with its later options", (before, after, overrides) => {
	const shipped = readListedLessonText("split-brain");
	const text = shipped.text.replace(before, after);
	const embedded = embedLabs(parseWithLabs({ ...shipped, text }).lesson).labs?.["split-brain"];
	expect(labPlan("split-brain", overrides, embedded).nodes).toEqual(labPlan("split-brain", overrides).nodes);
});

test("a copy with another default for a later option is another lab", () => {
	const edited = labText("split-brain").replace("default: stopwatch", "default: time-of-day");
	expect(identityText(edited)).toContain("default: time-of-day");
	expect(labPlan("split-brain", {}, identityText(edited)).parameters.clock).toBe("time-of-day");
});
