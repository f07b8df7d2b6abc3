/**
 * Two learners work, switch, move and finish in random order on two computers. Each text that they type has their tag,
 * so a search finds any leak, and a model of where their texts must be finds any loss.
 */
import { readFileSync } from "node:fs";
import { expect, onTestFailed, onTestFinished, test } from "vitest";
import { uploadFile } from "../../../src/renderer/state/upload.ts";
import { required } from "../../../src/shared/errors.ts";
import { firstSeeds, isDeep } from "../../support/depth.ts";
import { documentWith, SharedComputer } from "./shared-computer.ts";

const stepCount = isDeep ? 80 : 30;
/** The same file for the whole class. */
const classFile = new File(
	[readFileSync(new URL("../../fixtures/sessions/892db54/commit.quorate", import.meta.url))],
	"class.quorate",
);

/** Texts by the computer that must have them. `attached` are the notes that a hand-in must contain. */
type Holdings = Record<"sessions" | "attached" | "progress" | "drafts" | "labs", Set<string>>;

interface Student {
	readonly name: string;
	/** Begins each of their texts, and is valid in any name. */
	readonly tag: string;
	readonly holdings: Map<SharedComputer, Holdings>;
	/** With the texts that each has. */
	readonly files: { readonly file: File; readonly holdings: Holdings }[];
}

interface Turn {
	readonly computer: SharedComputer;
	readonly student: Student;
	readonly holdings: Holdings;
	/** A new text of the student. */
	readonly text: string;
	pick<Item>(items: readonly Item[]): Item | undefined;
	/** Searches a file that the student has saved. @returns its content */
	inspect(file: File): Promise<string>;
}

const noHoldings = (): Holdings => ({
	sessions: new Set(),
	attached: new Set(),
	progress: new Set(),
	drafts: new Set(),
	labs: new Set(),
});

function withSession(act: (turn: Turn, session: string) => Promise<unknown>): (turn: Turn) => Promise<void> {
	return async (turn) => {
		// Sorted, because the order of the list depends on the clock.
		const session = turn.pick((await turn.computer.listSessions()).toSorted());
		if (session !== undefined) await act(turn, session);
	};
}

async function endRunsOf({ client }: SharedComputer, session: string): Promise<void> {
	for (const run of (await client.call("runs.list", {})).runs)
		if (run.session === session) await client.call("runs.stop", { runId: run.id });
}

const actions: Readonly<Record<string, (turn: Turn) => Promise<unknown>>> = {
	async explore({ computer, holdings, text }) {
		await computer.explore(text);
		holdings.sessions.add(text);
		holdings.attached.add(text);
	},
	async play({ computer, holdings, text }) {
		await computer.startRun(text);
		holdings.sessions.add(text);
	},
	async openClassFile({ computer, holdings, text }) {
		await computer.addNote(await uploadFile(computer.client, classFile), text);
		holdings.sessions.add(text);
	},
	async code({ computer, holdings, text }) {
		await computer.logStore.append([{ kind: "code", block: text, text: `// ${text}` }]);
		await computer.logStore.syncCode?.({ block: text, file: "node.js", starter: "", create: true });
		holdings.progress.add(text);
	},
	async draft({ computer, holdings, text }) {
		await computer.client.call("drafts.write", {
			draft: text,
			version: null,
			title: text,
			document: documentWith(text),
		});
		holdings.drafts.add(text);
	},
	async saveLab({ computer, holdings, text }) {
		await computer.client.call("editor.save", { document: documentWith(text), newName: text });
		holdings.labs.add(text);
	},
	note: withSession(async ({ computer, holdings, text }, session) => {
		await computer.addNote(session, text);
		await computer.client.call("sessions.writeLayout", { session, text });
		holdings.sessions.add(text);
	}),
	rename: withSession(({ computer, text }, session) => computer.client.call("sessions.rename", { session, to: text })),
	duplicate: withSession(({ computer }, session) => computer.client.call("sessions.duplicate", { session })),
	saveSession: withSession(async ({ computer, inspect }, session) => {
		const { ticket, name } = await computer.client.call("files.session", { session });
		await inspect(computer.download(ticket, name));
	}),
	trash: withSession(async ({ computer, holdings }, session) => {
		await endRunsOf(computer, session);
		const { labText } = await computer.client.call("sessions.describe", { session });
		const content = labText + (await computer.readNotes(session)).join();
		await computer.client.call("sessions.trash", { session });
		for (const texts of [holdings.sessions, holdings.attached])
			for (const text of texts) if (content.includes(text)) texts.delete(text);
	}),
	async handIn({ computer, holdings, inspect }) {
		const content = await inspect((await computer.handIn()).file);
		for (const note of holdings.attached) expect(content).toContain(note);
	},
	async saveProgress({ computer, student, holdings, inspect }) {
		const file = await computer.saveProgress();
		await inspect(file);
		student.files.push({ file, holdings: { ...noHoldings(), progress: new Set(holdings.progress) } });
	},
	async finish({ computer, student, holdings, inspect }) {
		const file = await computer.finish();
		await inspect(file);
		student.files.push({ file, holdings });
		student.holdings.delete(computer);
		await computer.endAllRuns();
		expect([...computer.findInLibrary(student.tag), ...computer.findInLibrary(student.name)]).toEqual([]);
	},
	async continueWithFile({ computer, student, holdings, pick }) {
		// Mostly the latest, but an older file must do no harm.
		const saved = pick([...student.files, ...student.files.slice(-1), ...student.files.slice(-1)]);
		if (saved === undefined) return;
		await computer.learners.importFile(saved.file);
		for (const kind of Object.keys(holdings) as (keyof Holdings)[])
			for (const text of saved.holdings[kind]) holdings[kind].add(text);
	},
};

