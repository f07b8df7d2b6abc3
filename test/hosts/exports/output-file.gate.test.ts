/** An export's output file is either complete or absent. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { exportFormats, exportSession } from "../../../src/main/export/export.ts";
import { progressSource } from "../../../src/main/export/progress-source.ts";
import { writeFully, writeOutputFile } from "../../../src/main/files/output-file.ts";
import { Jobs } from "../../../src/main/lab-service/jobs/jobs.ts";
import { FileTransfers } from "../../../src/main/lab-service/transfers/file-transfers.ts";
import { QuorateError, serialiseError } from "../../../src/shared/errors.ts";
import { exportBytes, exportEvents, recordFaultySession, withSession } from "../../support/exports/export-helpers.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { CliProcess, quorate } from "../../support/hosts/cli-process.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { playSyntheticRun } from "../../support/sessions/synthetic-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
let path = "";
beforeAll(async () => {
	path = await recordFaultySession(folder);
});

const hasPartialFile = (): boolean => readdirSync(folder.path).some((name) => name.endsWith(".partial"));

describe("writing a buffer", () => {
	test("continues after a short write", () => {
		const written: number[] = [];
		const bytes = Uint8Array.from({ length: 10 }, (_, i) => i);
		writeFully(bytes, (buffer, offset) => {
			const chunk = [...buffer.subarray(offset, offset + 3)];
			written.push(...chunk);
			return chunk.length;
		});
		expect(written).toEqual([...bytes]);
	});

	test("reports a full disk instead of looping when a write makes no progress", () => {
		expect(() => writeFully(new Uint8Array(10), (_, offset) => (offset < 4 ? 4 : 0))).toThrow(QuorateError);
	});
});

describe("an atomic file write", () => {
	test("creates the target only when it is complete", async () => {
		const out = folder.file("whole.txt");
		await writeOutputFile(out, async ({ write }) => {
			await write(Buffer.from("one "));
			expect(existsSync(out)).toBe(false);
			await write(Buffer.from("two"));
		});
		expect(readFileSync(out, "utf8")).toBe("one two");
	});

	test("removes the partial file and keeps the old one after an error", async () => {
		const out = folder.file("older.txt");
		writeFileSync(out, "older");
		const failingWrite = writeOutputFile(out, async ({ write }) => {
			await write(Buffer.from("newer"));
			throw new Error("half-way");
		});
		await expect(failingWrite).rejects.toThrow("half-way");
		expect(readFileSync(out, "utf8")).toBe("older");
		expect(hasPartialFile()).toBe(false);
	});
});

describe("quorate export", () => {
	test.each(["jsonl", "pcapng", "svg-topology", "html"])(
		"reports a full disk and leaves no %s file",
		async (format) => {
			const out = folder.file(`full.${format}`);
			const { code, err } = await quorate(["export", path, "--format", format, "--out", out], { fileKbMax: 4 });
			expect(code).toBe(2);
			expect(err).toMatch(/Disk full/);
			expect(err).toMatch(/no incomplete export is left/);
			expect(readdirSync(folder.path).filter((name) => name.startsWith("full."))).toEqual([]);
		},
	);

	test("leaves no file after SIGINT", async () => {
		const largeSessionPath = folder.file("large.quorate");
		await runCli(["run", "front-door", "--executor", "inline", "--until", "12s", "--save", largeSessionPath]);
		const out = folder.file("called-off.jsonl");
		const cli = new CliProcess(["export", largeSessionPath, "--format", "jsonl", "--out", out]);
		while (!hasPartialFile() && cli.child.exitCode === null) await new Promise((resolve) => setImmediate(resolve));
		cli.child.kill("SIGINT");
		const { code, err } = await cli.finished;
		expect({ code, isCancelled: /cancelled/.test(err) }).toEqual({ code: 130, isCancelled: true });
		expect(readdirSync(folder.path).filter((name) => name.startsWith("called-off"))).toEqual([]);
	});

	test("exports the matches of a search and rejects an invalid search", async () => {
		const matches = await quorate([
			"export",
			path,
			"--format",
			"jsonl",
			"--search",
			"node=web-3 kind=message text~/http/",
		]);
		const lines = matches.out
			.trimEnd()
			.split("\n")
			.slice(1)
			.map((line) => JSON.parse(line) as { kind: string; node: string; fields: { to?: string; from?: string } });
		expect(lines.length).toBeGreaterThan(10);
		for (const { kind, node, fields } of lines) {
			expect(kind).toMatch(/^message/);
			expect([node, fields.to, fields.from]).toContain("web-3");
		}
		const rejected = await quorate(["export", path, "--format", "jsonl", "--search", "node=nobody"]);
		expect(rejected.code).toBe(2);
		expect(rejected.err).toMatch(/node not found: nobody/);
	});

	test("writes binary formats unchanged", async () => {
		const out = folder.file("same.pcapng");
		await quorate(["export", path, "--format", "pcapng", "--out", out]);
		expect(readFileSync(out).equals(await withSession(path, (session) => exportBytes(session, "pcapng")))).toBe(true);
	});
});

describe("an export job of the lab service", () => {
	test("leaves no file when cancelled while writing", async () => {
		const largeSessionPath = folder.file("for-the-lab.quorate");
		await runCli(["run", "front-door", "--executor", "inline", "--until", "8s", "--save", largeSessionPath]);
		const files = new FileTransfers(() => folder.path);
		const listFiles = (): readonly string[] => readdirSync(dirname(files.newPath()));
		let markStarted = (): void => {};
		const started = new Promise<void>((resolve) => {
			markStarted = resolve;
		});
		const jobs = new Jobs({ files, onChange: ({ done }) => done > 0 && markStarted(), errorView: serialiseError });
		const location = { path: largeSessionPath, branch: 0, salvage: false, committedEvents: Number.MAX_SAFE_INTEGER };
		const request = {
			format: "trace",
			fromUs: null,
			toUs: null,
			kinds: null,
			nodes: null,
			search: null,
			drawing: null,
		} as const;
		const { id: jobId } = jobs.export({ request: { location, request }, name: "x", mediaType: "text/plain" });
		await started;
		expect(listFiles()).toEqual([expect.stringMatching(/\.partial$/)]);
		expect((await jobs.cancel(jobId)).state).toBe("cancelled");
		expect(listFiles()).toEqual([]);
		await jobs.closeAll();
		await files.close();
	});

	test("rejects an invalid search with the reason", async () => {
		const files = new FileTransfers(() => folder.path);
		let fail = (_: string): void => {};
		const failed = new Promise<string>((resolve) => {
			fail = resolve;
		});
		const jobs = new Jobs({
			files,
			onChange: ({ error }) => error !== null && fail(error.message),
			errorView: serialiseError,
		});
		const location = { path, branch: 0, salvage: false, committedEvents: Number.MAX_SAFE_INTEGER };
		const request = {
			format: "csv",
			fromUs: null,
			toUs: null,
			kinds: null,
			nodes: null,
			search: "node=nobody",
			drawing: null,
		} as const;
		jobs.export({ request: { location, request }, name: "x", mediaType: "text/plain" });
		expect(await failed).toMatch(/node not found: nobody/);
		await jobs.closeAll();
		await files.close();
	});
});

describe("export progress", () => {
	const longSessionPath = folder.file("long.quorate");
	beforeAll(async () => {
		await runCli(["run", "front-door", "--executor", "inline", "--until", "4s", "--save", longSessionPath]);
	});

	test.each(exportFormats)("of %s never decreases", (format) =>
		withSession(longSessionPath, async (session) => {
			const reports: number[] = [];
			let totals = new Set<number>();
			const onProgress = (done: number, total: number): void => {
				reports.push(done);
				totals = totals.add(total);
			};
			const { eventCount } = session.head();
			await exportSession(progressSource({ session, branch: 0, eventCount, format, onProgress }), format, {
				write: () => {},
			});
			expect(reports.length).toBeGreaterThan(4);
			expect(reports).toEqual([...reports].sort((a, b) => a - b));
			expect(totals.size).toBe(1);
			expect(Math.max(...reports)).toBeLessThan(Math.max(...totals));
		}),
	);

	test("does not jump when a pass ends early and the next one starts", () =>
		withSession(longSessionPath, async (session) => {
			const reports: number[] = [];
			const { eventCount } = session.head();
			const source = progressSource({
				session,
				branch: 0,
				eventCount,
				format: "html",
				onProgress: (done) => void reports.push(done),
			});
			for (const { index } of source.events()) if (index > 9_000) break;
			const progressAfterFirstPass = reports.at(-1);
			for (const _ of source.events()) if (reports.length > 5) break;
			expect(progressAfterFirstPass).toBe(8_192);
			expect(reports).toEqual([0, 4_096, 8_192, 8_192, 8_192, 8_192]);
		}));
});

describe("an export whose filter matches nothing", () => {
	const matchNothing = { filter: { kinds: new Set<never>() } };
	const source = new MemorySource();
	beforeAll(() => playSyntheticRun(source.log, { eventCount: 9_000 }));

	test.each(exportFormats)("still yields regularly: %s", async (format) => {
		let yieldCount = 0;
		await exportSession(source, format, { write: () => {}, onYield: () => void yieldCount++ }, matchNothing);
		expect(yieldCount).toBeGreaterThanOrEqual(8);
	});

	test.each(exportFormats)("can be cancelled at its first yield point: %s", async (format) => {
		let yieldCount = 0;
		const onYield = (): void => {
			yieldCount++;
			throw new Error("called off");
		};
		await expect(exportSession(source, format, { write: () => {}, onYield }, matchNothing)).rejects.toThrow(
			"called off",
		);
		expect(yieldCount).toBe(1);
	});
});

describe("every format", () => {
	test.each(exportFormats)("is deterministic: %s", async (format) => {
		const [first, second] = await withSession(path, async (session) => [
			await exportBytes(session, format),
			await exportBytes(session, format),
		]);
		expect(first?.equals(second as Buffer)).toBe(true);
	});

	test.each(exportFormats)("supports a filter that matches no events: %s", async (format) => {
		await withSession(path, async (session) => {
			const unfiltered = await exportBytes(session, format);
			const empty = await exportBytes(session, format, {
				filter: { fromUs: 1, toUs: 1, kinds: new Set(["diskWiped"]) },
			});
			expect(empty.length).toBeLessThan(unfiltered.length);
			expect(await exportEvents(session, { filter: { fromUs: 1, toUs: 1, kinds: new Set(["diskWiped"]) } })).toEqual(
				[],
			);
		});
	});
});
