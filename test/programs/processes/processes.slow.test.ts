import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type RecordOptions, recordProcesses } from "../../../src/main/processes/record-processes.ts";
import { LabRun } from "../../../src/main/run/lab-run.ts";
import { defaultTask, newSession } from "../../../src/main/run/options.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { CliProcess, quorate } from "../../support/hosts/cli-process.ts";
import { parseLastJson, type RunJson } from "../../support/hosts/command-line.ts";
import { testLab } from "../../support/hosts/lab-window.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { fakeNodePath, playBack, processLab, readPids, survivors } from "./process-lab.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
let pidFileCount = 0;
const newPidFile = (): string => folder.file(`pids-${pidFileCount++}`);

async function recordFake(fault: string, pidFile: string, options: Partial<RecordOptions> = {}): Promise<Plan> {
	return (
		await recordProcesses({
			plan: processLab().plan,
			seed: 1,
			command: process.execPath,
			args: [fakeNodePath, fault, pidFile],
			...options,
		})
	).plan;
}

const expectNoSurvivors = async (pidFile: string): Promise<void> => {
	expect(readPids(pidFile).length).toBeGreaterThan(1);
	await expect.poll(() => survivors(pidFile)).toEqual([]);
};

describe.skipIf(process.platform === "win32")("real processes", () => {
	test.each([
		["json", /^a line on stdout is not JSON.*hello/],
		["exit", /^the process exited with status 3/],
		["exitEarly", /^the process exited with status 0/],
		["flood", /^the process sent more than 1,000 messages/],
		["long", /^a line on stdout has more than 1,000,000 bytes/],
		["stranger", /^there is no node called "nobody"/],
		["silent", /^the process received requests, but no process has written/],
	])("the fault %s is a program error with the stderr, and leaves no process", async (fault, error) => {
		const pidFile = newPidFile();
		const { bodies, failed } = playBack(
			await recordFake(fault, pidFile, { limits: { messages: 1_000, messagesPerSecond: 0 } }),
		);
		expect(bodies("nodeCrashed")).toEqual([expect.stringMatching(error)]);
		expect(bodies("nodeCrashed")[0]).toMatch(/stderr:\nstarting up$/);
		expect(failed).toContain("program errors");
		await expectNoSurvivors(pidFile);
	});

	test("a missing init_ok and too much output are errors", async () => {
		const errorOf = async (fault: string, limits: object): Promise<unknown> =>
			playBack(await recordFake(fault, newPidFile(), { limits })).bodies("nodeCrashed")[0];
		expect(await errorOf("noInit", { initMs: 100 })).toMatch(/^the process did not answer init within 0.1 s/);
		expect(await errorOf("flood", { recordingBytes: 1_048_576 })).toMatch(/^the processes wrote more than 1 MiB/);
	});

	test("a full recording is reported as Quorate's interference", async () => {
		const args = [fakeNodePath, "flood", newPidFile()];
		const options = { plan: processLab().plan, seed: 1, command: process.execPath, args };
		const { interference } = await recordProcesses({ ...options, limits: { recordingBytes: 100_000 } });
		expect(interference).toMatchObject({ kind: "recordingFull", bytesMax: 100_000 });
	});

	test("output without a newline is not mistaken for a missing flush", async () => {
		const plan = await recordFake("none", newPidFile(), {
			command: "sh",
			args: ["-c", "printf '{}'; sleep 600"],
			limits: { initMs: 1_000 },
		});
		expect(playBack(plan).bodies("nodeCrashed")[0]).toContain("has no newline");
	});

	test("a command that cannot start is refused with the cause", async () => {
		const refusal = (command: string): Promise<unknown> =>
			recordFake("none", newPidFile(), { command }).catch((error) => error);
		writeFileSync(folder.file("plain.py"), "#!/bin/sh\n");
		writeFileSync(folder.file("crlf.sh"), "#!/bin/sh\r\n", { mode: 0o755 });
		expect(await refusal(folder.file("missing.py"))).toMatchObject({
			code: "usage",
			message: expect.stringContaining("does not exist"),
		});
		expect(await refusal(folder.path)).toMatchObject({
			code: "usage",
			message: expect.stringContaining("is not a file"),
		});
		expect(await refusal("quorate-no-such-command")).toMatchObject({
			code: "usage",
			message: expect.stringContaining("PATH"),
		});
		expect(await refusal(folder.file("plain.py"))).toMatchObject({
			code: "usage",
			advice: expect.stringContaining("chmod +x"),
		});
		expect(await refusal(folder.file("crlf.sh"))).toMatchObject({
			code: "usage",
			message: expect.stringContaining("Windows line endings"),
		});
		expect(await refusal("python3 echo.py")).toMatchObject({
			code: "usage",
			advice: expect.stringContaining("leave out the quotes"),
		});
	});

	test("a fault that needs control of the clock is refused before anything starts", async () => {
		const pidFile = newPidFile();
		await expect(recordFake("none", pidFile, processLab({ story: ["100ms slow n0 2x"] }))).rejects.toThrow(
			"not possible with --bin",
		);
		expect(readPids(pidFile)).toEqual([]);
	});

	test("a process may call a service before it answers init, and gets Maelstrom's envelope", async () => {
		const { bodies, failures } = playBack(
			await recordFake("callsFirst", newPidFile(), processLab({ services: ["lin-kv"] })),
		);
		expect({ failures, crashes: bodies("nodeCrashed") }).toEqual({ failures: [], crashes: [] });
		expect(JSON.parse(bodies("logLine", "n0")[1]!)).toEqual({
			id: expect.any(Number),
			src: "lin-kv",
			dest: "n0",
			body: { type: "write_ok", in_reply_to: null },
		});
	});

	test("a pause stops the process itself, and the recording plays back", async () => {
		const pidFile = newPidFile();
		const story = ["100ms pause n0 for 700ms", "1300ms pause n0"];
		const { bodies } = playBack(await recordFake("gaps", pidFile, processLab({ story })));
		expect(bodies("nodeCrashed")).toEqual([]);
		// Simulation time never runs ahead of real time, so a busy computer only widens the gap.
		const gapsMs = bodies("messageSent", "n0").map((text) => Number(/"gapMsMax":([\d.]+)/.exec(text)?.[1]));
		expect(Math.max(...gapsMs)).toBeGreaterThan(500);
		await expectNoSurvivors(pidFile);
	});

	const startTest = (fault: string, pidFile: string, session: string): CliProcess => {
		const options = ["-w", "echo", "--node-count", "1", "--time-limit", "600", "--save", session, "--json"];
		return new CliProcess(["test", "--bin", process.execPath, fakeNodePath, fault, pidFile, ...options]);
	};

	test("Ctrl-C saves the run so far as unfinished, and leaves no process", async () => {
		const pidFile = newPidFile();
		const session = folder.file("interrupted.quorate");
		const cli = startTest("marker", pidFile, session);
		await expect.poll(() => existsSync(`${pidFile}.second-request`), { timeout: 30_000 }).toBe(true);
		cli.child.kill("SIGINT");
		const result = await cli.finished;
		expect({ code: result.code, ...parseLastJson<object>(result) }).toMatchObject({
			code: 130,
			status: "incomplete",
			saved: session,
			checks: [],
			errors: [],
		});
		await expectNoSurvivors(pidFile);
		const [verified, replayed] = await Promise.all([
			quorate(["verify", session]),
			quorate(["replay", session, "--node", "n0"]),
		]);
		expect(verified).toMatchObject({ code: 0, out: expect.stringContaining("the run is not finished") });
		expect(await quorate(["why", session])).toMatchObject({ code: 2, err: expect.stringContaining("real processes") });
		expect(replayed.out).toContain("echo_ok");
		expect(replayed.out).not.toContain("The recording");
	});

	test.each(["SIGINT", "SIGTERM", "SIGHUP"] as const)(
		"%s before init_ok ends all processes, and says that nothing was saved",
		async (signal) => {
			const pidFile = newPidFile();
			const session = folder.file(`${signal}.quorate`);
			const cli = startTest("noInit", pidFile, session);
			await expect.poll(() => readPids(pidFile), { timeout: 30_000 }).toHaveLength(2);
			cli.child.kill(signal);
			expect(await cli.finished).toMatchObject({ code: 130, err: expect.stringContaining("Nothing was saved") });
			expect(existsSync(session)).toBe(false);
			await expectNoSurvivors(pidFile);
		},
	);

	test("an exit during a recording, as after a second Ctrl-C, leaves no process", async () => {
		const pidFile = newPidFile();
		const url = JSON.stringify(new URL("../../../src/main/processes/record-processes.ts", import.meta.url));
		const options = {
			command: process.execPath,
			args: [fakeNodePath, "noInit", pidFile],
			seed: 1,
			plan: processLab().plan,
			limits: { initMs: 600_000 },
		};
		const script = `import { recordProcesses } from ${url}; process.on("SIGINT", () => process.exit(130)); await recordProcesses(${JSON.stringify(options)});`;
		const child = spawn(process.execPath, ["--input-type=module", "--eval", script], { stdio: "ignore" });
		await expect.poll(() => readPids(pidFile), { timeout: 30_000 }).toHaveLength(2);
		child.kill("SIGINT");
		expect(await once(child, "exit")).toEqual([130, null]);
		await expectNoSurvivors(pidFile);
	});

	test("the Python example delivers every broadcast across a partition", async () => {
		const { plan } = processLab({ workload: "broadcast", count: 3, story: ["100ms partition {n0} {n1 n2} for 350ms"] });
		const command = join(import.meta.dirname, "../../../resources/programs/examples/broadcast.py");
		const { bodies, failures } = playBack((await recordProcesses({ plan, seed: 1, command, args: [] })).plan);
		expect({ failures, crashes: bodies("nodeCrashed") }).toEqual({ failures: [], crashes: [] });
		expect(bodies("logLine", "n0")).toEqual([expect.stringMatching(/^neighbours: n/)]);
	});

	describe("a recorded session", () => {
		const pidFile = newPidFile();
		const session = folder.file("recorded.quorate");
		const { text, plan: unrecorded } = processLab({ story: ["1200ms restart n0"] });
		const run = async (...args: readonly string[]): Promise<RunJson> =>
			parseLastJson<RunJson>(await quorate(["run", ...args, "--json"]));
		let plan = unrecorded;
		let pids: readonly string[] = [];

		beforeAll(async () => {
			plan = await recordFake("none", pidFile, { plan: unrecorded });
			pids = readPids(pidFile);
			const created = newSession({ plan, seed: 1, labText: text, detail: "full", executor: "inline", createdMs: 0 });
			await new LabRun(
				{
					...defaultTask({ plan, seed: 1 }),
					recording: { kind: "at-once", target: { kind: "create", path: session, session: created } },
				},
				{},
			).outcome;
		});

		test("has the replies with all their digits, and a start for each restart", async () => {
			const { bodies, failures } = playBack(plan);
			expect(failures).toEqual([]);
			expect(bodies("messageSent", "n0")[0]).toContain('"id":9007199254740993');
			expect(plan.nodes[0]?.services[0]?.config).toMatchObject({ boots: [{ incarnation: 1 }, { incarnation: 2 }] });
			await expectNoSurvivors(pidFile);
		});

		test("does not store the command, so nothing that reads it can start one", () => {
			expect(JSON.stringify(plan)).not.toContain("fake-node");
		});

		test("verifies, replays and opens without a process", async () => {
			expect(await quorate(["verify", session, "--executor", "threads"])).toMatchObject({ code: 0 });
			expect((await quorate(["replay", session, "--node", "n0"])).out).toContain("echo_ok");
			const lab = testLab();
			try {
				const client = lab.connectClient();
				const { folder: library } = await client.call("sessions.list", {});
				copyFileSync(session, join(library, "recorded.quorate"));
				const { run } = await client.call("runs.open", { session: "recorded", branch: 0, salvage: false });
				expect((await client.call("runs.describe", { runId: run.id })).plan.nodes).toHaveLength(2);
			} finally {
				await lab.close();
			}
			expect(readPids(pidFile)).toEqual(pids);
		});

		test("stops a node, and says why, where a branch or a repetition leaves the recording", async () => {
			const errorOf = async (...args: readonly string[]): Promise<unknown> => (await run(...args)).nodes[0]?.lastError;
			const fork = ["--fork", session, "--from"];
			expect(await errorOf(...fork, "50ms", "--at", "50ms cut c1 n0", "--until", "1s")).toMatch(
				/The recording does not apply.*only quorate test --bin starts one/,
			);
			expect(await errorOf(...fork, "1300ms", "--until", "2s")).toMatch(/The recording ends here/);
			expect((await quorate(["run", "--again", session])).out).toContain(
				"n0 stopped because its output cannot be played back: The recording does not include this start",
			);
			expect(readPids(pidFile)).toEqual(pids);
		});
	});
});
