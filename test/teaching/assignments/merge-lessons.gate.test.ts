// Also runs under Wine.
/** Two teachers edit one lesson, and publish editions of their own. */
import { mkdtempSync, readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import type { CorrectionChoices } from "../../../src/teaching/assignment/correction/correction.ts";
import { makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { Pupil, plan } from "../../support/teaching/corrections.ts";
import { listConflicts, Marker } from "../../support/teaching/marker.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const ask = (id: string, answer: number, text: string): string =>
	`## ${id}\n\n:::number{#${id} answer=${answer}}\n${text}\n:::\n`;
const lesson = [
	"---\ntitle: Quiz\nsummary: Voters.\nlab: ping\n---\n",
	ask("majority", 3, "How many of five votes are a majorty?"),
	ask("failures", 2, "How many of five voters may fale?"),
].join("\n");
const key = await makeTestAssignment({ seeds: 1, lesson });

async function publish(text: string, choices: Partial<CorrectionChoices> = {}): Promise<Marker> {
	const marker = new Marker(mkdtempSync(folder.file("marker-")), key);
	marker.folder.open(await plan(key, text, { keepsReworded: true, ...choices }).verify(trustingTester));
	return marker;
}

function handIn(name: string, { key: edition }: Marker, answers: Record<string, string>): Record<string, Uint8Array> {
	const pupil = new Pupil(name, edition);
	for (const [id, answer] of Object.entries(answers)) pupil.answer(id, answer);
	return { [`${name}.quorate`]: readFileSync(pupil.handIn(folder.path)) };
}

const askedText = ({ key: { assignment } }: Marker): string => JSON.stringify(assignment.parts);

test("edits of different questions make one further edition, the same on both computers", async () => {
	const lecturer = await publish(lesson.replace("majorty", "majority"));
	const assistant = await publish(lesson.replace("fale", "fail"));
	const [fromLecturer, fromAssistant] = [lecturer.save(), assistant.save()];
	expect(listConflicts(await lecturer.merge(fromAssistant))).toEqual([]);
	await assistant.merge(fromLecturer);
	expect(askedText(lecturer)).toMatch(/a majority\?.*may fail\?/);
	expect([lecturer.key.assignment.edition, assistant.key]).toEqual([3, lecturer.key]);
});

test("two wordings of one question are asked about, and the other edits stay", async () => {
	const lecturer = await publish(lesson.replace("majorty", "majority").replace("fale", "crash"));
	const assistant = await publish(lesson.replace("fale", "fail"));
	expect(listConflicts(await lecturer.merge(assistant.save(), "theirs"))).toHaveLength(1);
	expect(askedText(lecturer)).toMatch(/a majority\?.*may fail\?/);
});

test("one side's new question and the other's added question both count, and can be corrected later", async () => {
	const seven = lesson.replace("answer=3", "answer=4").replace("five votes", "seven votes");
	const lecturer = await publish(seven, { replaced: ["one-link/majority"] });
	const assistant = await publish(`${lesson}\n${ask("leaders", 2, "How many leaders?")}`, {
		add: ["one-link/leaders"],
	});
	lecturer.receive(handIn("Ada", lecturer, { majority: "4", failures: "2" }));
	lecturer.receive(handIn("Ben", assistant, { majority: "3", failures: "2", leaders: "1" }));
	expect(await lecturer.totals()).toEqual([4, null]);
	expect(listConflicts(await lecturer.merge(assistant.save()))).toEqual([]);
	expect(askedText(lecturer)).toMatch(/seven votes.*How many leaders/);
	expect(await lecturer.totals()).toEqual([4, 4]);
	lecturer.folder.correct({ question: "one-link/leaders", answer: "1" });
	expect(await lecturer.totals()).toEqual([4, 6]);
});

test("the same rewording on both sides does not turn one side's corrected answer into a conflict", async () => {
	const reworded = lesson.replace("majorty", "majority");
	const lecturer = await publish(reworded.replace("answer=2", "answer=1"), { confirmed: ["one-link/failures"] });
	const assistant = await publish(reworded);
	expect(assistant.key.assignment).toEqual(lecturer.key.assignment);
	assistant.receive(handIn("Ada", assistant, { failures: "1" }));
	expect(await assistant.totals()).toEqual([0]);
	const [fromLecturer, fromAssistant] = [lecturer.save(), assistant.save()];
	expect(listConflicts(await assistant.merge(fromLecturer))).toEqual([]);
	expect(await assistant.totals()).toEqual([2]);
	expect(listConflicts(await lecturer.merge(fromAssistant))).toEqual([]);
	expect(lecturer.key.parts[0]?.cases).toEqual(assistant.key.parts[0]?.cases);
});

test("two corrections of one answer are asked about, although one of them equals a new question's answer", async () => {
	const seven = lesson.replace("answer=3", "answer=4").replace("five votes", "seven votes");
	const lecturer = await publish(seven, { replaced: ["one-link/majority"] });
	lecturer.folder.correct({ question: "one-link/majority", answer: "5", earlier: 1 });
	const assistant = new Marker(mkdtempSync(folder.file("marker-")), key);
	assistant.folder.correct({ question: "one-link/majority", answer: "4" });
	const conflicts = listConflicts(await lecturer.merge(assistant.save()));
	expect(conflicts).toMatchObject([{ mine: expect.stringContaining("5"), theirs: expect.stringContaining("4") }]);
});
