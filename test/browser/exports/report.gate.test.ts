/** The HTML report, checked with a third-party validator and in a real browser. */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { HtmlValidate } from "html-validate";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { toHex } from "../../../src/core/digest.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import type { ExportSource } from "../../../src/main/export/export.ts";
import { readGuideQuestions } from "../../../src/main/export/report/report-answers.ts";
import { rerunCommand } from "../../../src/main/export/report/rerun-command.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { withoutPresentation } from "../../../src/shared/lab/presentation-text.ts";
import { openBrowser } from "../../support/browser/browser.ts";
import { exportText, recordFaultySession, withSession } from "../../support/exports/export-helpers.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { quorate } from "../../support/hosts/cli-process.ts";
import { logEvent, playSyntheticRun, syntheticPlan } from "../../support/sessions/synthetic-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

interface AxeFinding {
	readonly id: string;
	readonly html: string;
}

/** Questions in the guide of a custom lab. */
const guideQuestions = [
	"Why is a ping lost more often than a message?",
	"No answer has come. What can have happened, and can `client-1` find out which?",
	"Is the check\n   wrong?",
];
const folder = new TempFolder();
afterAll(() => folder.remove());
let path = "";
let reportHtml = "";
let digest = "";

beforeAll(async () => {
	path = await recordFaultySession(folder);
	await withSession(path, async (session) => {
		reportHtml = await exportText(session, "html");
		digest = toHex(session.head().digest);
	});
});

async function validationErrors(html: string): Promise<readonly string[]> {
	const validator = new HtmlValidate({
		extends: ["html-validate:standard", "html-validate:document", "html-validate:a11y"],
	});
	const { results } = await validator.validateString(html);
	return results.flatMap(({ messages }) =>
		messages.map(({ line, ruleId, message }) => `${line} ${ruleId}: ${message}`),
	);
}

/** The visible text of a page. */
function visibleText(html: string): string {
	return html
		.replace(/<style>[\s\S]*?<\/style>/g, "")
		.replace(/<[^>]+>/g, " ")
		.replaceAll("&#39;", "'")
		.replaceAll("&quot;", '"')
		.replaceAll("&lt;", "<")
		.replaceAll("&gt;", ">")
		.replaceAll("&amp;", "&")
		.replace(/\s+/g, " ");
}

