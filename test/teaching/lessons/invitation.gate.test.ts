/** Which click a step asks for, given the commands of its button. */
import { expect, test } from "vitest";
import { createPlanCache, shippedLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { describeInvitation, findInvitation } from "../../../src/renderer/features/lessons/invitation/invitation.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import type { LessonBlock } from "../../../src/teaching/lesson/lesson.ts";
import type { BlockProgress, StepProgress } from "../../../src/teaching/lesson/progress/progress.ts";

const setup = { lab: "leader-election", variant: "no-faults", parameters: {}, commands: [] };
const plan = createPlanCache()(setup);
const stop = { untilUs: 9_000_000, waitFor: null };

const continueWith = (commands: string): LessonBlock => ({
	kind: "continue",
	button: "Go on",
	commands: commands.split("; "),
	...stop,
});

const runWith = (button: string, commands: string, lab = setup.lab): LessonBlock => ({
	kind: "run",
	button,
	...setup,
	lab,
	commands: commands.split("; "),
	seed: null,
	...stop,
});

const predict = (text: string, ...options: readonly string[]): LessonBlock => ({
	kind: "predict",
	id: "guess",
	text,
	options: options.map((option) => ({ text: option, isRight: false, feedback: "" })),
});

function requestOf(blocks: readonly LessonBlock[], leaders = "server-2"): string | null {
	const progress = blocks.map((block) => ({ block, status: block.kind === "text" ? "done" : "open" }) as BlockProgress);
	const invitation = findInvitation({ blocks: progress } as unknown as StepProgress, {
		point: { setup, seed: 1, commands: [], atUs: 4_000_000 },
		plan,
		leaders: new Set(planIndexOf(plan).nodesMatching(leaders)),
	});
	return invitation && describeInvitation(invitation, plan);
}

test.each([
	["crash server-3", "click server-3 to crash it"],
	["crash server-4; crash server-5 for 1s", "click server-4 or server-5 to crash both"],
	["crash server-*; wipe server-*; restart server-*", "click one of the marked nodes to crash all of them"],
	["pause leader of server-*", "click server-2 to pause it"],
	["slow followers of server-* 4x", "click one of the marked nodes to slow all of them down"],
	["slow server-1 1x", "click server-1 to repair it"],
	["clock server-1 +2s", "click server-1 to give it the wrong time"],
	["restart server-4; crash server-1", "click server-1 to crash it"],
	["partition {server-1 server-2} {*}", "click server-1 or server-2 to cut both off from the others"],
	["partition {server-1} {*}; crash server-3; heal partition", "click server-3 to crash it"],
	["cut server-2 -> server-1", "click the link between server-1 and server-2 to cut it"],
	["cut server-1 server-2; cut server-1 server-3", "click one of the marked links to cut both"],
	["heal partition", null],
	['ask server-1 "status"', null],
	["at 6s crash leader of server-*", null],
])("continuing with %s asks: %s", (commands, request) => {
	expect(requestOf([continueWith(commands)])).toBe(request);
});

test("no built-in step says that a node will fail by itself, when the student is asked to click it", () => {
	const announced = shippedLessons().flatMap(({ id, steps }) =>
		steps.flatMap(({ heading, blocks }) => {
			const button = blocks.at(-1);
			if (button?.kind !== "run" && button?.kind !== "continue") return [];
			const texts = blocks.flatMap((block) => (block.kind === "text" ? block.text : [])).join(" ");
			const nodes = [...texts.matchAll(/`([\w-]+)` will (?:now )?(?:crash|fail|pause|restart)/g)].map(
				([, node]) => node,
			);
			return nodes.some((node) => button.commands.join(" ").includes(node ?? "")) ? `${id}: ${heading}` : [];
		}),
	);
	expect(announced).toEqual([]);
});

test("a role that several nodes claim has no target", () => {
	expect(requestOf([continueWith("crash leader of server-*")], "server-*")).toBeNull();
});

test("a mark does not answer a prediction that asks for the node", () => {
	const crash = continueWith("crash server-1");
	expect(requestOf([predict("Which crash hurts?", "`server-1`", "`server-2`"), crash])).toBeNull();
	expect(requestOf([predict("`server-1` crashes. Who leads?", "`server-1`", "`server-2`"), crash])).not.toBeNull();
});

test("a new run asks for a click only on one fault that the step has announced, in the lab that is drawn", () => {
	const request = "click server-1 to crash it in a new run";
	expect(requestOf([runWith("Crash it again", "2s crash server-1")])).toBe(request);
	expect(requestOf([predict("`server-1` fails. And then?"), runWith("Try it", "2s crash server-1")])).toBe(request);
	expect(requestOf([runWith("Next question", "2s crash server-1")])).toBeNull();
	expect(requestOf([runWith("Crash one", "2s to 3s crash one of server-*")])).toBeNull();
	expect(requestOf([runWith("Crash them", "2s crash server-1; 3s pause server-2")])).toBeNull();
	expect(requestOf([runWith("Crash it", "2s crash server-1", "ping")])).toBeNull();
});
