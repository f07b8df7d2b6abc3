/**
 * `quorate test` with programs for the transaction workloads. Correct ones pass. Each mistake gets the right anomaly,
 * and the picture in its report agrees with the messages of the run.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeEach, describe, expect, test, vi } from "vitest";
import type { TestReport } from "../../../src/main/cli/test/test-report.ts";
import { parseDurationUs } from "../../../src/shared/units.ts";
import { readAnomalyPicture, rowAt, type SeenBox } from "../../simulator/pictures/anomaly-picture.ts";
import { descendants, parseMarkup, textOf } from "../../simulator/pictures/markup.ts";
import { enterFolder, parseLastJson, runCli } from "../../support/hosts/command-line.ts";
import { transactionPrograms } from "../../support/programs/transaction-programs.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
for (const [name, source] of Object.entries(transactionPrograms)) writeFileSync(folder.file(name), source);

beforeEach(() => {
	vi.stubEnv("QUORATE_LIBRARY", folder.file("library"));
	return enterFolder(folder.path);
});

const size = "--node-count 2 --concurrency 4n --time-limit 2 --rate 300 --latency 5 --key-count 3 --threads 1";

async function runTest(line: string): Promise<TestReport> {
	return parseLastJson<TestReport>(await runCli(`test ${line} ${size} --seeds 1 --json`.split(" ")));
}

async function exportRun(format: "html" | "jsonl"): Promise<string> {
	const { code, err } = await runCli([
		"export",
		"run.quorate",
		"--format",
		format,
		"--out",
		`run.${format}`,
		"--force",
	]);
	expect(code, err).toBe(0);
	return readFileSync(folder.file(`run.${format}`), "utf8");
}

type Step = readonly [kind: "r" | "w" | "append", key: number, value: null | number | readonly number[]];

interface SentMessage {
	readonly atUs: number;
	readonly from: string;
	readonly to: string;
	readonly body: { type: string; msg_id?: number; in_reply_to?: number; code?: number; txn?: readonly Step[] };
}

async function readMessages(): Promise<readonly SentMessage[]> {
	const lines = (await exportRun("jsonl")).trimEnd().split("\n");
	return lines
		.map((line) => JSON.parse(line))
		.filter(({ kind }) => kind === "messageSent")
		.map(({ atUs, node, fields, body }) => ({ atUs, from: node, to: fields.to, body }));
}

function stepText([kind, key, value]: Step, isAnswered: boolean): string {
	if (kind !== "r") return `${kind === "w" ? "write" : kind} ${value} to key ${key}`;
	if (!isAnswered) return `read key ${key}`;
	return `read key ${key}: ${Array.isArray(value) ? `[${value.join(", ")}]` : (value ?? "nothing")}`;
}

const clientLatencyUs = 100;

function expectBoxToMatchMessages({ rows }: SeenBox, messages: readonly SentMessage[]): void {
	const [heading = "", period = "", ...operations] = rows.map(({ text }) => text);
	const [, client, server, outcome] = /^T\d: (\w+) → (\w+)(?:, (.*))?$/.exec(heading)!;
	const [calledUs, answeredUs] = period.split(" to ").map((time) => parseDurationUs(time.replace(" ", "")));
	const request = messages.find(({ from, to, atUs }) => from === client && to === server && atUs === calledUs)!;
	const reply = messages.find(({ to, body }) => to === client && body.in_reply_to === request.body.msg_id)!;
	expect(answeredUs).toBe(reply.atUs + clientLatencyUs);
	expect(outcome).toBe(reply.body.code === 30 ? "aborted" : undefined);
	const steps = reply.body.txn ?? request.body.txn!;
	expect(operations).toEqual(steps.map((step) => stepText(step, reply.body.type === "txn_ok")));
}

/** A sentence names both transactions, and the value that is written at either end of its arrow. */
function expectEndToMatchSentence({ name, text }: ReturnType<typeof rowAt>, sentence: string): void {
	expect(sentence).toContain(name);
	const [, written] = /^(?:write|append) (\d+)/.exec(text) ?? [];
	if (written !== undefined) expect(sentence).toMatch(RegExp(`(appended|wrote|of) ${written}\\b`));
	const [, key] = /key (\d+)/.exec(text) ?? [];
	if (key !== undefined) expect(sentence).toMatch(RegExp(`key ${key}\\b`));
}

const available = "--availability total --nemesis partition --nemesis-interval 0.5";

test.each([
	["available.js", "txn-rw-register", `read-uncommitted ${available}`],
	["available.js", "txn-rw-register", `read-committed ${available}`],
	["serial.js", "txn-rw-register", "strict-serializable"],
	["serial.js", "txn-list-append", "strict-serializable"],
	["cached-reads.js", "txn-list-append", "serializable"],
	["write-skew.js", "txn-list-append", "snapshot-isolation"],
])("%s passes %s with %s", async (program, workload, options) => {
	const report = await runTest(`${program} -w ${workload} --consistency-models ${options}`);
	expect(report.status, report.explanation).toBe("passed");
	expect(report.statistics?.succeeded).toBeGreaterThan(50);
});

describe("a mistake is named, and drawn as it happened", () => {
	test.each([
		["no-rollback.js", "txn-rw-register", "read-committed", "aborted read (G1a)"],
		["step-by-step.js", "txn-rw-register", "read-committed", "intermediate read (G1b)"],
		["blind-write.js", "txn-rw-register", "serializable", "lost update"],
		["own-writes.js", "txn-rw-register", "serializable", "(internal)"],
		["cached-reads.js", "txn-rw-register", "strict-serializable", "stale read (G-single-realtime)"],
		["step-by-step.js", "txn-list-append", "read-uncommitted", "write cycle (G0)"],
		["blind-write.js", "txn-list-append", "read-committed", "two versions of one list"],
		["write-skew.js", "txn-list-append", "serializable", "write skew (G2-item)"],
		["cached-reads.js", "txn-list-append", "strict-serializable", "stale read (G-single-realtime)"],
	])("%s fails %s with %s: %s", async (program, workload, model, anomalyName) => {
		const report = await runTest(`${program} -w ${workload} --consistency-models ${model} --save run.quorate --force`);
		expect(report.status).toBe("failed");
		expect(report.explanation).toContain(anomalyName);
		const html = parseMarkup(await exportRun("html"), "text/html");
		const figure = descendants(html, "div").find((div) => div.getAttribute("class") === "anomaly")!;
		const { boxes, arrows } = readAnomalyPicture(descendants(figure, "svg")[0]!);
		const messages = await readMessages();
		expect(boxes.length).toBeGreaterThan(0);
		for (const box of boxes) expectBoxToMatchMessages(box, messages);
		expect(descendants(figure, "li").map(textOf)).toEqual(arrows.map(({ sentence }) => sentence));
		for (const { sentence, points } of arrows) {
			expect(report.explanation).toContain(sentence);
			for (const end of [points[0]!, points.at(-1)!]) expectEndToMatchSentence(rowAt(boxes, end), sentence);
		}
	});
});