describe("the report", () => {
	test("is valid HTML", async () => {
		expect(await validationErrors(reportHtml)).toEqual([]);
	});

	test("has no scripts or external resources, and its CSP forbids both", () => {
		expect(reportHtml).not.toMatch(/<(script|iframe|object|embed|link|img|base|form)\b/i);
		expect(reportHtml).not.toMatch(/\s(src|href|on\w+|style)=/i);
		const style = /<style>([\s\S]*?)<\/style>/.exec(reportHtml)?.[1] ?? "";
		const hash = createHash("sha256").update(style, "utf8").digest("base64");
		expect(reportHtml).toContain(
			`content="default-src &#39;none&#39;; style-src &#39;sha256-${hash}&#39;; base-uri &#39;none&#39;; form-action &#39;none&#39;"`,
		);
		expect(style).not.toMatch(/url\(|@import/);
	});

	test("shows lab, parameters, digest, commands, checks, notes, counts and the verify command", () => {
		const content = visibleText(reportHtml);
		for (const expected of [
			"front-door, version",
			"ratePerSecond = 120",
			digest,
			"crash web-3",
			"partition {crowd balancer web-1 web-2} {web-4 web-5}",
			"scenario",
		])
			expect(content).toContain(expected);
		expect(content).toMatch(/✗ failed|✓ passed/);
		expect(content).toContain("Here it <breaks> & nobody notices.");
		expect(content).toMatch(/0\.4 s: Here it .* \(note 1, about event \d+: web-3 crashed\)/);
		expect(content).toContain("quorate verify trouble.quorate");
		expect(content).toMatch(/http\.request [\d,]+ [\d,]+ [\d,]+/);
		expect(reportHtml.match(/<svg /g)?.length).toBeGreaterThanOrEqual(5);
	});

	test("shows failed checks with their evidence", async () => {
		const file = folder.file("broken.quorate");
		await quorate(["run", "ping", "--executor", "inline", "--variant", "cut", "--save", file]);
		const html = await withSession(file, (session) => exportText(session, "html"));
		expect(await validationErrors(html)).toEqual([]);
		expect(visibleText(html)).toMatch(/✗ 2 of 10 pings failed[^.]*\. 2 of 2 checks failed/);
		expect(html).toMatch(/<li><span class="mono">\d+\.\d{1,3} s<\/span> .*\(event \d+\)/);
	});

	test("lists commands with their effects and other faults in time order", async () => {
		const content = visibleText(reportHtml);
		expect(content).toMatch(
			/7 nodes sent [\d,]+ messages; [\d,]+ were lost\. Faults: 1 crash, 1 pause, 1 cut link, 1 link that held messages, 1 partition/,
		);
		const expectedLines = [
			"0.4 s crash web-3 web-3 crashed. scenario",
			"0.5 s partition {crowd balancer web-1 web-2} {web-4 web-5} network partitioned: {crowd balancer web-1 web-2} {web-4 web-5}. scenario",
			"0.65 s cut balancer -> web-1 link from balancer to web-1 cut. scenario",
			"0.8 s restart web-3 web-3 is starting and will be up at 0.9 s. scenario",
			"0.88 s clock web-4 +20ms clock of web-4 set 20 ms ahead. scenario",
			"0.9 s web-3 started, incarnation 2. simulation",
		];
		const offsets = expectedLines.map((line) => content.indexOf(line));
		expect(expectedLines.filter((_, i) => offsets[i] === -1)).toEqual([]);
		expect(offsets).toEqual([...offsets].sort((a, b) => a - b));
	});

	test("of a time range lists earlier commands but no later ones", async () => {
		const content = await withSession(path, async (session) =>
			visibleText(await exportText(session, "html", { filter: { fromUs: 600_000, toUs: 700_000 } })),
		);
		expect(content).toContain("0.4 s crash web-3");
		expect(content).toContain("0.65 s cut balancer");
		expect(content).not.toContain("web-2 paused");
	});

	test("draws the cluster at the selected time, or else at the end", async () => {
		const cluster = (html: string) => /<desc id="moment-1-text">(.*?)<\/desc>/.exec(html)?.[1];
		expect(cluster(reportHtml)).toMatch(/at 1\.0 s.*web-3 up/);
		const html = await withSession(path, (session) => exportText(session, "html", { drawing: { atUs: 450_000 } }));
		expect(cluster(html)).toMatch(/at 0\.45 s.*web-3 down/);
	});

	test("opens the drawing of every event only if events are filtered", async () => {
		const filter = { kinds: new Set(["nodeCrashed" as const]) };
		const html = await withSession(path, (session) => exportText(session, "html", { filter }));
		expect(html.match(/(?<=<details open>\n<summary>)[^<]*/g)).toEqual(["Every event"]);
		expect(reportHtml).not.toContain("<details open");
	});

	test("of a large cluster has lanes only for crashed and busiest nodes, and says so", async () => {
		const plan = syntheticPlan(60);
		const source = new MemorySource(plan);
		logEvent(source.log, "nodeCrashed", { atUs: 1, node: 58 }, { incarnation: 1, reason: 0 }, "");
		for (let node = 15; node < 57; node++) {
			const sent = {
				sequence: 1,
				to: 0,
				name: 1,
				expects: 0,
				inReplyTo: 0,
				traceNode: -1,
				traceSequence: 0,
				spanNode: -1,
				spanSequence: 0,
			};
			logEvent(source.log, "messageSent", { atUs: 10 + node, node }, sent, null);
		}
		const html = await exportText(source, "html");
		expect(visibleText(html)).toContain(
			"All events and messages. 40 of 60 nodes are shown: those that crashed, and the busiest.",
		);
		const [, lanes = ""] = /<desc id="timeline-text">[^<]*?\. (web-[^<]*?)\. /.exec(html) ?? [];
		expect(lanes.split(", ")).toEqual([...Array.from({ length: 39 }, (_, i) => `web-${i + 16}`), "web-59"]);
		expect(await validationErrors(html)).toEqual([]);
	});

	test("lists rejected commands with the reason, and failed checks between the commands", async () => {
		const source = new MemorySource();
		logEvent(source.log, "commandApplied", { atUs: 10, node: -1 }, { commandSequence: 0, origin: 1 }, "crash web-1");
		logEvent(source.log, "nodeCrashed", { atUs: 10, node: 0 }, { incarnation: 1, reason: 0 }, "");
		logEvent(
			source.log,
			"commandRefused",
			{ atUs: 30, node: -1 },
			{ commandSequence: 1, origin: 1 },
			"crash web-1: it is down",
		);
		source.verdicts = [{ id: "calm", ok: false, evidence: [{ index: 1, atUs: 20, text: "a client saw it" }] }];
		expect(visibleText(await exportText(source, "html"))).toMatch(
			/The first failure was at 0\.0 s: a check failed \(check “nobody notices”\)\. .* crash web-1 web-1 crashed\. user 0\.0 s ✗ A check failed \(check “nobody notices”\): a client saw it check 0\.0 s No effect: crash web-1: it is down\. user/,
		);
	});

	test("gives a command line that reproduces the digest", async () => {
		const [, line] = /<pre>(quorate run [^<]*)<\/pre>/.exec(reportHtml) ?? [];
		const commandLine = visibleText(line ?? "");
		expect(commandLine).toContain(
			'quorate run front-door --seed 1 --until 1s --set ratePerSecond=120 --at "400ms crash web-3"',
		);
		const args = [...commandLine.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? "").slice(1);
		const rerunPath = folder.file("again.quorate");
		await quorate([...args, "--executor", "inline", "--save", rerunPath]);
		expect(await withSession(rerunPath, async (session) => toHex(session.head().digest))).toBe(digest);
	});

	test("omits that command line if it would not reproduce the run", async () => {
		await withSession(path, async (session) => {
			const withOverrides = (changes: Partial<ExportSource>): ExportSource =>
				new Proxy<ExportSource>(session, {
					get: (target, name) => {
						const value: unknown = name in changes ? Reflect.get(changes, name) : Reflect.get(target, name, target);
						return typeof value === "function" ? value.bind(target) : value;
					},
				});
			const hasRerunCommand = (source: ExportSource): boolean => rerunCommand(source, 0) !== null;
			expect(hasRerunCommand(withOverrides({}))).toBe(true);
			// A session from before the lab had drawing hints keeps its command.
			const labText = withoutPresentation(readLab("front-door").text);
			expect(labText).not.toBe(session.labText);
			const { drawing: _drawing, ...plan } = session.plan;
			expect(rerunCommand(withOverrides({ labText, plan }), 0)).toBe(rerunCommand(session, 0));
			expect(
				hasRerunCommand(
					withOverrides({ commands: () => [{ sequence: 0, atUs: 1, origin: "user", line: "heal all" }] }),
				),
			).toBe(false);
			expect(hasRerunCommand(withOverrides({ labText: `${session.labText}\n# mine` }))).toBe(false);
			expect(hasRerunCommand(withOverrides({ plan: { ...session.plan, title: "Forged" } }))).toBe(false);
			expect(hasRerunCommand(withOverrides({ plan: { ...session.plan, labId: "../ping" } }))).toBe(false);
			expect(hasRerunCommand(withOverrides({ plan: { ...session.plan, variant: "no-such" } }))).toBe(false);
			expect(hasRerunCommand(withOverrides({ head: () => ({ ...session.head(), finished: false }) }))).toBe(false);
			expect(hasRerunCommand(withOverrides({ head: () => ({ ...session.head(), untilUs: 5 }) }))).toBe(false);
			expect(rerunCommand(withOverrides({ head: () => session.head(), commands: () => [] }), 1)).toBe(null);
			const damaged = withOverrides({
				damage: {
					reasons: ["block 3 <b>was</b> altered"],
					parts: new Set(["events" as const]),
					readableEvents: new Map([[0, 10]]),
				},
			});
			expect(hasRerunCommand(damaged)).toBe(false);
			const html = await exportText(damaged, "html");
			expect(visibleText(html)).toContain(
				"The session file is damaged (block 3 <b>was</b> altered). This report uses only the undamaged part",
			);
			expect(await validationErrors(html)).toEqual([]);
			expect(visibleText(html)).toContain("This run cannot be repeated without the session file");
		});
		expect(visibleText(reportHtml)).not.toContain("is damaged");
	});

	test("names the author and puts answers under the guide's questions", async () => {
		const file = folder.file("homework.quorate");
		const customLab = folder.file("own-lab");
		mkdirSync(customLab);
		writeFileSync(join(customLab, "lab.yaml"), readLab("ping").text);
		writeFileSync(
			join(customLab, "guide.md"),
			`# My pings\n\n## Questions\n\n${guideQuestions.map((question, index) => `${index + 1}. ${question}\n`).join("")}`,
		);
		await quorate(["run", customLab, "--executor", "inline", "--save", file]);
		const writer = SessionWriter.open(file);
		const notes = [
			"Question 2: It <cannot> know.\nNobody can.",
			"name: Ada & Grace",
			"A remark.",
			"Q1) Two ways to lose it.",
			"Name:",
			"Question 0: none",
		];
		for (const text of notes) writer.annotations.addNote({ branch: 0, eventIndex: -1, wallMs: 0, text });
		writer.close();
		const html = await withSession(file, (session) => exportText(session, "html"));
		expect(await validationErrors(html)).toEqual([]);
		const content = visibleText(html);
		expect(content).toContain("a run of ping by Ada & Grace");
		expect(html).toContain("<bdi>Ada &amp; Grace</bdi>");
		expect(content).toMatch(
			/Question 1 Why is a ping lost more often than a message\? Two ways to lose it\. Question 2 No answer has come/,
		);
		expect(content).toMatch(
			/can client-1 find out which\? It <cannot> know\. Nobody can\. Question 3 Is the check wrong\? No answer\. /,
		);
		expect(content).toMatch(/My notes A remark\. Name: Question 0: none My answers/);
		expect(reportHtml).not.toMatch(/<bdi>[\s\S]*<\/header>|My answers/);
		const withAuthor = await withSession(file, (session) =>
			exportText(session, "html", { drawing: { by: " Zoë <Zed> " } }),
		);
		expect(withAuthor).toContain("<bdi>Zoë &lt;Zed&gt;</bdi>");
		expect(withAuthor).not.toContain("Ada");
	});

	test("reads no questions from outside the labs folder", () => {
		expect(
			readGuideQuestions(
				Object.assign(new MemorySource({ ...syntheticPlan(), labId: "../labs/ping" }), { labText: "" }),
			),
		).toEqual([]);
	});

	test("escapes all text from the session", async () => {
		const plan = syntheticPlan();
		const evil = `</title><script>alert(1)</script>"'&`;
		const source = new MemorySource({
			...plan,
			title: evil,
			variant: evil,
			parameters: { [evil]: evil },
			nodes: plan.nodes.map((node, i) => ({ ...node, name: `${evil}${i}`, role: evil })),
		});
		playSyntheticRun(source.log, { eventCount: 200 });
		const lastUs = source.log.lastUs;
		logEvent(source.log, "commandApplied", { atUs: lastUs, node: -1 }, { commandSequence: 0, origin: 1 }, evil);
		logEvent(source.log, "commandRefused", { atUs: lastUs, node: -1 }, { commandSequence: 1, origin: 0 }, evil);
		logEvent(source.log, "nodeCrashed", { atUs: lastUs, node: 1 }, { incarnation: 1, reason: 1 }, evil);
		source.noteList = [
			{ id: 1, branch: 0, eventIndex: 3, wallMs: 0, text: evil },
			...[`Name: ${evil}`, `Question 1: ${evil}`, `Question 99: ${evil}`].map((text, i) => ({
				id: i + 2,
				branch: 0,
				eventIndex: -1,
				wallMs: 0,
				text,
			})),
		];
		source.verdicts = [
			{ id: evil, ok: false, expression: evil, observed: evil, evidence: [{ index: 1, atUs: 2, text: evil }, null, 7] },
		];
		const html = await exportText(source, "html");
		expect(html).not.toContain("<script");
		expect(await validationErrors(html)).toEqual([]);
		expect(visibleText(html).split("</title>").length).toBeGreaterThan(10);
	});

	test("is valid for an empty run and for an unfinished one", async () => {
		const empty = await exportText(new MemorySource(), "html");
		expect(await validationErrors(empty)).toEqual([]);
		const source = new MemorySource({ ...syntheticPlan(), checks: [] });
		playSyntheticRun(source.log, { eventCount: 50 });
		const head = { ...source.head(), finished: false };
		const unfinished = new Proxy(source, {
			get: (target, name: keyof MemorySource) =>
				name === "branches" ? [{ ...target.branches[0], head }] : target[name],
		});
		const html = await exportText(unfinished, "html");
		expect(await validationErrors(html)).toEqual([]);
		expect(visibleText(html)).toContain("The run is not finished");
	});

	test("opens in a browser without errors or requests, and passes axe in light and dark themes", async () => {
		const file = folder.file("report.html");
		writeFileSync(file, reportHtml);
		const browser = await openBrowser();
		try {
			for (const colorScheme of ["light", "dark"] as const) {
				const page = await browser.newPage({ colorScheme, viewport: { width: 1_000, height: 800 } });
				const requests: string[] = [];
				const consoleOutput: string[] = [];
				page.on("request", (request) => requests.push(request.url()));
				page.on("console", (message) => consoleOutput.push(message.text()));
				page.on("pageerror", (error) => consoleOutput.push(String(error)));
				await page.goto(pathToFileURL(file).href);
				expect(requests).toEqual([pathToFileURL(file).href]);
				expect(consoleOutput).toEqual([]);
				for (const summary of await page.locator("main > details > summary").all()) await summary.click();
				expect(await page.evaluate("document.documentElement.scrollWidth <= innerWidth")).toBe(true);
				const [background, foreground] = await page.evaluate<string[]>(
					"[getComputedStyle(document.body).backgroundColor, getComputedStyle(document.body).color]",
				);
				expect([background, foreground]).toEqual(
					colorScheme === "light"
						? ["rgb(244, 242, 236)", "rgb(23, 32, 44)"]
						: ["rgb(16, 20, 26)", "rgb(237, 241, 246)"],
				);
				await page.emulateMedia({ media: "print" });
				const breakInsideScript =
					"[...document.querySelectorAll('.together, tbody tr, figure, .check')].map((one) => getComputedStyle(one).breakInside)";
				expect(new Set(await page.evaluate<string[]>(breakInsideScript))).toEqual(new Set(["avoid"]));
				await page.emulateMedia({ media: "screen" });
				await page.evaluate(axeSource);
				const findings = await page.evaluate<AxeFinding[]>(
					"axe.run().then(({ violations }) => violations.map(({ id, nodes }) => ({ id, html: nodes[0].html })))",
				);
				expect(findings).toEqual([]);
				await page.close();
			}
		} finally {
			await browser.close();
		}
	});
});
