/** `quorate why` on session files, and the same answer in the summary and the report. */
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { escapeXml } from "../../../src/drawing/svg.ts";
import { explainFailures, explainSession } from "../../../src/main/batch/why/explain-session.ts";
import { PastNodes } from "../../../src/main/run/past-nodes.ts";
import { registry } from "../../../src/os/registry.ts";
import { lessonTitleFile } from "../../../src/shared/session/session.ts";
import { withSession } from "../../support/exports/export-helpers.ts";
import { parseLastJson, record, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
const path = folder.file("tickets.quorate");
beforeAll(() => record(path, ["tickets", "--variant", "in-memory", "--at", "9s pause client-1"]));
afterAll(() => folder.remove());

const whyJson = async (...args: readonly string[]) =>
	parseLastJson<{ failures: object[] }>(await runCli(["why", ...args, "--json"]));

test("the JSON names the cause and the setting, with any number of threads", async () => {
	const result = await whyJson(path, "--threads", "1");
	expect(result.failures[0]).toMatchObject({
		check: expect.any(String),
		atUs: expect.any(Number),
		causes: [[expect.stringMatching(/crash server$/)]],
		notNeeded: ["9s pause client-1"],
		settings: ["storage: disk"],
		cures: [{ setting: "storage: disk", failedChecks: [], work: [{ kind: "ticket requests" }] }],
		answer: "faults",
	});
	expect(await whyJson(path, "--threads", "3")).toEqual(result);
});

test("the answer begins with the story, and the JSON has its arrows", async () => {
	type Told = { sentences: { text: string }[]; reasons: { text: string }[]; arrows: { strand: number }[] };
	const { story } = (await whyJson(path)).failures[0] as { story: Told };
	expect(story.arrows[0]).toMatchObject({ number: 1, from: expect.stringMatching(/^client-/), to: "server" });
	expect(new Set(story.arrows.map(({ strand }) => strand))).toEqual(new Set([0, 1]));
	expect(story.reasons).toMatchObject([{ node: "server", text: expect.stringContaining("only in memory") }]);
	const lines = [...story.sentences, ...story.reasons].map(({ text }) => `      ${text}\n`).join("");
	const [beforeCause] = (await runCli(["why", path])).out.split("Cause:");
	expect(beforeCause).toContain(lines);
});

test("the story of an outage that outlasts its repair shows the state after the repair", async () => {
	const forgotten = folder.file("forgotten.quorate");
	await record(forgotten, ["server-on-fire", "--variant", "dies-with-it", "--until", "14s"]);
	const { failures } = await whyJson(forgotten, "--no-other-values");
	const { story } = failures.at(-1) as { story: { atUs: number; reasons: { text: string }[] } };
	expect(story.atUs).toBeGreaterThan(9_000_000);
	expect(story.reasons.map(({ text }) => text).join(" ")).toContain("lost it in a crash");
});

test("a lesson's session has no story, and one that does not repeat has no service's reason", () =>
	withSession(path, async (session) => {
		const storyOf = async () => (await explainSession(session, 0, {})).failures[0]?.story;
		const services = registry as Map<string, NonNullable<ReturnType<typeof registry.get>>>;
		const server = services.get("ticket-server")!;
		services.set("ticket-server", { ...server, version: 99 });
		const repeated = await storyOf().finally(() => services.set("ticket-server", server));
		expect(repeated).toMatchObject({ reasons: [{ isGeneral: false }] });
		const repeats = vi.spyOn(PastNodes.prototype, "isRepeatable").mockResolvedValue(false);
		const outdated = await storyOf().finally(() => repeats.mockRestore());
		expect(outdated).toMatchObject({ arrows: [{ number: 1 }, { kind: "reply" }], reasons: [{ isGeneral: true }] });
		vi.spyOn(session, "labFilePaths").mockReturnValue([...session.labFilePaths(), lessonTitleFile]);
		expect(await storyOf()).toBeNull();
	}));

test("each cause is announced once, before the answer, and stays out of the standard output", async () => {
	const { out, err } = await runCli(["why", path]);
	expect(err).toMatch(/^Found a possible cause of the failure of the check “.+”: 4s crash server, 5s restart server/);
	expect(err.match(/crash server/g)).toHaveLength(1);
	expect(out).not.toContain("Found a possible cause");
	expect(await runCli(["why", path, "--threads", "1"])).toMatchObject({ out, err });
});

test("other values are tried unless they are turned off, or the session is a lesson's", async () => {
	const failover = folder.file("failover.quorate");
	await record(failover, ["test/fixtures/incidents/hasty-failover.yaml"]);
	expect((await whyJson(failover)).failures[0]).toMatchObject({ settings: ["timeout: 800ms"] });
	expect((await whyJson(failover, "--no-other-values")).failures[0]).toMatchObject({ settings: [] });
	await withSession(failover, async (session) => {
		vi.spyOn(session, "labFilePaths").mockReturnValue([...session.labFilePaths(), lessonTitleFile]);
		expect((await explainSession(session, 0)).failures[0]).toMatchObject({ remedies: [] });
	});
});

test("the summary and the report have the same answer, unless it is turned off", async () => {
	const { code, out } = await runCli(["why", path]);
	expect([code, out]).toEqual([0, expect.stringMatching(/^Why did it fail\?\n.*Cause: /s)]);
	const summary = ["replay", path, "--summary"];
	const report = ["export", path, "--format", "html"];
	expect((await runCli(summary)).out).toContain(out);
	const [, failures, explanation = ""] =
		/<details>(.*?)<\/section>(.*?)<\/section>/s.exec((await runCli(report)).out) ?? [];
	expect(failures).toContain("What failed");
	// Only the report has a picture, and the numbers of its arrows.
	const words = (text: string): string => text.replaceAll(/<svg.*?<\/svg>|<b class.*?<\/b>|<[^>]+>|&#?\w+;|\W/gs, "");
	// The command line writes a fault as a line of a scenario, and the report like its other times.
	expect(words(explanation)).toBe(words(out.replaceAll(/\b(\d+)s (crash|restart|pause) /g, "$1.0 s: $2 ")));
	for (const args of [summary, report]) expect((await runCli([...args, "--no-why"])).out).not.toContain("Cause");
});

test.each([
	{ args: ["ping"], hasFailure: false },
	{ args: ["which-came-first", "--variant", "wall-clock"], hasFailure: true },
])("the report repeats $args.0, which is still recording, only if something failed", async ({ args, hasFailure }) => {
	const file = folder.file(`recording-${args[0]}.quorate`);
	await record(file, args);
	await withSession(file, async (session) => {
		const head = session.head(0);
		vi.spyOn(session, "head").mockReturnValue({ ...head, finished: false, verdicts: [] });
		const onProgress = vi.fn();
		await explainFailures(session, 0, { onProgress, runsMax: 1 });
		expect(onProgress.mock.calls.length > 0).toBe(hasFailure);
	});
});

test("the exported cluster tells the same story, but only on request", async () => {
	const { failures } = await whyJson(path);
	const { title, reasons } = (failures[0] as { story: { title: string; reasons: { text: string }[] } }).story;
	const cluster = ["export", path, "--format", "svg-topology"];
	const { out } = await runCli([...cluster, "--story"]);
	for (const words of [title, reasons[0]!.text]) expect(out).toContain(escapeXml(words));
	expect((await runCli(cluster)).out).not.toContain(title);
});

test("a failed branch ends with the command that explains it, including its typed commands", async () => {
	const branched = folder.file("ping.quorate");
	await record(branched, ["ping"]);
	const { out } = await runCli(["run", "--fork", branched, "--from", "2s", "--at", "3s crash server-1"]);
	expect(out.trimEnd().split("\n").at(-1)).toContain(`why ${branched} --branch 1`);
	expect((await runCli(["why", branched, "--branch", "1"])).out).toContain("Cause: 3s crash server-1 (user).");
	expect(await runCli(["why", branched])).toMatchObject({
		code: 0,
		out: "No check failed, and Quorate found no outage.\n",
		err: expect.stringContaining("--branch"),
	});
});

test.each(["tickets", "resources/labs/tickets/lab.yaml"])(
	"for the lab %s, it says to save a run first",
	async (lab) => {
		expect(await runCli(["why", lab])).toMatchObject({
			code: 2,
			err: expect.stringContaining("save a run of it first"),
		});
	},
);

test("at its limit on runs, it reports only what it has shown", async () => {
	const result = await whyJson(path, "--runs", "3");
	expect(result).toMatchObject({ runs: 3, obstacle: "runLimit" });
	expect(result.failures[0]).toMatchObject({ causes: [["4s crash server"]], notNeeded: [], steps: [], settings: [] });
});

test("cancelling stops the experiments, and keeps the failures", () =>
	withSession(path, async (session) => {
		const controller = new AbortController();
		const onProgress = (runCount: number): void => {
			if (runCount > 0) controller.abort();
		};
		const { obstacle, failures } = await explainSession(session, 0, { signal: controller.signal, onProgress });
		expect(obstacle).toBe("cancelled");
		expect(failures[0]).toMatchObject({ causes: [], obstacle: "cancelled" });
	}));
