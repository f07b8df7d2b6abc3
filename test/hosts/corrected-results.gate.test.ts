// Also runs under Wine.
/**
 * Files of release 7043e85d whose results a corrected check or service can change. If a test here fails, change the
 * product and not the archive; test/fixtures/releases/README.md describes it.
 */
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { parse } from "csv-parse/sync";
import { describe, expect, test } from "vitest";
import { engineVersion } from "../../src/core/event-log.ts";
import { markCommand, type PoolFactory } from "../../src/main/cli/marking/mark-command.ts";
import { Terminal } from "../../src/main/cli/terminal.ts";
import { verifySession } from "../../src/main/log-queries/verify-job.ts";
import { raisedVersions } from "../../src/main/run/parts.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { workerTasks } from "../../src/main/teaching/assignment/worker-tasks.ts";
import { registry } from "../../src/os/registry.ts";
import { readKey } from "../../src/teaching/assignment/assignment.ts";
import { programBlocksOf } from "../../src/teaching/lesson/exercise.ts";
import { record, runCli } from "../support/hosts/command-line.ts";
import { testLab } from "../support/hosts/lab-window.ts";
import { setUpFilesOf } from "../support/hosts/release-archive.ts";

setUpFilesOf("7043e85d-corrected");

const read = (path: string): string => readFileSync(path, "utf8");

describe("a session", () => {
	test("with a changed service opens whole, and says why it no longer verifies", async () => {
		const { out } = await runCli(["verify", "events.quorate"]);
		expect(out).toMatch(/^NOT VERIFIED.*changed since the run: .*web-server \(version 2, now 3\)/s);
		expect((await runCli(["replay", "events.quorate", "--summary"])).err).toBe("");
	});

	test("with a changed rule opens whole, and says why it no longer verifies", async () => {
		const [session, reason] = ["rule", "The rule of the check db.noLostWrite has changed."];
		const path = `${session}.quorate`;
		expect(await runCli(["verify", path])).toMatchObject({
			out: expect.stringMatching(new RegExp(`^PARTLY VERIFIED[^]*${reason}`)),
		});
		expect((await runCli(["replay", path, "--summary"])).out).toContain(reason);
		expect(await verifySession(path, { branch: null, registry, onProgress: () => {} })).toMatchObject({
			result: "partly",
			branches: [{ text: expect.stringContaining(reason) }],
		});

		mkdirSync("library");
		copyFileSync(path, `library/${path}`);
		const { service, connectClient } = testLab(`${process.cwd()}/library`);
		const opening = connectClient().call("runs.open", { session, branch: 0, salvage: false });
		const { run } = await opening.finally(() => service.close());
		expect(run).toMatchObject({ finished: true, error: null });
		expect(run.corrections?.join()).toContain(reason);
	});

	test("records the version of a rule", async () => {
		await record("new.quorate", ["primary-replicas", "--until", "1s"]);
		const versions = ["rule.quorate", "new.quorate"].map((path) => {
			const session = openSession(path);
			session.close();
			return session.header.serviceVersions["db.noLostWrite"];
		});
		expect(versions).toEqual([undefined, 3]);
		expect((await runCli(["verify", "new.quorate"])).out).toMatch(/^PASS[^\n]*\n$/);
	});
});

