// Also runs under Wine.
/**
 * Backward compatibility: sessions saved by earlier releases open with all their events, checks, commands and notes.
 * They can be replayed and exported, and verified as far as the code that they depend on is unchanged.
 */
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { exportFormats, exportSession } from "../../../src/main/export/export.ts";
import { changedParts, sandboxPart } from "../../../src/main/run/parts.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { registry } from "../../../src/os/registry.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { summarizeSessionFile } from "../../support/sessions/session-summary.ts";

const sampleSets = [
	// The sample `killed` has its last events in a WAL.
	{ savedBy: "release 0b31c89", folderName: "format-1", journalSuffix: "-wal" },
	// The sample `interrupted` was killed during a commit, which its journal rolls back.
	{ savedBy: "commit 9a7e050", folderName: "format-2" },
	{ savedBy: "release 892db54", folderName: "892db54" },
	// Recorded with that release's `recordPing`.
	{ savedBy: "release 78f5550", folderName: "78f5550" },
	{ savedBy: "commit d9715dd9", folderName: "format-3" },
	// The sample `program` has format 2, sandbox 2 and a branch with typed commands. `module` has format 3.
	{ savedBy: "release 005b8fab", folderName: "005b8fab" },
	// Its second branch skips a crash.
	{ savedBy: "commit 6563a883", folderName: "format-4" },
	// Its script meets the limit on memory.
	{ savedBy: "the first build with sandbox 3", folderName: "sandbox-3" },
	// `program` has sandbox 3, `skip` format 4 and `module` format 3. `kafka` and `transactions` have generator 2.
	{ savedBy: "release 92d67826", folderName: "92d67826" },
	// A Python judge with a package, a Maelstrom program with asyncio, and a node that raises an exception.
	{ savedBy: "the first build with Python", folderName: "python" },
	// `program` is in JavaScript, and has a second branch that skips its crash. `module` has format 3.
	{ savedBy: "release 6c8c6553", folderName: "6c8c6553" },
	// Its Python program reads one task's exception later, polls with sleep(0), and drops another exception.
	{ savedBy: "the first build with sandbox 4", folderName: "sandbox-4" },
	// `program` has two branches, `python` sandbox 4, and `module` format 3. The others have that release's new services.
	{ savedBy: "release 7043e85d", folderName: "7043e85d" },
	// `budget-pdf` and `server-on-fire` have that release's shell, files and jobs, and only the detail `summary`.
	{ savedBy: "release ee29046e", folderName: "ee29046e" },
	// One spare is switched on. The other stays off through a crash and a restart of its group.
	{ savedBy: "the first build with spares", folderName: "format-5" },
	// `one-computer` has typed lines of the Unix shell, and a user's commands in its second branch.
	{ savedBy: "release aac4432bb", folderName: "aac4432bb" },
	// Its lab carries one attachment, and a command of its second branch brings another.
	{ savedBy: "the first build with attachments", folderName: "format-6" },
];

describe.each(sampleSets)("a session of $savedBy", ({ folderName, journalSuffix = "-journal" }) => {
	const samplesFolder = join(import.meta.dirname, "../../fixtures/sessions", folderName);
	/** The content of each sample, as read by the release that saved it. */
	const expectedSummaries = JSON.parse(readFileSync(join(samplesFolder, "facts.json"), "utf8")) as {
		readonly [sample: string]: readonly object[];
	};
	const names = Object.keys(expectedSummaries);
	const [firstSample = ""] = names;

	let folder = "";
	const pathOf = (name: string): string => join(folder, `${name}.quorate`);
	// Opening a sample for writing consumes its journal, so each test gets its own copies.
	beforeEach(() => {
		folder = mkdtempSync(join(tmpdir(), "quorate-releases-"));
		for (const name of names) {
			copyFileSync(join(samplesFolder, `${name}.quorate`), pathOf(name));
			const journal = join(samplesFolder, `${name}.journal`);
			if (existsSync(journal)) copyFileSync(journal, pathOf(name) + journalSuffix);
		}
	});
	afterEach(() => rmSync(folder, { recursive: true, force: true }));

	test.each(names)("opens with all its content: %s", (name) => {
		expect(summarizeSessionFile(pathOf(name))).toEqual(expectedSummaries[name]);
	});

	test.each(names)("is exported in every format: %s", async (name) => {
		const session = openSession(pathOf(name));
		try {
			for (const format of exportFormats) {
				let bytes = 0;
				const countBytes = (chunk: Uint8Array): void => {
					bytes += chunk.length;
				};
				await exportSession(session, format, { write: countBytes }, {});
				expect(bytes, format).toBeGreaterThan(0);
			}
		} finally {
			session.close();
		}
	});

	test("verifies as far as the code is unchanged", async () => {
		const { out } = await runCli(["verify", folder, "--json"]);
		const results = out
			.trimEnd()
			.split("\n")
			.map((line) => JSON.parse(line) as { readonly file: string; readonly run?: number; readonly result: string });
		expect(results.map(({ file, run = 1 }) => [file, run])).toEqual(
			names
				.toSorted((a, b) => (pathOf(a) < pathOf(b) ? -1 : 1))
				.flatMap((name) => expectedSummaries[name]?.map((_, run) => [pathOf(name), run + 1])),
		);
		for (const { file, run = 1, result } of results) {
			const session = openSession(file, { run: run - 1 });
			// No sample reaches a limit of its sandbox, so each repeats in today's.
			const isUnchanged = changedParts(session, registry).every(({ part }) => part === sandboxPart);
			session.close();
			expect(result, `${file} ${run}`).toMatch(isUnchanged ? /^same$/ : /^(same|partly|nothing)$/);
		}
	});

	test("is replayed, event by event", async () => {
		const { code, out } = await runCli(["replay", pathOf(firstSample)]);
		expect(code).toBe(0);
		expect(expectedSummaries[firstSample]).toMatchObject([
			{
				branches: expect.arrayContaining([
					expect.objectContaining({ branch: 0, stored: out.trimEnd().split("\n").length }),
				]),
			},
		]);
	});

	test.each(names)("keeps its content when an annotation is added: %s", (name) => {
		const writer = SessionWriter.open(pathOf(name));
		writer.annotations.setField({ subject: "session", of: 0, name: "colour" }, "red");
		writer.close();
		expect(summarizeSessionFile(pathOf(name))).toEqual(expectedSummaries[name]);
	});
});
