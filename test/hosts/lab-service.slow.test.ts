import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { nextPush, startRequest, type TestLab } from "../support/hosts/lab-window.ts";
import { type RunView, readAllEvents, runToEnd } from "../support/hosts/run-to-end.ts";
import { shareLab } from "../support/hosts/shared-lab.ts";

let lab: TestLab;
let client: LabClient;

shareLab((testClient, testLab) => {
	client = testClient;
	lab = testLab;
});

const lightLoad = { ratePerSecond: "20" };

const liveRuns = async (): Promise<readonly RunView[]> =>
	(await client.call("runs.list", {})).runs.filter(({ kind }) => kind === "live");
const sessionNames = async (): Promise<readonly string[]> =>
	(await client.call("sessions.list", {})).sessions.map(({ session }) => session);

describe("a run in the lab service", () => {
	test("starts and ends, and all its events can be read", async () => {
		const run = await runToEnd(client, "ping");
		expect(run).toMatchObject({
			labId: "ping",
			seed: 7,
			finished: true,
			kind: "recorded",
			committedEvents: run.events,
		});
		const events = await readAllEvents(client, run.id);
		expect(events).toHaveLength(run.events);
		expect(events.map(({ index }) => index)).toEqual(events.map((_, i) => i));
	});

	test("is reported as ended only after its file is closed, so it can be continued at once", async () => {
		const { id: runId, session } = (await client.call("runs.start", startRequest("ping", { startPaused: true }))).run;
		await client.call("runs.watch", { runId });
		const pushes: RunView[] = [];
		for (const push of ["status", "run"] as const)
			client.on(push, (content) => void (content.run.id === runId && pushes.push(content.run)));
		const ended = nextPush(client, "run", (push) => push.run.id === runId && push.run.mode === "ended");
		await client.call("runs.stop", { runId });
		await ended;
		expect(pushes.filter(({ mode }) => mode === "ended").map(({ kind }) => kind)).toEqual(["recorded"]);
		expect(pushes.length).toBeGreaterThan(1); // includes the last status before the end
		const { run: continued } = await client.call("runs.continue", {
			session,
			branch: 0,
			speed: "max",
			startPaused: true,
		});
		expect(continued).toMatchObject({ kind: "live", mode: "paused" });
	});

	test("rejects invalid requests while paused, and accepts steps, commands, inspection and a stop", async () => {
		const { run } = await client.call("runs.start", startRequest("front-door", { startPaused: true }));
		expect(run.kind).toBe("live");
		await expect(client.call("runs.command", { runId: run.id, line: "crush web-1", atUs: null })).rejects.toMatchObject(
			{ code: "command-invalid" },
		);
		await expect(
			client.call("runs.runUntil", {
				runId: run.id,
				untilUs: null,
				waitFor: { kind: "event", event: "nodeCrashed", node: "nobody" },
			}),
		).rejects.toMatchObject({
			code: "usage",
		});
		expect(await liveRuns()).toMatchObject([{ id: run.id, mode: "paused" }]);

		await client.call("runs.watch", { runId: run.id });
		const stepped = nextPush(client, "paused", ({ reason }) => reason === "step");
		await client.call("runs.stepEvent", { runId: run.id });
		await stepped;
		const delivered = nextPush(client, "paused", ({ reason }) => reason === "predicate");
		await client.call("runs.stepMessage", { runId: run.id });
		expect((await delivered).virtualUs).toBeGreaterThan(0);
		const accepted = await client.call("runs.command", { runId: run.id, line: "crash web-3", atUs: null });
		expect(accepted.line).toBe("crash web-3");
		const crashStatus = nextPush(client, "status", ({ now }) =>
			now.view.nodes.some(({ name, status }) => name === "web-3" && status === "down"),
		);
		await client.call("runs.runUntil", { runId: run.id, untilUs: accepted.atUs + 1_000, waitFor: null });
		const { now } = await crashStatus;
		expect(now.clocks).toHaveLength(now.view.nodes.length);
		const inspected = await client.call("nodes.inspect", { runId: run.id, node: 0, atUs: null });
		expect(inspected.services).not.toBeNull();
		expect(inspected.thread?.threadId).toBeGreaterThan(0);
		const stopped = await client.call("runs.stop", { runId: run.id });
		expect(stopped.run).toMatchObject({ mode: "ended", finished: false });
		await expect(client.call("runs.play", { runId: run.id })).rejects.toMatchObject({ code: "run-not-live" });
	});

	test("reports a time limit that expires while no event happens", async () => {
		const { run } = await client.call("runs.start", startRequest("leader-election", { startPaused: true }));
		const runId = run.id;
		await client.call("runs.watch", { runId });
		await client.call("runs.command", { runId, line: "pause server-*", atUs: 500_000 });
		await client.call("runs.command", { runId, line: "pause clients-*", atUs: 800_000 });
		const paused = nextPush(client, "paused", ({ reason }) => reason === "until");
		await client.call("runs.runUntil", { runId, untilUs: 3_900_000, waitFor: null });
		await paused;
		const { points } = await client.call("log.turningPoints", { runId, fromUs: 0, toUs: 3_900_000 });
		const failedUs = points.find(({ text }) => text.includes("within 3 seconds"))?.atUs ?? 0;
		expect(failedUs).toBeGreaterThan(3_000_000);
		const resultAt = async (atUs: number): Promise<string | undefined> =>
			(await client.call("log.view", { runId, atUs })).checks.find(({ id }) => id === "soon")?.result;
		expect(await resultAt(failedUs)).toBe("failed");
		expect(await resultAt(failedUs - 1)).not.toBe("failed");
	});

	test("reflects a command in its status, output lines and log at once while paused", async () => {
		const { run } = await client.call("runs.start", startRequest("front-door", { startPaused: true }));
		await client.call("runs.watch", { runId: run.id });
		const paused = nextPush(client, "paused", ({ reason }) => reason === "until");
		await client.call("runs.runUntil", { runId: run.id, untilUs: 1_000_000, waitFor: null });
		await paused;
		const inFlight = await nextPush(
			client,
			"status",
			({ run: { committedEvents, events }, now }) => committedEvents === events && now.flights.length > 0,
		);
		const { plan } = await client.call("runs.describe", { runId: run.id });
		const { from, sequence } = inFlight.now.flights[0] ?? { from: -1, sequence: -1 };
		const message = `${plan.nodes[from]?.name}#${sequence}`;
		const statusAfterCommands = nextPush(
			client,
			"status",
			({ run: { committedEvents, events }, now }) => now.view.commandsRefused === 1 && committedEvents === events,
		);
		const rejectionLine = nextPush(client, "lines", ({ lines }) =>
			lines.some(({ text }) => text.startsWith("command without effect")),
		);
		for (const line of ["crash web-3", `drop ${message}`, `delay ${message} 5ms`]) {
			const { refusal, ...accepted } = await client.call("runs.command", { runId: run.id, line, atUs: null });
			expect(accepted).toEqual({ atUs: 1_000_000, line });
			expect(refusal === "").toBe(!line.startsWith("delay"));
		}
		expect((await rejectionLine).lines.map(({ text }) => text).join("\n")).toContain(
			`message ${sequence} of ${plan.nodes[from]?.name} is not on its way`,
		);
		const { run: runView, now } = await statusAfterCommands;
		expect(runView).toMatchObject({ mode: "paused", virtualUs: 1_000_000 });
		expect(now.view.nodes.find(({ name }) => name === "web-3")?.status).toBe("down");
		expect(now.flights.find((flight) => flight.from === from && flight.sequence === sequence)).toMatchObject({
			fate: "lost",
			lostUs: 1_000_000,
		});
		const logged = await client.call("log.view", { runId: run.id, atUs: 1_000_000 });
		expect(logged.view).toEqual(now.view);
		expect(logged.flights).toHaveLength(now.flights.length);
		await client.call("runs.stop", { runId: run.id });
		const verified = nextPush(client, "job", ({ job }) => job.state !== "running");
		await client.call("jobs.verify", { session: run.session, branch: null });
		expect((await verified).job).toMatchObject({ state: "done", verdict: { same: true } });
	});

	test("is unchanged by a fork, and comparison finds the first differing event", async () => {
		const original = await runToEnd(client, "front-door", { untilUs: 3_000_000, parameters: lightLoad });
		const ended = nextPush(client, "run", ({ run }) => run.mode === "ended");
		const { run } = await client.call("runs.fork", {
			runId: original.id,
			atUs: 1_000_000,
			commands: ["crash web-2"],
			untilUs: null,
			separate: false,
			speed: "max",
			startPaused: false,
		});
		expect(run).toMatchObject({ parent: original.id, branch: 1, session: original.session, forkUs: 1_000_000 });
		// A fork's history can be queried as soon as the call returns.
		expect((await client.call("log.view", { runId: run.id, atUs: 1_000_000 })).view.virtualUs).toBe(1_000_000);
		const fork = (await ended).run;
		expect(fork).toMatchObject({ id: run.id, finished: true });
		const compared = await client.call("log.compare", { runId: original.id, otherRunId: fork.id });
		expect(compared.otherEvent).toMatchObject({ atUs: 1_000_000, index: compared.sameEvents });
		expect(compared.otherEvent?.text).toContain("crash web-2");
		expect(await readAllEvents(client, original.id)).toHaveLength(original.events);
	});

	test("stops recording when forked within its file, but not when forked to a separate file", async () => {
		const { run: original } = await client.call("runs.start", startRequest("ping", { startPaused: true }));
		await client.call("runs.watch", { runId: original.id });
		const paused = nextPush(client, "paused", ({ reason }) => reason === "until");
		await client.call("runs.runUntil", { runId: original.id, untilUs: 2_000_000, waitFor: null });
		await paused;
		const separate = await client.call("runs.fork", {
			runId: original.id,
			atUs: 1_500_000,
			commands: [],
			untilUs: null,
			separate: true,
			speed: "max",
			startPaused: true,
		});
		expect(separate.run.session).not.toBe(original.session);
		expect((await client.call("runs.describe", { runId: original.id })).run.mode).toBe("paused");
		const branch = await client.call("runs.fork", {
			runId: original.id,
			atUs: 1_000_000,
			commands: [],
			untilUs: null,
			separate: false,
			speed: "max",
			startPaused: true,
		});
		expect(branch.run).toMatchObject({ session: original.session, branch: 1 });
		expect((await client.call("runs.describe", { runId: original.id })).run).toMatchObject({
			mode: "ended",
			finished: false,
			kind: "recorded",
		});
	});

	test("lets a node be inspected at a past time", async () => {
		const run = await runToEnd(client, "front-door", { untilUs: 3_000_000, parameters: lightLoad });
		const early = await client.call("nodes.inspect", { runId: run.id, node: 1, atUs: 500_000 });
		const late = await client.call("nodes.inspect", { runId: run.id, node: 1, atUs: 2_500_000 });
		expect(early.atUs).toBe(500_000);
		expect(late.services).not.toEqual(early.services);
		expect(early.timers?.length).toBeGreaterThan(0);
		expect(early.timers?.every(({ name, dueUs }) => name !== "" && dueUs >= 500_000)).toBe(true);
		expect([early.inbox, early.inboxOmitted, early.thread]).toEqual([[], 0, null]);
	});

	test("inspects the past of a run in which a handler hung", async () => {
		const run = await runToEnd(client, "misbehaving", { parameters: { habit: "loop" } });
		const isRunningAt = async (atUs: number): Promise<boolean> =>
			(await client.call("nodes.inspect", { runId: run.id, node: 2, atUs })).services !== null;
		expect(await Promise.all([2_000_000, 4_000_000, 9_000_000].map(isRunningAt))).toEqual([true, false, true]);
	});
});

