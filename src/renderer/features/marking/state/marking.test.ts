import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { MarkedHandIn } from "../../../../teaching/assignment/marked-hand-in.ts";
import { deriveClassResults } from "../../../../teaching/marking/class-results.ts";
import type { MarkEdit, MarkValue, TeacherMark } from "../../../../teaching/marking/records.ts";
import { Marking, type MarkingDependencies } from "./marking.ts";
import { preserveSelection } from "./marking-order.ts";

const writtenQuestion = {
	lesson: "one-link",
	kind: "write",
	asked: "Why?",
	answer: "So.",
	expected: "",
	criteria: [],
	run: 1,
	branch: 2,
	atUs: 3,
	pointsMax: 2,
} as const;

function createHandIn(name: string, unmarked: readonly boolean[]): MarkedHandIn {
	return {
		file: `${name}.quorate`,
		hash: name,
		platformId: null,
		student: { name, number: "" },
		assignment: null,
		work: name,
		isMarked: true,
		flags: [],
		questions: unmarked.map((isUnmarked, index) => ({
			...writtenQuestion,
			question: `q${index}`,
			state: isUnmarked ? "toMark" : "right",
			points: isUnmarked ? null : 2,
		})),
	};
}

const handIns = [
	createHandIn("Ada", [true, true]),
	createHandIn("Bob", [false, true]),
	createHandIn("Cleo", [true, true]),
];

/** Opens a marking on a fake lab service whose saves fail while `disk.isFull`. */
async function openMarking() {
	const saved: TeacherMark[] = [];
	const failures: unknown[] = [];
	const disk = { isFull: false };
	const files = handIns.map(({ file, hash }) => ({ file, uploader: null, content: { kind: "handIn", hash } }));
	const records = { files, results: handIns, roster: null, marks: [], decisions: [] };
	const call = async (name: string, { changes }: { readonly changes: readonly MarkEdit[] }): Promise<unknown> => {
		if (name === "marking.continue") return { assignment: "a", records, warnings: [], isComplete: true };
		if (disk.isFull) throw new Error("Disk full");
		saved.push(...changes.map(({ target, after }) => ({ target, value: after, revision: "r" })));
		return { marks: [...saved], decisions: [], conflicts: [] };
	};
	const marking = new Marking({
		client: { call, on: () => () => {} } as unknown as MarkingDependencies["client"],
		fail: (error) => failures.push(error),
	});
	await marking.open("a");
	/** Edits the open answer. @returns its student and question */
	const edit = (fields: Partial<MarkValue>): string => {
		const { results, open } = marking.store.get().opened ?? {};
		const attempt = results?.contenders.find(({ id }) => id === open?.attempt);
		const mark = attempt?.marks[open?.question ?? 0];
		if (attempt === undefined || mark === undefined) throw new Error("no answer is open");
		marking.edit(attempt, mark, fields);
		return `${attempt.result?.student.name} ${mark.question}`;
	};
	return { marking, saved, failures, disk, edit };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("unmarked answers open question by question, and skipped ones come last", async () => {
	const { marking, edit } = await openMarking();
	for (const answer of ["Cleo q0", "Ada q1", "Bob q1", "Cleo q1", "Ada q0"]) {
		marking.next();
		expect(edit({ points: 1 })).toBe(answer);
	}
	expect(marking.store.get().opened?.results.toMark).toBe(0);
});

test("the next unmarked answer opens if the open student's file is withdrawn", async () => {
	const { marking } = await openMarking();
	const { records } = marking.store.get().opened ?? expect.unreachable();
	const student = { id: "absent", name: "Absent", number: "", account: null };
	const results = deriveClassResults({ ...records, roster: [{ student, alias: "", labels: [] }] });
	const open = { student: student.id, attempt: null, question: 0 };
	expect(preserveSelection(results, open)).toEqual(open);
	expect(preserveSelection(results, { ...open, attempt: "withdrawn" })?.attempt).toBe(results.contenders[0]?.id);
});

test("typing is debounced into one automatic save", async () => {
	const { saved, edit } = await openMarking();
	edit({ comment: "Go" });
	edit({ comment: "Good" });
	expect(saved).toEqual([]);
	await vi.runAllTimersAsync();
	expect(saved).toMatchObject([{ value: { points: null, comment: "Good" } }]);
});

test("input that failed to save is saved with the next change", async () => {
	const { marking, saved, failures, disk, edit } = await openMarking();
	disk.isFull = true;
	edit({ points: 1 });
	marking.next();
	expect([await marking.save(), failures.length]).toEqual([false, 1]);
	disk.isFull = false;
	edit({ points: 2 });
	expect(await marking.save()).toBe(true);
	expect(saved.map(({ value }) => value.points)).toEqual([1, 2]);
});

test("input that failed to save is listed with its student and question", async () => {
	const { marking, disk, edit } = await openMarking();
	disk.isFull = true;
	edit({ points: 1 });
	await marking.save();
	edit({ comment: "Say why." });
	expect(marking.listUnsaved()).toMatchObject([{ text: "Ada, one-link/q0: points 1, Say why." }]);
	disk.isFull = false;
	await marking.save();
	expect(marking.listUnsaved()).toEqual([]);
});

test("marking that is under way shows its progress when the screen is opened again", async () => {
	const records = { files: [], results: [], roster: null, marks: [], decisions: [] };
	const viewOf = (assignment: string) => ({ assignment, records, warnings: [], isComplete: false });
	const run = Promise.withResolvers<void>();
	let report = (_progress: { readonly done: number; readonly total: number }): void => {};
	const client = {
		async call(name: string, { assignment }: { readonly assignment: string }) {
			if (name === "marking.run") await run.promise;
			return viewOf(assignment);
		},
		on(_push: string, listener: typeof report) {
			report = listener;
		},
	};
	const marking = new Marking({ client: client as unknown as MarkingDependencies["client"], fail: () => {} });
	const progress = () => marking.store.get().opened?.progress;
	await marking.open("a");
	await vi.runAllTimersAsync();
	marking.close();
	await marking.open("b");
	report({ done: 1, total: 3 });
	expect(progress()?.kind).toBe("waiting");
	marking.close();
	await marking.open("a");
	expect(progress()).toEqual({ kind: "marking", done: 1, total: 3 });
	run.resolve();
	await vi.runAllTimersAsync();
	expect(progress()).toBeNull();
});
