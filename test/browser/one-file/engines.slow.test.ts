/** The page's simulator and storage in each browser engine. */
import { writeFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { newSession } from "../../../src/main/run/options.ts";
import { DirectRecorder } from "../../../src/main/session-store/direct-recorder.ts";
import { registry } from "../../../src/os/registry.ts";
import { openBrowser } from "../../support/browser/browser.ts";
import { browserEngines } from "../../support/browser/browser-engines.ts";
import type { BrowserSession } from "../../support/browser/browser-session.ts";
import { sample } from "../../support/depth.ts";
import { record } from "../../support/hosts/command-line.ts";
import { readRun, storedRuns } from "../../support/runs/fixed-runs.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { connectToPage, runJob, uploadSession } from "./page-client.ts";
import { buildPageFirst } from "./page-fixture.ts";

type Session = Pick<BrowserSession, "goto" | "evaluate" | "close">;

/** The page has no node threads, no real processes and no Python. */
const supportedRuns = storedRuns.filter((run) => !["misbehaving", "process", "python-pool"].includes(run));
const runs = sample(supportedRuns, ["ping", "clock-sync", "files-user", "front-door", "leader-election", "program"]);
const timeout = 600_000;
const recursions = {
	calls: "const f = (n) => f(n + 1) + 1; f(0);",
	callbacks: "const f = () => [1].map(f); f();",
	parser: 'JSON.parse("[".repeat(100000));',
	stringify: "let a = []; for (let i = 0; i < 20000; i++) a = [a]; JSON.stringify(a);",
};
let folder: TempFolder;

async function openChromium(): Promise<Session> {
	const browser = await openBrowser([], []);
	const page = await browser.newPage();
	return { goto: (url) => page.goto(url), evaluate: (code) => page.evaluate(code), close: () => browser.close() };
}

/** Writes a session that has the stored digest, so that verifying it compares a browser with that digest. */
function recordFixedRun(run: string): void {
	const { plan, untilUs, fingerprint } = readRun(run);
	const session = newSession({
		plan,
		seed: 1,
		labText: "",
		guide: "",
		detail: "full",
		executor: "inline",
		createdMs: 0,
	});
	const recorder = new DirectRecorder({ kind: "create", path: folder.file(`${run}.quorate`), session });
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	kernel.log.addSink(recorder);
	kernel.advance({ untilUs });
	kernel.flush();
	recorder.close({ untilUs, finished: untilUs >= plan.untilUs, verdicts: [] });
	expect(`${kernel.log.eventCount} events ${kernel.log.digest()}`).toBe(fingerprint);
	kernel.close();
}

buildPageFirst();
beforeAll(async () => {
	folder = new TempFolder();
	for (const run of runs) recordFixedRun(run);
	for (const [name, code] of Object.entries(recursions)) {
		writeFileSync(folder.file(`${name}.js`), `export default function () { ${code} }`);
		const nodes = [{ name: "n1", services: [{ service: `./${name}.js` }] }];
		const lab = { format: 1, id: name, title: name, shows: "A recursion.", duration: "1s", nodes };
		writeFileSync(folder.file(`${name}.yaml`), JSON.stringify(lab));
		await record(folder.file(`${name}.quorate`), [folder.file(`${name}.yaml`)]);
	}
}, timeout);
afterAll(() => folder.remove());

for (const { name, skipReason, open } of [
	{ name: "Chromium", skipReason: null, open: openChromium },
	...browserEngines,
]) {
	describe.skipIf(skipReason)(skipReason === null ? name : `${name} [NOT RUN: ${skipReason}]`, { timeout }, () => {
		let browser: Session;
		let client: LabClient;
		const upload = (run: string): Promise<string> => uploadSession(client, folder.file(`${run}.quorate`));

		async function verify(session: string): Promise<unknown> {
			const { verdict, error } = await runJob(client, () => client.call("jobs.verify", { session, branch: null }));
			return verdict?.result ?? error;
		}

		beforeAll(async () => {
			browser = await open(folder.path);
			client = await connectToPage(browser, folder.path);
		}, timeout);
		afterAll(async () => {
			client?.close();
			await browser?.close();
		});

		test("the fixed runs have their digests", async () => {
			for (const run of runs) expect.soft(await verify(await upload(run)), run).toBe("same");
		});

		test("an endless recursion ends as in Node, although a worker has less stack", async () => {
			for (const run of Object.keys(recursions)) expect.soft(await verify(await upload(run)), run).toBe("same");
		});

		test("a session is still there when the page is opened again", async () => {
			const session = await upload("ping");
			client.close();
			await browser.goto("about:blank");
			client = await connectToPage(browser, folder.path);
			expect(await verify(session)).toBe("same");
		});
	});
}
