/** Lessons that describe the same mechanism must agree with the run, and with each other. */
import { expect, test } from "vitest";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";

const blocksOf = (id: string) => readCachedLesson(id).lesson.steps.flatMap(({ blocks }) => blocks);

test.each([42, 1, 2, 3])("the first lesson's file comes from the leader, as the lesson says (seed %i)", (seed) => {
	const story = ["5s crash texas-1", '5s ask laptop "open budget.pdf"'];
	const plan = labPlan("budget-pdf", { variant: "no-faults", story, untilUs: 12_000_000 });
	const events = new EventList(plan);
	runPlan(plan, seed, { observers: [events] });
	const firstAnswer = events
		.of("messageSent")
		.find(({ fields, body }) => fields.name === "store.read" && (body as { kind?: string }).kind === "read");
	expect(firstAnswer?.node).toBe(events.facts("raft.leader").at(-1)!.node);
	expect(JSON.stringify(blocksOf("who-has-my-file"))).toContain("only the leader reads the file");
});

test("the bank of lost-messages repeats its answer, because remote-calls marks ignoring a retry as wrong", () => {
	const options = blocksOf("remote-calls")
		.flatMap((block) => (block.kind === "walkthrough" ? block.sentences : []))
		.flatMap(({ question }) => question?.options ?? []);
	expect(options.find(({ text }) => /ignores/.test(text))?.isRight).toBe(false);
	const payment = JSON.stringify(blocksOf("lost-messages").find((block) => "id" in block && block.id === "pay"));
	expect(payment).toMatch(/repeats the answer/);
	expect(payment).not.toMatch(/ignore/);
});
