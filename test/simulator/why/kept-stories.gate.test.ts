/** The gate lets a story with several faults pass only if it draws them all. These need more than their request's path. */
import { expect, test } from "vitest";
import { questionOf, withStory } from "../../../src/engine/why/failure-story.ts";
import { labText, reducedParameters } from "../../support/runs/lab-run.ts";
import { explainSaved, saveRun, toldRunOf, withStories } from "./explain-inline.ts";

test.each([
	["three-copies", "no-repairs", ["wipe", "wipe", "ask"]],
	["server-on-fire", "", ["crash", "crash", "crash", "crash"]],
	["server-on-fire", "no-fence", ["crash", "crash", "crash"]],
	["split-brain", "late-write", ["clog"]],
	["quorum-of-three", "", ["cut", "cut", "crash"]],
	["quorum-of-three", "no-third-vote", ["cut", "crash"]],
])("%s %s has a story for each failure, and one shows the faults %j", { timeout: 300_000 }, (lab, variant, verbs) => {
	const saved = saveRun(labText(lab), { variant, parameters: reducedParameters[lab] ?? {} });
	const run = toldRunOf(saved);
	const stories = explainSaved(saved, undefined, { seeksCures: false }).failures.map((failure) => {
		const told = run.tell(questionOf(failure));
		return told && withStory(failure, told, run.plan).story;
	});
	run.close();
	expect(stories.filter((story) => !story)).toEqual([]);
	const shown = stories.map((story) => story?.obstacles.toSorted((a, b) => a.atUs - b.atUs));
	expect(shown.map((faults) => faults?.map(({ line }) => line.split(" ")[0]))).toContainEqual(verbs);
});

test.each(["ab", "ac", "bc"])(
	"the crashes of the one computer's racks %s have a story before any command waits",
	(racks) => {
		const typed = [...racks].map((rack) => `3s crash names-${rack} ${rack}1 ${rack}2 ${rack}3 ${rack}4`);
		const saved = saveRun(labText("one-computer"), { freePlay: true, untilUs: 6_000_000, typed });
		const run = toldRunOf(saved);
		const { failures } = withStories(explainSaved(saved, undefined, { seeksCures: false }), run);
		run.close();
		expect(failures.map(({ story }) => story?.obstacles.length)).toEqual([2]);
	},
);
