/**
 * Script that writes the sample session of a new format version: a main branch, a second branch, commands and a note.
 * Run once per format, with the output path as argument. The expected contents are in
 * test/hosts/sessions/session-formats.gate.test.ts.
 */

import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { DirectRecorder } from "./direct-recorder.ts";
import { logEvent, playSyntheticRun, syntheticLog, syntheticSession } from "./synthetic-run.ts";

const path = process.argv[2] ?? "";
const forkIndex = 1_500;

const session = syntheticSession({ detail: "messages" });
const mainRecorder = new DirectRecorder({ kind: "create", path, session });
const log = syntheticLog(session);
log.addSink(mainRecorder);
playSyntheticRun(log, { eventCount: 2_100, onCommand: (command) => mainRecorder.onCommand(command) });
log.flush();
mainRecorder.close({
	untilUs: log.lastUs + 100,
	finished: true,
	verdicts: [{ id: "calm", ok: false, evidence: [7, 9] }],
});

const prefixLog = syntheticLog(session);
playSyntheticRun(prefixLog, { eventCount: forkIndex });
const branchRecorder = new DirectRecorder({
	kind: "fork",
	path,
	branch: { parent: 0, forkIndex: prefixLog.eventCount, forkUs: prefixLog.lastUs, name: "what if" },
});
const branchLog = syntheticLog(session);
branchLog.addSink(branchRecorder);
playSyntheticRun(branchLog, { eventCount: forkIndex, onCommand: (command) => branchRecorder.onCommand(command) });
for (let i = 0; i < 10; i++)
	logEvent(branchLog, "logLine", { atUs: branchLog.lastUs + 1, node: 1 }, { level: 1 }, `what if ${i}`);
branchLog.flush();
branchRecorder.close({ untilUs: branchLog.lastUs, finished: false, verdicts: [] });

const writer = SessionWriter.open(path);
writer.annotations.addNote({
	branch: 1,
	eventIndex: branchLog.eventCount - 1,
	wallMs: 1_767_225_600_000,
	text: "here it turns",
});
writer.close();
