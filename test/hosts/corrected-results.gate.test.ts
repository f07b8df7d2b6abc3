// Also runs under Wine.
/**
 * Files of release 7043e85d whose results a corrected check or service can change. If a test here fails, change the
 * product and not the archive; test/fixtures/releases/README.md describes it.
 */
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { parse } from "csv-parse/sync";
import { describe, expect, test } from "vitest";
import { prepareSearch } from "../../src/engine/search/search-setup.ts";
import { lacksCorrection } from "../../src/engine/services/corrections.ts";
import { prepareSweep } from "../../src/engine/sweep/sweep-setup.ts";
import { readLab } from "../../src/main/catalog/lab-catalog.ts";
import { markCommand, type PoolFactory } from "../../src/main/cli/marking/mark-command.ts";
import { Terminal } from "../../src/main/cli/terminal.ts";
import { verifySession } from "../../src/main/log-queries/verify-job.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { changedParts, correctionNotes } from "../../src/main/run/parts.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { workerTasks } from "../../src/main/teaching/assignment/worker-tasks.ts";
import {
	lessonIds,
	parseWithLabs,
	readListedLessonText,
} from "../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { registry } from "../../src/os/registry.ts";
import { labSearchSpec } from "../../src/shared/batch/test-spec.ts";
import { readKey } from "../../src/teaching/assignment/assignment.ts";
import { programBlocksOf, starterCode } from "../../src/teaching/lesson/exercise.ts";
import { record, runCli } from "../support/hosts/command-line.ts";
import { testLab } from "../support/hosts/lab-window.ts";
import { setUpFilesOf } from "../support/hosts/release-archive.ts";

setUpFilesOf("7043e85d-corrected");

const correctedRule = "The rule of the check queue.noLostMessage was corrected: ";
const correctedService = "The service web-server was corrected: ";
const read = (path: string): string => readFileSync(path, "utf8");

