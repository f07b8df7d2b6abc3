/** A file that the user adds in the window follows the run wherever that is repeated. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { withFiles } from "../../src/contract/editor-calls.ts";
import { sha256Hex } from "../../src/main/files/hash.ts";
import { extractRun } from "../../src/main/teaching/assignment/save-hand-in.ts";
import { askLine } from "../../src/shared/command/command-grammar.ts";
import { toBase64 } from "../../src/shared/encoding/base64.ts";
import { attachmentBytesMax, attachmentsBytesMax } from "../../src/shared/plan/attachments.ts";
import { searchSpecDefault } from "../../src/shared/search/search-spec.ts";
import { binaryFile, downloadsIn } from "../support/hosts/attachments.ts";
import { runCli } from "../support/hosts/command-line.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { type RunView, runToEnd } from "../support/hosts/run-to-end.ts";
import { TempFolder } from "../support/temp-folder.ts";

const secondUs = 1_000_000;
const [first, second] = [binaryFile(30_000, 1), binaryFile(20_000, 2)];
const firstDownload = ["a.bin", sha256Hex(first)];
const bothDownloads = [firstDownload, ["a.bin", sha256Hex(second)]];
const branchOptions = { untilUs: null, separate: false, speed: "max", startPaused: true } as const;

let lab: TestLab;
let client: LabClient;

beforeEach(() => {
	lab = testLab();
	client = lab.connectClient();
});
afterEach(() => lab.close());

async function restart(): Promise<void> {
	await lab.service.close();
	lab = testLab(lab.folder);
	client = lab.connectClient();
}

const pathOf = (session: string): string => join(lab.folder, `${session}.quorate`);

async function runUntil({ id: runId }: RunView, seconds: number): Promise<void> {
	await client.call("runs.watch", { runId });
	const paused = nextPush(client, "paused", (push) => push.runId === runId && push.reason === "until");
	await client.call("runs.runUntil", { runId, untilUs: seconds * secondUs, waitFor: null, isFullSpeed: true });
	await paused;
}

async function attachedLine({ id: runId }: RunView, line: string, bytes: Uint8Array): Promise<string> {
	return askLine("laptop", line, (await client.call("runs.attach", { runId, data: toBase64(bytes) })).id);
}

async function type(run: RunView, line: string, bytes?: Uint8Array): Promise<void> {
	const command = bytes === undefined ? askLine("laptop", line) : await attachedLine(run, line, bytes);
	await client.call("runs.command", { runId: run.id, line: command, atUs: null });
}

async function start(): Promise<RunView> {
	const request = startRequest("one-computer", { variant: "no-faults", startPaused: true });
	const { run } = await client.call("runs.start", request);
	await runUntil(run, 3);
	return run;
}

/** Saves and downloads two files with one name, at 3 s and 5 s, and pauses at 7 s. */
async function startWithFiles(): Promise<RunView> {
	const run = await start();
	for (const [index, bytes] of [first, second].entries()) {
		// The window sends a typed line first without its file.
		await type(run, "save a.bin");
		await type(run, "save a.bin", bytes);
		await type(run, "download a.bin");
		await runUntil(run, 5 + 2 * index);
	}
	return run;
}

async function downloadsOf({ id: runId, session, branch }: RunView): Promise<unknown> {
	await client.call("runs.stop", { runId });
	return downloadsIn(pathOf(session), { branch });
}

const expectVerified = async (path: string): Promise<void> =>
	expect(await runCli(["verify", path])).toMatchObject({ code: 0 });

test("the past of a live run is readable after each new file, and the window gets no bytes", async () => {
	const run = await start();
	const { plan } = await client.call("runs.describe", { runId: run.id });
	for (const [index, bytes] of [first, second].entries()) {
		await type(run, "save a.bin", bytes);
		await type(run, "cat a.bin | wc -c");
		await runUntil(run, 5 + 2 * index);
		const atUs = (4.5 + 2 * index) * secondUs;
		const { checks } = await client.call("log.view", { runId: run.id, atUs });
		expect(checks.filter(({ result }) => result === "failed")).toEqual([]);
		expect(await client.call("nodes.inspect", { runId: run.id, node: 0, atUs })).toMatchObject({ atUs });
	}
	expect((await client.call("runs.describe", { runId: run.id })).plan).toEqual(plan);
	expect(plan).not.toHaveProperty("attachments");
	expect(await client.call("sessions.attachments", { session: run.session })).toEqual({ names: ["a.bin"] });
});

test("a file that no command names stays out of the session, and an unknown hash is an error", async () => {
	const run = await start();
	await attachedLine(run, "save a.bin", first);
	const line = askLine("laptop", "save b.bin", sha256Hex(second));
	await expect(client.call("runs.command", { runId: run.id, line, atUs: null })).rejects.toMatchObject({
		code: "command-invalid",
	});
	expect(await client.call("log.commands", { runId: run.id })).toEqual({ commands: [] });
	expect(await client.call("sessions.attachments", { session: run.session })).toEqual({ names: [] });
});

