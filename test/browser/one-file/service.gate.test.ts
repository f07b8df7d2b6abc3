/** The calls that depend most on the page's replacements of Node's modules, beside the same calls in Node. */
import { globSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { searchSpecDefault } from "../../../src/shared/search/search-spec.ts";
import { exportFormats } from "../../../src/shared/session/export-formats.ts";
import { nextPush, startRequest, testLab } from "../../support/hosts/lab-window.ts";
import { connectToPage, runJob, uploadSession } from "./page-client.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const sessions = join(import.meta.dirname, "../../fixtures/sessions");
let client: LabClient;

beforeEach(async () => {
	client = await connectToPage((await fixture.open("")).page, fixture.folder.path);
});

async function expectSameAsNode(work: (client: LabClient) => Promise<unknown>): Promise<void> {
	const lab = testLab();
	onTestFinished(() => lab.close());
	expect(await work(client)).toEqual(await work(lab.connectClient()));
}

async function openFile(host: LabClient, path: string): Promise<string> {
	const session = await uploadSession(host, join(sessions, path));
	return (await host.call("runs.open", { session, branch: 0, salvage: false })).run.id;
}

test("the sessions of all releases open as in Node", () =>
	expectSameAsNode(async (host) => {
		const heads: { [path: string]: unknown } = {};
		for (const path of globSync("**/*.quorate", { cwd: sessions }))
			heads[path] = await openFile(host, path).then(
				(runId) => host.call("log.head", { runId }),
				({ code }) => code,
			);
		expect(heads["format-1.quorate"]).toHaveProperty("digest");
		return heads;
	}));

test("every format is exported", async () => {
	const runId = await openFile(client, "892db54/commit.quorate");
	const whole = { runId, fromUs: null, toUs: null, kinds: null, nodes: null, search: null, drawing: null };
	for (const format of exportFormats)
		expect
			.soft(await runJob(client, () => client.call("jobs.export", { ...whole, format })), format)
			.toMatchObject({ state: "done", error: null });
});

test("a search runs on other workers, which end when it is cancelled", async () => {
	const { page } = fixture.driver;
	const { run } = await client.call("runs.start", startRequest("split-brain", { startPaused: true }));
	const progress = nextPush(client, "job", ({ job }) => job.done > 0);
	await client.call("searches.start", { runId: run.id, spec: { ...searchSpecDefault, seeds: 20_000 } });
	const jobId = (await progress).job.id;
	expect(page.workers().length).toBeGreaterThan(1);
	expect((await client.call("jobs.cancel", { jobId })).job.state).toBe("cancelled");
	await expect.poll(() => page.workers().length).toBe(1);
});

test("the lesson editor's check runs on another worker, so that drafts are saved meanwhile", async () => {
	const started: unknown[] = [];
	fixture.driver.page.on("worker", (worker) => started.push(worker));
	const head = "---\ntitle: Ping\nsummary: One link.\nlab: ping\n---";
	const text = [head, "## Start", "Watch.", "::run[Start]{until=1s}", '::claim{condition="crashes == 7"}'].join("\n\n");
	const { problems } = await client.call("lessonEditor.test", { text, files: [], base: null });
	expect(problems).toMatchObject([{ severity: "error", line: 13 }]);
	expect(started).toHaveLength(1);
});

test("labs that need node threads, Python or WebAssembly are refused", async () => {
	await expect(client.call("runs.start", startRequest("misbehaving"))).rejects.toMatchObject({ code: "not-here" });
	for (const path of ["python/nodes.quorate", "92d67826/module.quorate"]) {
		const session = await uploadSession(client, join(sessions, path));
		expect(await runJob(client, () => client.call("jobs.verify", { session, branch: null }))).toMatchObject({
			error: { code: "not-here" },
		});
	}
});