describe("the library", () => {
	test("lists, renames, duplicates, annotates, trashes and opens sessions", async () => {
		const { session } = await runToEnd(client, "ping", { session: "my run", untilUs: 1_000_000 });
		expect(session).toBe("my run");
		await client.call("sessions.writeLayout", { session, text: "{}" });
		const { note } = await client.call("notes.add", { session, branch: 0, eventIndex: 3, text: "look here" });
		await client.call("sessions.rename", { session, to: "other" });
		const { session: copy } = await client.call("sessions.duplicate", { session: "other" });
		expect((await client.call("notes.list", { session: copy })).notes).toMatchObject([note]);
		expect(await client.call("sessions.readLayout", { session: copy })).toEqual({ text: "{}" });
		await client.call("sessions.trash", { session: "other" });
		const { sessions } = await client.call("sessions.list", {});
		expect(sessions.filter(({ session: name }) => [session, "other", copy].includes(name))).toMatchObject([
			{ session: copy, isLive: false, problem: null, content: { labId: "ping", seed: 7, finished: true } },
		]);
		const { run: opened } = await client.call("runs.open", { session: copy, branch: 0, salvage: false });
		expect(opened).toMatchObject({ kind: "recorded", finished: true });
		const { branches, damage } = await client.call("sessions.describe", { session: copy });
		expect([branches.length, damage]).toEqual([1, []]);
	});

	test("refuses to trash or continue a session that is being recorded", async () => {
		const { run } = await client.call("runs.start", startRequest("ping", { startPaused: true }));
		const trashed = client.call("sessions.trash", { session: run.session });
		await expect(trashed).rejects.toMatchObject({
			code: "session-locked",
			kept: "Its run continues.",
			advice: expect.stringMatching(/^End the run first/),
		});
		for (const call of [
			client.call("runs.continue", { session: run.session, branch: 0, speed: "max", startPaused: true }),
		])
			await expect(call).rejects.toMatchObject({ code: "session-locked" });
	});

	test("accepts a session uploaded in parts and rejects other files", async () => {
		const { session } = await runToEnd(client, "ping", { untilUs: 500_000 });
		const { ticket } = await client.call("files.session", { session });
		const bytes = new Uint8Array(readFileSync(lab.service.files.get(ticket).path));
		const upload = async (name: string, content: Uint8Array) => {
			const { upload: id } = await client.call("uploads.begin", { name, bytes: content.length });
			for (let at = 0; at < content.length; at += 10_000)
				await client.call("uploads.part", { upload: id, part: content.slice(at, at + 10_000) });
			return client.call("uploads.end", { upload: id });
		};
		const namesBefore = await sessionNames();
		expect(await upload("../../handed in.quorate", bytes)).toEqual({ session: "handed in" });
		await expect(upload("x.quorate", new TextEncoder().encode("hello"))).rejects.toMatchObject({
			code: "session-unsupported",
			message: expect.stringMatching(/^x\.quorate is /),
		});
		expect((await sessionNames()).filter((name) => !namesBefore.includes(name))).toEqual(["handed in"]);
	});
});