async function listLabs({ client }: SharedComputer): Promise<string> {
	return JSON.stringify(await client.call("labs.list", {}));
}

test.each(firstSeeds(2, 12))(
	"neither learner gets the other's texts or loses their own, with seed %i",
	async (seed) => {
		const computers = [new SharedComputer(), new SharedComputer()];
		onTestFinished(async () => void (await Promise.all(computers.map((computer) => computer.close()))));
		const students: readonly Student[] = [
			{ name: "Student Alpha", tag: "firsttext", holdings: new Map(), files: [] },
			{ name: "Student Omega", tag: "secondtext", holdings: new Map(), files: [] },
		];
		let state = seed;
		const pick = <Item>(items: readonly Item[]): Item | undefined => {
			state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
			return items[Math.floor((state / 2 ** 32) * items.length)];
		};
		const steps = Array.from({ length: stepCount }, () => ({
			student: required(pick(students), "a student"),
			computer: required(pick(computers), "a computer"),
			action: required(
				pick([...Object.keys(actions), "explore", "finish", "continueWithFile", "continueWithFile"]),
				"an action",
			),
		}));
		// In the end, each takes everything to the second computer, hands in and leaves.
		for (const student of students)
			for (const [index, action] of [
				[0, "finish"],
				[1, "continueWithFile"],
				[1, "handIn"],
				[1, "finish"],
			] as const)
				steps.push({ student, computer: required(computers[index], "a computer"), action });

		const firstFiles = new Map<Student, File>();
		for (const student of students) {
			const computer = required(computers[0], "a computer");
			await computer.sitDown(student.name);
			firstFiles.set(student, await computer.saveProgress());
		}

		const history: string[] = [];
		onTestFailed(({ task }) => {
			for (const error of task.result?.errors ?? []) error.message += `\nafter these steps:\n${history.join("\n")}`;
		});
		for (const [index, { student, computer, action }] of steps.entries()) {
			history.push(`${student.name} on computer ${computers.indexOf(computer)}: ${action}`);
			const other = required(
				students.find((candidate) => candidate !== student),
				"the other student",
			);
			const search = (content: string): string => {
				expect([other.tag, other.name].filter((text) => content.includes(text))).toEqual([]);
				return content;
			};
			const isNewHere = !student.holdings.has(computer);
			const holdings = student.holdings.get(computer) ?? noHoldings();
			student.holdings.set(computer, holdings);
			// Somebody who types the same name again is another learner until they open one of their files.
			if (isNewHere) await computer.learners.importFile(required(firstFiles.get(student), "the first file"));
			await computer.sitDown(student.name);
			await actions[action]?.({
				computer,
				student,
				holdings,
				text: `${student.tag}-${index}-end`,
				pick,
				inspect: async (file) => search(Buffer.from(await file.arrayBuffer()).toString("latin1")),
			});
			const screens = search((await computer.readScreens()) + (await listLabs(computer)));
			const expected = Object.values(student.holdings.get(computer) ?? {}).flatMap((texts) => [...texts]);
			expect(expected.filter((text) => !screens.includes(text))).toEqual([]);
			await computer.sitDown(null);
			const shared = search((await computer.readScreens()) + (await listLabs(computer)));
			expect(shared.includes(student.tag)).toBe(false);
			expect(computer.tab.errors).toEqual([]);
		}
	},
);
