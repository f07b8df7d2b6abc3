/**
 * Child process script: records a run until it is killed, printing the number of committed events after each commit.
 * Arguments: the file, `thread` or `direct`, and optionally the committed count at which it kills itself.
 */
import { writeSync } from "node:fs";
import { RecorderClient } from "../../../src/main/session-store/recorder-client.ts";
import { DirectRecorder } from "./direct-recorder.ts";
import { playSyntheticRun, syntheticLog, syntheticSession } from "./synthetic-run.ts";

const [, , path = "", kind, killAtCount = "Infinity"] = process.argv;
const session = syntheticSession();
const target = { kind: "create", path, session } as const;
const recorder = kind === "thread" ? new RecorderClient(target) : new DirectRecorder(target);
const log = syntheticLog(session);
log.addSink(recorder);
let reportedCount = 0;
playSyntheticRun(log, {
	eventCount: 3_000_000, // Upper bound in case the process is never killed.
	onCommand: (command) => {
		recorder.onCommand(command);
		log.flush();
		recorder.commit();
		if (recorder.committedEvents === reportedCount) return;
		reportedCount = recorder.committedEvents;
		writeSync(1, `${reportedCount}\n`);
		if (reportedCount >= Number(killAtCount)) process.kill(process.pid, "SIGKILL");
	},
});
