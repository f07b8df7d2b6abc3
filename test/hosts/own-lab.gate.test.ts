/** A session of a custom lab keeps using that lab, even if a built-in lab has the same id. */
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { InlineExecutor } from "../../src/core/inline-executor.ts";
import { Kernel } from "../../src/core/kernel.ts";
import { readLab } from "../../src/main/catalog/lab-catalog.ts";
import { newSession } from "../../src/main/run/options.ts";
import { registry } from "../../src/os/registry.ts";
import { startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { labPlan } from "../support/runs/lab-run.ts";
import { DirectRecorder } from "../support/sessions/direct-recorder.ts";

const customLabText = readLab("ping")
	.text.replace(/^title: .*$/m, "title: My own pings")
	.replace(/^duration: .*$/m, "duration: 2s");

let lab: TestLab;
let client: LabClient;

function saveSession(name: string, text: string, guide?: string): void {
	const plan = labPlan("ping", { untilUs: 500_000 }, text);
	const session = newSession({ plan, seed: 3, labText: text, guide, detail: "full", executor: "inline", createdMs: 0 });
	const recorder = new DirectRecorder({ kind: "create", path: join(lab.folder, `${name}.quorate`), session });
	const kernel = new Kernel({ plan, seed: 3, executor: new InlineExecutor(registry) });
	kernel.log.addSink(recorder);
	kernel.advance({ untilUs: plan.untilUs });
	kernel.log.flush();
	recorder.close({ untilUs: plan.untilUs, finished: true, verdicts: [] });
	kernel.close();
}

beforeAll(async () => {
	lab = testLab();
	saveSession("own", customLabText, "# What I ask of you\n");
	client = lab.connectClient();
	await client.welcome;
});

afterAll(() => lab.close());

const openRun = async (session: string): Promise<string> =>
	(await client.call("runs.open", { session, branch: 0, salvage: false })).run.id;

test("a session of a custom lab runs again with that lab and its guide", async () => {
	const sourceId = await openRun("own");
	const described = await client.call("labs.describe", { lab: "ping", sourceId });
	expect(described).toMatchObject({ lab: { title: "My own pings" }, guide: "# What I ask of you\n", guideFrom: "lab" });

	const rerun = await client.call(
		"runs.start",
		startRequest("ping", { sourceId, seed: 4, session: "again", untilUs: 500_000 }),
	);
	expect(rerun.run.title).toBe("My own pings");
	expect((await client.call("labs.describe", { lab: "ping", sourceId: rerun.run.id })).guide).toBe(
		"# What I ask of you\n",
	);
	expect((await client.call("labs.describe", { lab: "ping" })).lab.title).toBe("Ping");
});

test("runs.setup returns the options that a run was started with", async () => {
	const parameters = { visitors: "5000", ratePerSecond: "100" };
	const story = ["300ms crash web-1"];
	const first = await client.call(
		"runs.start",
		startRequest("front-door", { variant: "no-admission", parameters, story, untilUs: 400_000, startPaused: true }),
	);
	expect(await client.call("runs.setup", { runId: first.run.id })).toEqual({
		variant: "no-admission",
		parameters,
		story,
		untilUs: 400_000,
	});
	const defaultRun = await client.call("runs.start", startRequest("front-door", { startPaused: true }));
	expect(await client.call("runs.setup", { runId: defaultRun.run.id })).toEqual({
		variant: "",
		parameters: {},
		story: [],
		untilUs: null,
	});
});

test("labs.warnings warns about settings that cannot take effect", async () => {
	const request = {
		lab: "front-door",
		variant: null,
		parameters: { visitors: "1000000" },
		untilUs: null,
		story: ["25s crash web-1"],
	};
	const { warnings } = await client.call("labs.warnings", request);
	expect(warnings).toEqual([
		'"25s crash web-1" has no effect: the run ends at 20s',
		expect.stringContaining("about 10,000 of 1,000,000 visitors arrive"),
	]);
	expect(await client.call("labs.warnings", { ...request, parameters: {}, story: [] })).toEqual({ warnings: [] });
});
