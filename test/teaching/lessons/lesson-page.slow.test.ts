/** Continues lesson-page.gate.test.ts with the cases that start several runs. */
import { readFileSync } from "node:fs";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { findFaultLock } from "../../../src/renderer/app/fault-lock.ts";
import { canIssueCommands, isPlaybackLocked } from "../../../src/renderer/features/lessons/state/lesson-state.ts";
import { StoredRuns } from "../../../src/renderer/features/start/state/stored-runs.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { handInField } from "../../../src/teaching/assignment/hand-in.ts";
import { waitsMax } from "../../../src/teaching/lesson/progress/tasks.ts";
import { startRequest, type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { crashedNodesOf, parseTestLesson, runStateOf, setUpTab, taskLesson } from "./lesson-page.ts";
import { LessonTab } from "./lesson-tab.ts";

let tab: LessonTab;
let lab: TestLab;
setUpTab((newTab, sharedLab) => {
	tab = newTab;
	lab = sharedLab;
});

describe("a task", () => {
	test("keeps its run paused between commands, and can run past the lab's duration", async () => {
		await tab.practise("who-has-my-file", 4);
		await tab.lesson.command("crash ireland-1");
		while ((runStateOf(tab)?.run.virtualUs ?? 0) < 40_000_000) await tab.lesson.command();
		expect(runStateOf(tab)?.run).toMatchObject({ mode: "paused", virtualUs: tab.openBlock?.after?.atUs });
		await Promise.all([1, 2].map(() => tab.lesson.command('ask laptop "open budget.pdf"')));
		expect(tab.openBlock?.block.kind).toBe("run");
		expect(crashedNodesOf(tab)).toEqual(["texas-1", "ireland-1"]);
	});

	test("produces the same run whether commands are sent concurrently or one by one", async () => {
		const lines = ["pause server-1", "resume server-1", "crash server-1"];
		await tab.practise(parseTestLesson(taskLesson), 2);
		await Promise.all(lines.map((line) => tab.lesson.command(line)));
		const concurrentResult = [tab.block("stop").after, runStateOf(tab)?.run.events];
		await tab.lesson.restartStep();
		expect([tab.openBlock?.key, crashedNodesOf(tab), runStateOf(tab)?.run.virtualUs]).toEqual(["stop", [], 2_000_000]);
		for (const line of lines) await tab.lesson.command(line);
		expect([tab.block("stop").after, runStateOf(tab)?.run.events]).toEqual(concurrentResult);
	});

	test("has its run rebuilt from the student's commands when the page is reloaded in the next step", async () => {
		await tab.practise("commit", 4);
		// The step begins with a walkthrough.
		await tab.lesson.performMainAction();
		await tab.lesson.walkthrough.close();
		for (const line of ["crash participant-2", "restart coordinator", "restart participant-2"])
			await tab.lesson.command(line);
		await tab.lesson.performMainAction();
		const eventCountBefore = runStateOf(tab)?.run.events;
		await tab.reload();
		expect([tab.lesson.state.step.index, crashedNodesOf(tab), runStateOf(tab)?.run.events]).toEqual([
			4,
			[],
			eventCountBefore,
		]);
		expect(tab.lesson.state.run?.point.commands.map(({ line }) => line)).toContain("restart participant-2");
	});

	test("accepts no more commands at its time limit, and applies the lesson's solution when the student skips it", async () => {
		await tab.learners
			.logStore({ lesson: "one-link", assignment: null })
			.append([{ kind: "advance", block: "stop", durationUs: 1e15 }]);
		await tab.practise(parseTestLesson(taskLesson), 2);
		expect([canIssueCommands(tab.lesson.state), tab.openBlock?.clock?.elapsedUs]).toEqual([
			false,
			waitsMax * 1_000_000,
		]);
		await tab.lesson.skip();
		expect([tab.block("stop").status, crashedNodesOf(tab)]).toEqual(["skipped", ["server-1"]]);
	});

	test("that asks for a threshold is solved only by the exact threshold, and reports the outcome of every other value tried", async () => {
		await tab.practise("which-event-came-first", 4);
		await tab.answer({ text: "99999999999" });
		expect(tab.openBlock).toMatchObject({
			trials: [],
			verdict: { problem: expect.stringMatching(/^Type a duration from \S+ to \S+\.$/) },
		});
		for (const text of ["100", "0.6 s", "499"]) await tab.answer({ text });
		expect(tab.block("error").trials.map(({ value, outcome }) => `${value} ${outcome}`)).toEqual([
			"100 notLimit",
			"600 failed",
			"499 solved",
		]);
		expect(tab.lesson.state.run?.point.setup.parameters.offset).toBe("499ms");
	});
});

describe("in practice mode", () => {
	test("playback is locked while a prediction is open, and a stale tab cannot change a submitted prediction", async () => {
		await tab.practise("commit", 3);
		const staleTab = await tab.duplicate();
		const agreeingTab = await tab.duplicate();
		await tab.lesson.player.seek(0);
		expect([isPlaybackLocked(tab.lesson.state), runStateOf(tab)?.cursorUs]).toEqual([true, null]);
		await tab.answer({ chosen: [0] });
		await staleTab.answer({ chosen: [1] });
		await agreeingTab.answer({ chosen: [0] });
		expect(staleTab.block("silent").answer?.chosen).toEqual([0]);
		expect(staleTab.notices).toEqual([expect.stringContaining("already answered this question in another window")]);
		expect([tab.notices, agreeingTab.notices]).toEqual([[], []]);
		staleTab.close();
		agreeingTab.close();
	});

	test.each([
		["before", true],
		["after", false],
	])("a tab says so when an option chosen %s another tab's prediction does not count", async (_, isChosenFirst) => {
		await tab.practise("commit", 3);
		const staleTab = await tab.duplicate();
		const choose = (): Promise<void> => staleTab.lesson.edit(staleTab.block("silent"), { chosen: [1] });
		if (isChosenFirst) await choose();
		await tab.answer({ chosen: [0] });
		// A window catches up when it gets the focus.
		await (isChosenFirst ? staleTab.lesson.refresh() : choose());
		expect(staleTab.block("silent").answer?.chosen).toEqual([0]);
		await staleTab.lesson.performMainAction();
		expect(staleTab.notices).toEqual([expect.stringContaining("already answered this question in another window")]);
		expect(tab.notices).toEqual([]);
		staleTab.close();
	});

	test("a limit in whole seconds takes no fraction, but one that was saved earlier stays solved", async () => {
		const { lesson } = readLesson("film-goes-on");
		const step = lesson.steps.findIndex(({ blocks }) => blocks.some((block) => block.kind === "try"));
		await tab.practise("film-goes-on", step + 1);
		for (const text of ["3.5", "3500 ms"]) await tab.answer({ text });
		expect([tab.block("smallest").status, tab.block("smallest").trials]).toEqual(["open", []]);
		await tab.lesson.submit(tab.block("smallest"), { chosen: [], text: "3.5" });
		await tab.reload();
		expect(tab.block("smallest").status).toBe("done");
	});

	test("a student can open a session with a hidden fault only after finishing the lesson's questions about that fault", async () => {
		const { host, learners } = tab;
		await host.client.call(
			"runs.start",
			startRequest("shopping-cart", {
				variant: "no-faults",
				story: ["1s to 2s crash one of web-*"],
				startPaused: true,
				session: "found",
			}),
		);
		const canOpen = async (page = "start"): Promise<boolean> => {
			const app = { client: host.client, learners, state: { page, assignment: null } };
			const storedRuns = new StoredRuns({ host, runs: () => [], findFaultLock: (labId) => findFaultLock(app, labId) });
			return (await storedRuns.open("found")) !== undefined;
		};
		const faultStep = 4;
		const log = learners.logStore({ lesson: "review", assignment: null });
		await log.append([
			{ kind: "next", to: faultStep },
			{ kind: "reveal", block: "node" },
		]);
		expect([await canOpen(), await canOpen("teacher")]).toEqual([false, true]);
		await log.append([{ kind: "reveal", block: "time" }]);
		expect(await canOpen()).toBe(true);
	});

	test("running a lesson adds no session to the session list", async () => {
		const listBefore = await tab.host.client.call("sessions.list", {});
		await tab.practise(parseTestLesson(taskLesson));
		await tab.lesson.performMainAction();
		expect((await tab.host.client.call("sessions.list", {})).sessions).toEqual(listBefore.sessions);
	});
});

describe("in an assignment", () => {
	let key: AssignmentKey;
	beforeAll(async () => {
		key = await makeTestAssignment({ lesson: taskLesson, seeds: 2 });
	});
	beforeEach(async () => {
		await tab.openAssignment(key);
		await tab.lesson.performMainAction();
	});
	const answerWithDisplayedCount = async (): Promise<void> => {
		await tab.lesson.performMainAction();
		await tab.answer({ text: tab.renderText("{count messageSent of client-1}", 0) });
	};
	const handInAndGetStates = async (studentTab: LessonTab): Promise<readonly string[]> => {
		const { questions, flags } = await studentTab.handIn(key);
		expect(flags).toEqual([]);
		return questions.map(({ state }) => state);
	};

	test("the value that the page shows after a task is marked as correct, even when the work is handed in from another computer", async () => {
		for (let waitCount = 0; waitCount < 9; waitCount++) await tab.lesson.command();
		await tab.lesson.command("crash server-1");
		await answerWithDisplayedCount();
		const ticket =
			tab.learners.current === null ? "" : await tab.learners.exportFile(tab.learners.current, "progress.json");
		const otherLab = testLab();
		try {
			const otherTab = new LessonTab(otherLab);
			await otherTab.learners.importFile(new File([readFileSync(lab.service.files.get(ticket).path)], "progress.json"));
			expect(await handInAndGetStates(otherTab)).toEqual(["right", "right", "none"]);
			expect((await otherTab.handIn(key)).questions.map(({ run }) => run)).toEqual([0, 0, null]);
		} finally {
			await otherLab.close();
		}
	});

	test("exploring a run changes only a copy of the run, and the notes on that copy are handed in", async () => {
		const { client } = tab.host;
		const { id: runId = "", session = "" } = (await tab.lesson.explore()) ?? {};
		await client.call("runs.command", { runId, line: "crash server-1", atUs: null });
		await client.call("notes.add", { session, branch: 0, eventIndex: 1, text: "Look here" });
		expect([tab.openBlock?.key, crashedNodesOf(tab)]).toEqual(["stop", []]);
		const attachedSession = openSession((await tab.handIn(key)).path, { run: 1 });
		expect([...attachedSession.notes()].map(({ text }) => text)).toEqual(["Look here"]);
		attachedSession.close();
	});

	test("a lesson with unfinished work counts as begun", async () => {
		await tab.lesson.command("pause server-1");
		const { begunLessons, doneLessons } = await tab.handInContent(key);
		expect([begunLessons.size, doneLessons.size]).toEqual([1, 0]);
	});

	test("a student can skip a failed task, and redoing the task adds a warning to the answers that depend on its run", async () => {
		await tab.lesson.command("pause server-1");
		await tab.lesson.skip();
		await answerWithDisplayedCount();
		expect(await handInAndGetStates(tab)).toEqual(["wrong", "right", "none"]);
		await tab.lesson.back();
		await tab.lesson.restartStep();
		await tab.lesson.command("crash server-1");
		expect((await tab.handInContent(key)).lines.map(({ warning }) => warning)).toEqual([null, "runChanged", null]);
	});

	test("an unparsable draft is left for the teacher to mark, and an answer that the student replaced is not handed in", async () => {
		await tab.lesson.skip();
		await answerWithDisplayedCount();
		await tab.answer({ text: "withdrawn" });
		await tab.lesson.reopen(tab.block("why"));
		await tab.answer({ text: "final" });
		await tab.lesson.reopen(tab.block("sent"));
		await tab.answer({ text: "20 or 21" });
		const { questions, path } = await tab.handIn(key);
		expect(questions.map(({ state, answer }) => `${state} ${answer}`)).toEqual([
			"none ",
			"toMark 20 or 21",
			"toMark final",
		]);
		const session = openSession(path);
		expect(JSON.stringify(session.field(handInField))).not.toContain("withdrawn");
		session.close();
	});
});
