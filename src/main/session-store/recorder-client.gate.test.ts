import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { DirectRecorder } from "../../../test/support/sessions/direct-recorder.ts";
import { playSyntheticRun, syntheticLog, syntheticSession } from "../../../test/support/sessions/synthetic-run.ts";
import { recordLengthWord } from "../../shared/events/event-record.ts";
import { openSession } from "./reader.ts";
import { RecorderClient, warmUpRecorder } from "./recorder-client.ts";
import type { SessionRecorder } from "./recording.ts";

let folder = "";
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-recorder-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function recordRun(
	recorder: SessionRecorder,
	session: ReturnType<typeof syntheticSession>,
	eventCount: number,
): string {
	const log = syntheticLog(session);
	log.addSink(recorder);
	playSyntheticRun(log, { eventCount, onCommand: (command) => recorder.onCommand(command) });
	log.flush();
	recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
	return log.digest();
}

function readContent(path: string): unknown {
	const session = openSession(path);
	const events = [...session.events()].map(({ index, words, start }) => [
		index,
		...words.subarray(start, start + (words[start + recordLengthWord] as number)),
	]);
	const content = { events, head: session.head(), commands: [...session.commands()] };
	session.close();
	return content;
}

describe("the recorder thread", () => {
	it.each(["full", "messages", "summary"] as const)(
		"writes the same content as DirectRecorder at detail %s",
		(detail) => {
			const session = syntheticSession({ detail });
			const directPath = join(folder, "near.quorate");
			const threadedPath = join(folder, "far.quorate");
			const client = new RecorderClient({ kind: "create", path: threadedPath, session });
			const digest = recordRun(client, session, 20_000);
			expect(client.failure).toBeNull();
			expect(recordRun(new DirectRecorder({ kind: "create", path: directPath, session }), session, 20_000)).toBe(
				digest,
			);
			expect(readContent(threadedPath)).toEqual(readContent(directPath));
			expect(readdirSync(folder)).toEqual(["far.quorate", "near.quorate"]);
		},
	);

	it("throws session-exists before the run starts and leaves the file unchanged", () => {
		const session = syntheticSession();
		const target = { kind: "create", path: join(folder, "run.quorate"), session } as const;
		recordRun(new RecorderClient(target), session, 10);
		const before = readFileSync(target.path);
		expect(() => new RecorderClient(target)).toThrowError(expect.objectContaining({ code: "session-exists" }));
		expect(readFileSync(target.path).equals(before)).toBe(true);
	});

	it("opens a file or reports its problem as usual after a warm-up", () => {
		const session = syntheticSession();
		const path = join(folder, "run.quorate");
		const reopen = (): void => {
			warmUpRecorder(path);
			new RecorderClient({ kind: "continue", path, branch: 0 }).close();
		};
		expect(reopen).toThrowError(expect.objectContaining({ code: "session-not-found" }));
		recordRun(new RecorderClient({ kind: "create", path, session }), session, 3_000);
		const before = readContent(path);
		reopen();
		expect(readContent(path)).toEqual(before);
	});

	it("rejects a second writer with session-locked", () => {
		const session = syntheticSession();
		const path = join(folder, "run.quorate");
		recordRun(new RecorderClient({ kind: "create", path, session }), session, 3_000);
		const first = new RecorderClient({ kind: "continue", path, branch: 0 });
		expect(() => new RecorderClient({ kind: "continue", path, branch: 0 })).toThrowError(
			expect.objectContaining({ code: "session-locked" }),
		);
		first.close();
		new RecorderClient({ kind: "continue", path, branch: 0 }).close();
		expect(openSession(path).head().eventCount).toBeGreaterThan(2_999);
	});
});