describe("jobs", () => {
	test("verification and export jobs finish, and a job can be cancelled", async () => {
		const { id: runId, session } = await runToEnd(client, "ping", { untilUs: 2_000_000 });
		const verified = nextPush(client, "job", ({ job }) => job.kind === "verify" && job.state !== "running");
		await client.call("jobs.verify", { session, branch: null });
		expect((await verified).job).toMatchObject({ state: "done", verdict: { same: true } });

		const exported = nextPush(client, "job", ({ job }) => job.kind === "export" && job.state !== "running");
		await client.call("jobs.export", {
			runId,
			format: "csv",
			fromUs: null,
			toUs: null,
			kinds: null,
			nodes: null,
			search: null,
			drawing: null,
		});
		const { job } = await exported;
		expect(job).toMatchObject({ state: "done", file: { name: `${session}.csv`, mediaType: "text/csv" } });
		expect(await client.call("files.save", { ticket: job.file?.ticket ?? "" })).toMatchObject({ kind: "download" });

		const started = await client.call("jobs.verify", { session, branch: null });
		const { job: ended } = await client.call("jobs.cancel", { jobId: started.job.id });
		expect(["cancelled", "done"]).toContain(ended.state);
	});
});

describe("two windows on one service", () => {
	test("see the same run, receive pushes until each watch is matched by an unwatch, and can close", async () => {
		const other = lab.connectClient();
		await other.welcome;
		const announced = nextPush(other, "run");
		const { run } = await client.call("runs.start", startRequest("ping", { startPaused: true }));
		expect((await announced).run.id).toBe(run.id);
		const runRef = { runId: run.id };
		await client.call("runs.watch", runRef);
		for (const call of ["runs.watch", "runs.watch", "runs.unwatch"] as const) await other.call(call, runRef);
		const reasons: string[] = [];
		other.on("paused", ({ reason }) => reasons.push(reason));
		const step = async (): Promise<void> => {
			const stepped = nextPush(client, "paused");
			await client.call("runs.stepEvent", runRef);
			await stepped;
			// A round trip ensures that earlier pushes have arrived.
			await other.call("runs.list", {});
		};
		await step();
		expect(reasons).toEqual(["step"]);
		await other.call("runs.unwatch", runRef);
		await step();
		expect(reasons).toEqual(["step"]);
		other.close();
		expect(await liveRuns()).toHaveLength(1);
	});

	test("see each other's commands and the end of the run", async () => {
		const other = lab.connectClient();
		await other.welcome;
		const { run } = await client.call("runs.start", startRequest("front-door", { startPaused: true }));
		for (const window of [client, other]) await window.call("runs.watch", { runId: run.id });
		const statuses = [client, other].map((window) =>
			nextPush(window, "status", ({ now }) => now.view.commandsApplied === 2),
		);
		const crashLine = nextPush(other, "lines", ({ lines }) => lines.some(({ text }) => text.includes("web-2 crashed")));
		// Concurrent commands are applied in order.
		const accepted = await Promise.all([
			client.call("runs.command", { runId: run.id, line: "crash web-2", atUs: null }),
			other.call("runs.command", { runId: run.id, line: "crash web-3", atUs: null }),
		]);
		expect(accepted.map(({ line }) => line)).toEqual(["crash web-2", "crash web-3"]);
		const [clientStatus, otherStatus] = await Promise.all(statuses);
		expect(otherStatus?.now.view).toEqual(clientStatus?.now.view);
		await crashLine;
		const ended = nextPush(other, "run", ({ run: { mode } }) => mode === "ended");
		await client.call("runs.stop", { runId: run.id });
		expect((await ended).run.id).toBe(run.id);
		await expect(other.call("runs.play", { runId: run.id })).rejects.toMatchObject({ code: "run-not-live" });
	});
});
