/** `committedEvents` of a recording must match its file. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { DirectRecorder } from "../../../test/support/sessions/direct-recorder.ts";
import { playSyntheticRun, syntheticLog, syntheticSession } from "../../../test/support/sessions/synthetic-run.ts";
import { blockEvents } from "../../core/log-sink.ts";
import { openSession } from "./reader.ts";
import { BlockSelector } from "./recording.ts";
import { RecordingJob } from "./recording-job.ts";

let path = "";
beforeEach(() => {
	path = join(mkdtempSync(join(tmpdir(), "quorate-job-")), "run.quorate");
});
afterEach(() => rmSync(join(path, ".."), { recursive: true, force: true }));

/** Number of readable events in each branch of the file. */
function readEventCounts(): readonly number[] {
	const session = openSession(path);
	const counts = session.branches.map(({ branch }) => [...session.events({ branch })].length);
	session.close();
	return counts;
}

/** Records a main branch of a few blocks. @returns its session, event count and end time */
function recordMainBranch() {
	const session = syntheticSession();
	const log = syntheticLog(session);
	const recorder = new DirectRecorder({ kind: "create", path, session });
	log.addSink(recorder);
	playSyntheticRun(log, { eventCount: 2_000, onCommand: (command) => recorder.onCommand(command) });
	log.flush();
	recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
	return { session, events: log.eventCount, untilUs: log.lastUs };
}

const forkTarget = (forkUs: number, forkIndex: number) =>
	({ kind: "fork", path, branch: { parent: 0, forkIndex, forkUs, name: "what if" } }) as const;

test("a branch that starts mid-block is not committed before that block", () => {
	const { session, events, untilUs } = recordMainBranch();
	const job = new RecordingJob(forkTarget(untilUs, 1_500), () => 0);
	job.commit();
	expect(job.committedEvents).toBe(0);
	expect(readEventCounts()).toEqual([events]);

	const replayLog = syntheticLog(session);
	const selector = new BlockSelector("full");
	replayLog.addSink({
		onBlock: (block) => block.block > 0 && job.block(selector.input(block, selector.select(block))),
	});
	playSyntheticRun(replayLog, { eventCount: 1_600 });
	replayLog.flush();
	expect(job.committedEvents).toBe(0);
	job.commit();
	expect(job.committedEvents).toBe(replayLog.eventCount);
	expect(readEventCounts()).toEqual([events, replayLog.eventCount]);
	job.close(undefined);
});

test("a branch that never writes its first block leaves the file unchanged", () => {
	const { events, untilUs } = recordMainBranch();
	const job = new RecordingJob(forkTarget(untilUs, 1_500), () => 0);
	job.note({ branch: 1, eventIndex: 1_499, text: "here it begins", wallMs: 0 });
	job.commit();
	job.close(undefined);
	expect(readEventCounts()).toEqual([events]);
});

test("a branch that starts on a block boundary is committed without a block of its own", () => {
	const { events, untilUs } = recordMainBranch();
	const job = new RecordingJob(forkTarget(untilUs, blockEvents), () => 0);
	job.commit();
	expect(job.committedEvents).toBe(blockEvents);
	job.close(undefined);
	expect(readEventCounts()).toEqual([events, blockEvents]);
});
