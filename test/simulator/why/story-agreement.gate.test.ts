import { expect, test } from "vitest";
import type { Story } from "../../../src/shared/story/story.ts";
import { type Proof, storyAgrees } from "../../../src/shared/story/story-agreement.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const plan = labPlan("web-shop", { freePlay: true });
const crash = { atUs: 1_000_000, line: "crash db" };
const pause = { atUs: 2_000_000, line: "pause shop-1" };
const later = { atUs: 9_000_000, line: "crash shop-2" };

const storyWith = (...obstacles: Story["obstacles"]): Story => ({
	title: "Why this visit failed",
	outcome: "failed",
	atUs: 3_000_000,
	arrows: [],
	reasons: [{ code: "general.down", isGeneral: true, node: 0, headline: "db is down.", detail: "" }],
	sentences: [],
	notes: [],
	work: null,
	obstacles,
	worked: null,
});

const blaming = (...causes: Proof["causes"]): Proof => ({
	causes,
	untested: [],
	isViolation: false,
	isAggravated: false,
	confirmation: null,
});

test.each<[string, Story, Proof, boolean]>([
	["it shows its one cause", storyWith(crash), blaming([[crash]]), true],
	["it shows one of two causes", storyWith(pause), blaming([[crash]], [[pause]]), true],
	["a single fault stops no arrow", storyWith(), blaming([[crash]]), true],
	["it shows half of a cause", storyWith(crash), blaming([[crash], [pause]]), false],
	[
		"it shows half of the cause of a violation",
		storyWith(),
		{ ...blaming([[crash], [pause]]), isViolation: true },
		true,
	],
	["it shows a fault that is not blamed", storyWith(crash, pause), blaming([[crash]]), false],
	["it shows a fault that was not tested", storyWith(crash, pause), { ...blaming([[crash]]), untested: [pause] }, true],
	["it shows a fault, although none is needed", storyWith(crash), blaming(), false],
	["a cause comes after it", storyWith(crash), blaming([[crash]], [[later]]), false],
])("%s", (_, story, proof, isAgreed) => expect(storyAgrees(story, proof, plan)).toBe(isAgreed));

test.each([
	[pause.atUs, "general.down", true],
	[pause.atUs, "general.paused", false],
	[pause.atUs, null, false],
	[later.atUs, null, true],
])("a harmless fault at %i µs, without which the reason is %s", (fromUs, reasonCode, isAgreed) => {
	const proof = { ...blaming([[crash]]), confirmation: { fromUs, reasonCode } };
	expect(storyAgrees(storyWith(crash), proof, plan)).toBe(isAgreed);
});