describe("marking", () => {
	const questions = ["dropped", "lose", "keep", "break", "site"];
	const pool = {
		threads: 1,
		run: async (task: keyof typeof workerTasks, input: never) => workerTasks[task](input),
		close: async () => {},
	} as ReturnType<PoolFactory>;

	function readMarks(out: string) {
		const rows = parse<Record<string, string>>(read(out), { bom: true, columns: true });
		const toMarks = (row: Record<string, string>) => ({
			points: questions.map((question) => row[`corrected/${question}`]),
			remarks: row.remarks,
		});
		return Object.fromEntries(rows.map((row) => [row.name, toMarks(row)]));
	}

	async function mark(out: string) {
		const stream = { on: () => {}, write: () => {} } as never;
		const flags = { key: "corrected.key.json", out, for: "table", timeLimit: "5min", memoryMb: "1024" };
		await markCommand("in", { ...flags, assign: [], set: [] }, new Terminal(stream, stream, {}), () => pool);
		return readMarks(out);
	}

	test("leaves the answers behind a changed check or service to the teacher, and flips no points", async () => {
		const { touched, untouched } = await mark("new.csv");
		for (const marks of [touched, untouched]) {
			expect(marks?.points.slice(1)).toEqual(["to mark", "to mark", expect.any(String), "to mark"]);
			expect(marks?.remarks).toMatch(/Mark corrected\/lose, corrected\/keep.* the check queue\.noLostMessage/);
			expect(marks?.remarks).toMatch(/Mark corrected\/site yourself.* the service web-server/);
		}
		expect([touched?.points[0], touched?.points[3]]).toEqual(["2", "to mark"]);
		expect(touched?.remarks).toMatch(/cannot be repeated, because this differs in your Quorate: [^.]*web-server/);
		// Its recorded run repeats exactly, although it uses the same services.
		expect([untouched?.points[0], untouched?.points[3]]).toEqual(["2", "2"]);
	});

	test("keeps the marks that the release saved", async () => {
		const released = readMarks("marks.csv");
		rmSync("marks.csv");
		expect(await mark("marks.csv")).toEqual(released);
	});

	test("keeps a saved mark when its question gets other points", async () => {
		const key = readKey(read("corrected.key.json"), "key");
		writeFileSync("corrected.key.json", JSON.stringify({ ...key, points: { "corrected/lose": 3 } }));
		const { touched } = readMarks("marks.csv");
		const untouched = { points: ["2", "3", "2", "2", "2"], remarks: "" };
		expect(await mark("marks.csv")).toEqual({ touched, untouched });
	});

	test("gives the same answers automatic marks if this version handed them in", async () => {
		rmSync("in", { recursive: true });
		const work = ["assignment", "work", "corrected.assignment.json", "--name", "touched"];
		await runCli([...work, "--answers", "sources/touched.yaml", "--out", "in"]);
		const { touched } = await mark("new.csv");
		expect(touched?.remarks).toBe("");
		expect(touched?.points).toEqual(["2", "2", "0", expect.stringMatching(/^\d$/), "2"]);
	});

	test("compares the versions of exactly the checks and services in a design's test", () => {
		const [lesson] = readKey(read("corrected.key.json"), "key").parts.flatMap(({ cases }) => cases);
		const [block] = programBlocksOf(lesson!.steps);
		const task = lesson!
			.labs![block!.lab]!.replace("answered 100% of visit within 800ms after 1.5s", "holds db.noLostWrite")
			.replace("ratePerSecond: 5", "ratePerSecond: 5, idempotentRatio: 0");
		const code = read("sources/replicated.yaml").replace("Second: 5", "Second: 5, idempotentRatio: 0");
		const changesWith = (versions: { readonly [name: string]: number }) => {
			const otherVersions = { engineVersion, serviceVersions: { ...raisedVersions(registry), ...versions } };
			return workerTasks.testCode({ lesson: { labs: { [block!.lab]: task } }, block: block!, code, otherVersions })
				.changes;
		};
		expect(changesWith({ shell: 1, "queue.noDuplicate": 1 })).toEqual([]);
		expect(changesWith({ "web-server": 2, "db.noLostWrite": 99 })).toEqual([
			"the check db.noLostWrite",
			"the service web-server",
		]);
	});
});

describe("a sweep of a lab with a corrected service", () => {
	const sweep = ["sweep", "./sources/corrected/site.yaml", "--seeds", "2", "--threads", "1", "--out", "site.csv"];

	test("does not continue the release's journal", async () => {
		expect((await runCli([...sweep, "--part", "1/2"])).err).toContain("made with another version of Quorate");
	});

	test("does not merge the release's part with a new one", async () => {
		await runCli([...sweep, "--part", "2/2"]);
		expect((await runCli([...sweep, "--merge"])).err).toContain("another version of Quorate");
	});
});