test("a session that is full refuses another file, but not one that it has", async () => {
	const run = await start();
	await client.call("runs.command", { runId: run.id, line: "crash laptop", atUs: null });
	const fileOf = (fill: number): Uint8Array => new Uint8Array(attachmentBytesMax).fill(fill);
	for (let count = 0; count < attachmentsBytesMax / attachmentBytesMax; count++)
		await type(run, "save a", fileOf(count));
	await expect(type(run, "save b", first)).rejects.toMatchObject({ message: expect.stringContaining("32,000 KB") });
	await type(run, "save c", fileOf(0));
	await client.call("runs.stop", { runId: run.id });
	await expectVerified(pathOf(run.session));
});

test.each([false, true])(
	"Undo keeps the earlier file, and the later one can be given again (separate: %s)",
	async (separate) => {
		const run = await startWithFiles();
		const commands = [askLine("laptop", "save a.bin", sha256Hex(second)), askLine("laptop", "download a.bin")];
		const request = { ...branchOptions, separate, runId: run.id, atUs: 4.5 * secondUs, commands };
		const { run: branch } = await client.call("runs.fork", request);
		await runUntil(branch, 6);
		expect(await downloadsOf(branch)).toEqual(bothDownloads);
		await expectVerified(pathOf(branch.session));
	},
);

test("after a restart, a copy of the session gets a new file in a branch, and is run again", async () => {
	const { session: original } = await startWithFiles();
	await restart();
	const { session } = await client.call("sessions.duplicate", { session: original });
	const { run } = await client.call("runs.open", { session, branch: 0, salvage: false });
	const third = binaryFile(100, 3);
	const commands = [await attachedLine(run, "save b.bin", third), askLine("laptop", "download b.bin")];
	const { run: branch } = await client.call("runs.fork", {
		...branchOptions,
		runId: run.id,
		atUs: 7 * secondUs,
		commands,
	});
	await runUntil(branch, 9);
	const expected = [...bothDownloads, ["b.bin", sha256Hex(third)]];
	expect(await downloadsOf(branch)).toEqual(expected);
	await restart();
	const { run: again } = await client.call("runs.rerun", { session, branch: branch.branch });
	await runUntil(again, 10);
	expect(await downloadsOf(again)).toEqual(expected);
	const { run: continued } = await client.call("runs.continue", {
		session,
		branch: 0,
		speed: "max",
		startPaused: true,
	});
	await type(continued, "download a.bin");
	await runUntil(continued, 9);
	expect(await downloadsOf(continued)).toEqual([...bothDownloads, bothDownloads[1]]);
});

test("What if has the files, and also one that is added while both runs go on", async () => {
	const run = await startWithFiles();
	const request = { runId: run.id, variant: "no-faults", parameters: { copies: "2" }, speed: "max" } as const;
	const { run: other } = await client.call("runs.whatIf", request);
	const third = binaryFile(100, 3);
	const line = await attachedLine(run, "save b.bin", third);
	for (const { id: runId } of [run, other]) await client.call("runs.command", { runId, line, atUs: null });
	await type(other, "download b.bin");
	await runUntil(other, 9);
	expect(await downloadsOf(other)).toEqual([...bothDownloads, ["b.bin", sha256Hex(third)]]);
	await expectVerified(pathOf(other.session));
});

test("the causes of a failure are found by runs with the files", async () => {
	const run = await startWithFiles();
	await client.call("runs.command", { runId: run.id, line: "crash names-a names-b", atUs: null });
	await type(run, "save b.bin", first);
	await runUntil(run, 29);
	const symptoms = { checks: ["no-error"], outageSinceUs: null };
	const { failures, obstacle } = await client.call("causes.find", { runId: run.id, atUs: 29 * secondUs, symptoms });
	expect([obstacle, failures[0]?.causes.flat().map(({ line }) => line)]).toEqual([null, ["crash names-a names-b"]]);
	const { story } = await client.call("log.story", {
		runId: run.id,
		subject: { kind: "check", check: "no-error" },
		atUs: 29 * secondUs,
	});
	expect(JSON.stringify(story)).toContain("names-a");
	expect(JSON.stringify(story)).not.toContain("sha256");
});

test("a sweep and a search take the user's lines with their files, and so does another seed of such a run", async () => {
	const { id: runId } = await startWithFiles();
	const { lines: story } = await client.call("sweeps.givenCommands", { runId });
	expect(story).toEqual([
		'3s ask laptop "save a.bin"',
		'3s ask laptop "download a.bin"',
		'5s ask laptop "save a.bin" with file "a 2.bin"',
		'5s ask laptop "download a.bin"',
	]);
	const common = { variant: "no-faults", firstSeed: 3, seeds: 1, story, untilUs: 7 * secondUs };
	const finish = async (started: Promise<{ readonly batch: string }>): Promise<string> => {
		const [{ batch }, { job }] = await Promise.all([
			started,
			nextPush(client, "job", ({ job }) => job.state !== "running"),
		]);
		expect(job.state).toBe("done");
		return batch;
	};
	await finish(client.call("searches.start", { runId, spec: { ...searchSpecDefault, ...common } }));
	expect((await client.call("searches.read", { runId })).search?.result).toMatchObject({ tried: { seeds: 1 } });
	const spec = { ...common, settings: [], exploreRaces: false, measures: [] };
	const batch = await finish(client.call("sweeps.start", { runId, spec }));
	const ended = nextPush(client, "run", ({ run }) => run.mode === "ended");
	await client.call("sweeps.open", { batch, index: 0, speed: "max" });
	const { run: opened } = await ended;
	expect(await downloadsOf(opened)).toEqual(bothDownloads);

	await restart();
	const { run } = await client.call("runs.open", { session: opened.session, branch: 0, salvage: false });
	const setup = await client.call("runs.setup", { runId: run.id });
	expect(setup.story).toEqual(story);
	expect(await downloadsOf(await runToEnd(client, "one-computer", { ...setup, sourceId: run.id, seed: 4 }))).toEqual(
		bothDownloads,
	);
});