describe("a session", () => {
	test.each([
		{ session: "rule", reason: "The rule of the check db.noLostWrite was corrected: " },
		{ session: "events", reason: correctedService },
	])("with corrected $session opens whole, and says why it no longer verifies", async ({ session, reason }) => {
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

	test("is not outdated by a corrected rule, and a new one records the rule's version", async () => {
		await record("new.quorate", ["primary-replicas", "--until", "1s"]);
		const versions = ["rule.quorate", "new.quorate"].map((path) => {
			const session = openSession(path);
			expect(changedParts(session, registry)).toEqual([]);
			session.close();
			return session.header.serviceVersions["db.noLostWrite"];
		});
		expect(versions).toEqual([undefined, 3]);
		expect((await runCli(["verify", "new.quorate"])).out).toMatch(/^PASS[^\n]*\n$/);
	});
});

test("the shell's correction concerns only the runs in which ls got Unix syntax", async () => {
	const notesOf = async (line: string, recordedVersion: number) => {
		const path = `${line.length}-${recordedVersion}.quorate`;
		await record(path, ["budget-pdf", "--until", "6s", "--at", `4s ask laptop "${line}"`]);
		const session = openSession(path);
		expect(session.header.serviceVersions.shell).toBe(5);
		const { plan, branches } = session;
		const header = { ...session.header, serviceVersions: { shell: recordedVersion } };
		const notes = correctionNotes({ header, plan, branches, commands: (branch) => session.commands(branch) }, registry);
		session.close();
		return notes;
	};
	expect(await notesOf("ls -l", 3)).toEqual([expect.stringMatching(/^The service shell was corrected: ls /)]);
	expect(await notesOf("ls budget", 3)).toEqual([]);
	expect(await notesOf("ls -l", 5)).toEqual([]);
	const isLacking = (release: string) => lacksCorrection(release, { kind: "service", name: "shell", version: 5 });
	expect(["0.6.0", "0.7.0", "0.8.0"].map(isLacking)).toEqual([true, true, false]);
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

	test("leaves touched answers to the teacher with the reasons, and keeps the points of all others", async () => {
		const released = readMarks("marks.csv");
		const { touched, untouched } = await mark("new.csv");
		expect(untouched).toEqual(released.untouched);
		expect(touched?.points).toEqual(["2", "to mark", "to mark", "to mark", "to mark"]);
		expect(touched?.remarks).toContain("Mark corrected/lose, corrected/keep yourself");
		expect(touched?.remarks).toContain("Mark corrected/site yourself");
		expect(touched?.remarks).toContain(
			"cannot be repeated, because this differs in your Quorate: the service web-server",
		);
		expect(touched?.remarks).toContain(correctedRule);
		expect(touched?.remarks).toContain(correctedService);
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

	test("counts a corrected rule against a design only if it differs in a run of the test", () => {
		const [lesson] = readKey(read("corrected.key.json"), "key").parts.flatMap(({ cases }) => cases);
		const [block] = programBlocksOf(lesson!.steps);
		const correctionsWith = (commands: string, earlierRelease = "0.6.0") => {
			const task = lesson!
				.labs![block!.lab]!.replace("answered 100% of visit within 800ms after 1.5s", "holds db.noLostWrite")
				.replace("ratePerSecond: 5", "ratePerSecond: 5, idempotentRatio: 0")
				.replace('"1s crash <web>"', commands);
			const code = read("sources/replicated.yaml").replace("Second: 5", "Second: 5, idempotentRatio: 0");
			const toMark = { lesson: { labs: { [block!.lab]: task } }, block: block!, code, earlierRelease };
			return workerTasks.testCode(toMark).corrections?.map(({ name }) => name);
		};
		expect(correctionsWith('"1s crash <web>"')).toEqual(["web-server"]);
		expect(correctionsWith('"1s crash db-*", "2s wipe db-*"')).toEqual(["web-server", "db.noLostWrite"]);
		expect(correctionsWith('"1s crash db-*", "2s wipe db-*"', "0.8.0")).toEqual([]);
	});

	test.each(lessonIds().filter((id) => id.startsWith("design-")))("marks the starting design of %s itself", (id) => {
		const { lesson } = parseWithLabs(readListedLessonText(id, "en"));
		for (const block of programBlocksOf(lesson.steps)) {
			const toMark = { lesson, block, code: starterCode(lesson, block), earlierRelease: "0.6.0" };
			expect(workerTasks.testCode(toMark).corrections ?? []).toEqual([]);
		}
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

describe("the corrections of a batch", () => {
	const labOf = (text: string) => ({ ...readLab("ping"), text });
	const namesIn = ({ corrections }: { readonly corrections: readonly { name: string }[] }) =>
		corrections.map(({ name }) => name);

	test("include those of a later combination, and of a measure", () => {
		const parameter = "{ name: servers, title: Servers, type: integer, min: 1, max: 3, default: 1 }";
		const site = read("sources/corrected/site.yaml").replace("count: 3", `count: "\${servers}"`);
		const lab = labOf(`${site}parameters: [${parameter}]\n`);
		const spec = { variant: "", firstSeed: 1, seeds: 1, story: [], untilUs: null, exploreRaces: false };
		const namesWith = (values: string, measures: string[] = [], story: string[] = []) =>
			namesIn(prepareSweep(engineContext, lab, { ...spec, settings: [{ name: "servers", values }], measures, story }));
		expect(namesWith("1")).toEqual([]);
		expect(namesWith("1,3")).toEqual(["web-server"]);
		expect(namesWith("1", ["holds db.noLostWrite"])).toEqual([]);
		expect(namesWith("1", ["holds db.noLostWrite"], ["1s when errors >= 1 then wipe db-1"])).toEqual([
			"db.noLostWrite",
			"db.noLostWrite",
		]);
		expect(namesWith("1", ["holds db.noLostWrite"], ["1s fail drive db-1 0"])).toEqual(["db.noLostWrite"]);
	});

	test("include an invariant that only the search adds", () => {
		const lab = labOf(read("sources/corrected/model.yaml"));
		const spec = { ...labSearchSpec(), kinds: ["wipe" as const] };
		expect(namesIn(prepareSearch(engineContext, lab, spec))).toContain("db.noLostWrite");
	});

	test.each(["leader-election", "split-brain", "shopping-cart", "leaderless"])(
		"are none for the scenario of %s, so its sweeps continue",
		(lab) => {
			const spec = { variant: "", firstSeed: 1, seeds: 1, story: [], untilUs: null, exploreRaces: false };
			expect(namesIn(prepareSweep(engineContext, readLab(lab), { ...spec, settings: [], measures: [] }))).toEqual([]);
		},
	);
});
