import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { answerReceived, jobRecorded, jobTakenOver } from "../fact-names.ts";
import { readJobs } from "./model.ts";

const propsFor = factTableBuilder({ a: ["jobs"], b: ["jobs"], c: ["jobs"] });
const job = {
	key: "1",
	id: "1",
	program: "primes",
	argument: 60,
	state: "running",
	steps: 120,
	done: 70,
	owner: "c",
	helper: null,
	wanted: null,
	moves: 2,
	saved: { path: "job-1", done: 65 },
	answer: null,
};
const takeover = (key: string, from: string, to: string, step: number) =>
	["a", jobTakenOver, { key, from, to, step, why: "silent" }] as const;

test("a job shows its latest fact, regardless of the publisher", () => {
	const jobs = readJobs(
		propsFor([
			["c", jobRecorded, { ...job, done: 90 }],
			["a", jobRecorded, { ...job, done: 80 }],
		]),
	);
	expect(jobs).toMatchObject([
		{ id: "1", completedSteps: 80, steps: 120, checkpointStep: 65, owner: "c", answer: null },
	]);
});

test("a job has its takeovers in order, and the user's answer", () => {
	const answer = { key: "1", program: "primes", argument: 60, answer: "17" };
	const [row] = readJobs(
		propsFor([
			["a", jobRecorded, job],
			takeover("1.1", "a", "b", 20),
			takeover("1.2", "b", "c", 50),
			["b", answerReceived, answer],
		]),
	);
	expect(row?.takeovers.map(({ from, to }) => `${from} ${to}`)).toEqual(["a b", "b c"]);
	expect(row?.answer).toBe("17");
});
