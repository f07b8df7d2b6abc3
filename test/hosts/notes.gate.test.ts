/** Notes on a live run are written to the session file at once. */

import { expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { readRevision } from "../../src/main/session-store/revision.ts";
import { nextPush, startRequest, type TestLab } from "../support/hosts/lab-window.ts";
import { shareLab } from "../support/hosts/shared-lab.ts";

let lab: TestLab;
let client: LabClient;

shareLab((testClient, testLab) => {
	client = testClient;
	lab = testLab;
});

const noteTexts = async (session: string): Promise<readonly string[]> =>
	(await client.call("notes.list", { session })).notes.map(({ text }) => text);

test("a note on a live run is stored at once, and survives a fork and the end of the run", async () => {
	const { run } = await client.call("runs.start", startRequest("ping", { session: "noted", startPaused: true }));
	await client.call("runs.watch", { runId: run.id });
	/** Steps to the next delivery and waits until its events are committed. */
	const step = async (eventCountBefore: number): Promise<number> => {
		const committed = nextPush(
			client,
			"status",
			({ run: { events, committedEvents } }) => events === committedEvents && events > eventCountBefore,
		);
		await client.call("runs.stepMessage", { runId: run.id });
		return (await committed).run.events;
	};
	const eventCount = await step(0);
	const { note } = await client.call("notes.add", {
		session: "noted",
		branch: 0,
		eventIndex: 2,
		text: "the first ping",
	});
	expect(note).toMatchObject({ branch: 0, eventIndex: 2, text: "the first ping" });
	expect(await noteTexts("noted")).toEqual(["the first ping"]);
	await step(eventCount);
	const { run: fork } = await client.call("runs.fork", {
		runId: run.id,
		atUs: 0,
		commands: [],
		untilUs: null,
		separate: false,
		speed: "max",
		startPaused: true,
	});
	await client.call("notes.add", { session: "noted", branch: 0, eventIndex: -1, text: "of the trunk, from a branch" });
	await expect(
		client.call("notes.add", { session: "noted", branch: 2, eventIndex: -1, text: "of nothing" }),
	).rejects.toMatchObject({ code: "usage" });
	await client.call("runs.stop", { runId: fork.id });
	expect(await noteTexts("noted")).toEqual(["the first ping", "of the trunk, from a branch"]);
	const session = openSession(lab.service.library.pathOf("noted"), { depth: "full" });
	expect(session.damage).toBeNull();
	session.close();
});

test("a pin is stored and moved during and after a run, and one that is out of range loses only its place", async () => {
	const session = "pinned";
	const { run } = await client.call("runs.start", startRequest("ping", { session, startPaused: true }));
	const add = async (text: string, pin: { atUs: number; node: number }) => {
		const { id: _, ...note } = (await client.call("notes.add", { session, branch: 0, eventIndex: -1, text, pin })).note;
		return note;
	};
	const moved = await add("moved", { atUs: 5, node: 0 });
	await add("on no such node", { atUs: 5, node: 999 });
	await client.call("notes.change", { session, note: moved, newText: "moved", newPin: { atUs: 7, node: 1 } });
	await client.call("runs.stop", { runId: run.id });
	await client.call("notes.change", { session, note: await add("edited", { atUs: 0, node: -1 }), newText: "better" });
	const { notes } = await client.call("notes.list", { session });
	expect(notes.map(({ text, pin }) => [text, pin])).toEqual([
		["moved", { atUs: 7, node: 1 }],
		["on no such node", undefined],
		["better", { atUs: 0, node: -1 }],
	]);
	const readWork = (): string => {
		const opened = openSession(lab.service.library.pathOf(session), { depth: "full" });
		const { work } = readRevision(opened);
		opened.close();
		return work;
	};
	const before = readWork();
	await client.call("notes.change", { session, note: moved, newText: "moved", newPin: { atUs: 8, node: 1 } });
	expect(readWork()).not.toBe(before);
});

test("notes can be changed and deleted during and after a run", async () => {
	const { run } = await client.call("runs.start", startRequest("ping", { session: "changed", startPaused: true }));
	const add = async (text: string) =>
		(await client.call("notes.add", { session: "changed", branch: 0, eventIndex: -1, text })).note;
	const first = await add("the frist ping");
	const second = await add("wrong");
	const third = await add("right");
	const change = ({ id: _, ...note }: typeof first, newText: string | null) =>
		client.call("notes.change", { session: "changed", note, newText });
	await change(first, "the first ping");
	await change(second, null);
	await client.call("runs.stop", { runId: run.id });
	expect(await noteTexts("changed")).toEqual(["the first ping", "right"]);
	await change(third, "quite right");
	await change({ ...first, text: "the first ping" }, null);
	expect(await noteTexts("changed")).toEqual(["quite right"]);
	const session = openSession(lab.service.library.pathOf("changed"), { depth: "full" });
	expect(session.damage).toBeNull();
	session.close();
});

test("the list of a live run's notes has every note that was added before", async () => {
	const { run } = await client.call("runs.start", startRequest("ping", { session: "listed", startPaused: true }));
	await client.call("runs.stepMessage", { runId: run.id });
	const texts: string[] = [];
	for (let number = 1; number <= 20; number++) {
		const { note } = await client.call("notes.add", {
			session: "listed",
			branch: 0,
			eventIndex: -1,
			text: `${number}`,
		});
		texts.push(note.text);
		expect(await noteTexts("listed")).toEqual(texts);
	}
	await client.call("runs.stop", { runId: run.id });
});
