import { expect, test } from "vitest";
import type { CallReply } from "../../../../contract/calls.ts";
import type { LabClient } from "../../../../contract/client.ts";
import { Corrections, isUndecided } from "./corrections.ts";
import type { SeedTests } from "./seed-tests.ts";

/** A lab service whose lesson has a changed answer until a correction is stored. */
function setUp() {
	const service = { inLesson: "3", storedCount: 0 };
	const review = (): Partial<CallReply<"assignments.reviewCorrection">["review"]> => {
		const answer = {
			name: "quiz/five",
			before: "?",
			after: "?",
			premise: { before: "", after: "" },
			inKey: "2",
			inLesson: service.inLesson,
			isKept: false,
		};
		const isPending = service.storedCount === 0;
		return { answers: isPending ? [answer] : [], effects: isPending ? ["A new answer."] : [], rewordings: [] };
	};
	const call = async (name: string): Promise<unknown> => {
		if (name === "assignments.correct") service.storedCount++;
		if (name === "assignments.takeBack") service.storedCount--;
		return { title: "Week", lessons: [], leaving: [], review: review() };
	};
	const seedTests = { run: (_: string, work: () => unknown) => work() } as SeedTests;
	const fail = (error: unknown): never => expect.unreachable(String(error));
	return { service, corrections: new Corrections({ client: { call } as unknown as LabClient, seedTests, fail }) };
}

test("nothing is stored before the teacher has decided", async () => {
	const { service, corrections } = setUp();
	await corrections.review("week");
	expect([await corrections.apply(["week"]), service.storedCount]).toEqual([false, 0]);
	corrections.choose("week", { confirmed: ["quiz/five"] });
	expect([await corrections.apply(["week"]), service.storedCount]).toEqual([true, 1]);
});

test("a cancelled save takes the correction back and keeps the decision, also if the window regains the focus", async () => {
	const { service, corrections } = setUp();
	await corrections.review("week");
	corrections.choose("week", { replaced: ["quiz/five"] });
	const cancelSave = (): Promise<boolean> => corrections.review("week").then(() => false);
	expect([await corrections.apply(["week"], cancelSave), service.storedCount]).toEqual([false, 0]);
	expect(corrections.of("week").form.choices.replaced).toEqual(["quiz/five"]);
});

test("a decision is asked for again after the lesson's answer has changed once more", async () => {
	const { service, corrections } = setUp();
	await corrections.review("week");
	corrections.choose("week", { confirmed: ["quiz/five"] });
	await corrections.review("week");
	expect(isUndecided(corrections.of("week"))).toBe(false);
	service.inLesson = "4";
	await corrections.review("week");
	expect(isUndecided(corrections.of("week"))).toBe(true);
});