test("a lab that is saved from the run has the files: unsaved, in a draft, after a restart and in an archive", async () => {
	const { id: runId } = await startWithFiles();
	const { lines, files = [] } = await client.call("editor.scenario", { runId });
	expect(lines.join()).not.toContain("sha256");
	const { document: original } = await client.call("editor.read", { origin: { kind: "run", runId } });
	const scenario = `scenario:\n${lines.map((line) => `  - ${line}\n`).join("")}\nchecks:`;
	const text = original.text.replace(/^scenario:.*?^checks:/ms, scenario).replace("duration: 50s", "duration: 7s");
	expect(
		(await client.call("editor.check", { text, files })).problems.filter(({ severity }) => severity === "error"),
	).toEqual([]);
	const draft = "a-draft-with-files";
	await client.call("drafts.write", {
		draft,
		version: null,
		title: "Mine",
		document: withFiles({ ...original, text }, files),
	});

	await restart();
	const document = (await client.call("drafts.read", { draft })).found?.document ?? original;
	await client.call("editor.save", { document, newName: "mine" });
	expect(new Uint8Array(readFileSync(join(lab.folder, "labs/mine/attachments/a 2.bin")))).toEqual(second);
	const { ticket } = await client.call("editor.export", { document, name: "mine" });
	const archive = unzipSync(readFileSync(lab.service.files.get(ticket).path));

	await restart();
	expect(await downloadsOf(await runToEnd(client, "mine"))).toEqual(bothDownloads);
	const elsewhere = new TempFolder();
	onTestFinished(() => elsewhere.remove());
	for (const [name, bytes] of Object.entries(archive)) {
		mkdirSync(dirname(elsewhere.file(name)), { recursive: true });
		writeFileSync(elsewhere.file(name), bytes);
	}
	await runCli(["run", elsewhere.file("mine"), "--save", elsewhere.file("shared.quorate")]);
	expect(downloadsIn(elsewhere.file("shared.quorate"))).toEqual(bothDownloads);
});

test("What if with a fix, whose text has only references, takes the files of the original's lab", async () => {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	writeFileSync(folder.file("a.bin"), first);
	const lines = ["--at", "2s ask laptop save a.bin", "--at", "3s ask laptop download a.bin"];
	const options = ["--variant", "no-faults", "--until", "5s", "--attach", folder.file("a.bin"), ...lines];
	await runCli(["run", "one-computer", ...options, "--save", pathOf("attached")]);
	const { run } = await client.call("runs.open", { session: "attached", branch: 0, salvage: false });
	const { text: labText } = await client.call("labs.describe", { lab: run.labId, sourceId: run.id });
	expect(labText.length).toBeLessThan(first.length);
	const request = { runId: run.id, variant: "no-faults", parameters: {}, labText, speed: "max" } as const;
	expect(await downloadsOf((await client.call("runs.whatIf", request)).run)).toEqual([firstDownload]);
});

test("a hand-in names the files of a run with notes, and that run verifies when it is taken out", async () => {
	await client.call("progress.selectOwner", { owner: "ada" });
	const { session } = await startWithFiles();
	await client.call("notes.add", { session, branch: 0, eventIndex: -1, text: "My data" });
	const { lesson } = await client.call("lessons.read", { lesson: "caches", language: "en" });
	const header = {
		assignment: "a".repeat(16),
		title: "Files",
		student: { name: "Ada", number: "" },
		work: "b".repeat(16),
	};
	const log = [{ kind: "attach", session, id: lab.service.library.owners.read(session)?.id } as const];
	const { file, attachmentNames } = await client.call("assignments.handIn", {
		header,
		lessons: [{ lesson, seed: 1, log }],
	});
	expect(attachmentNames).toEqual(["a.bin"]);
	const target = pathOf("taken out");
	extractRun(target, { path: lab.service.files.get(file.ticket).path, run: 1 });
	expect(downloadsIn(target)).toEqual(bothDownloads);
	await expectVerified(target);
});

test("the run of a lesson refuses a file, because its log could not repeat the line", async () => {
	const { run } = await client.call("runs.start", startRequest("one-computer", { scratch: true, startPaused: true }));
	await expect(attachedLine(run, "save a.bin", first)).rejects.toMatchObject({ code: "usage" });
});
