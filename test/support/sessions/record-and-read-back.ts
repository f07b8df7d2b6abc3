/**
 * Child process script: records into a folder that may run out of space, reads the file back and prints the outcome as
 * JSON. Arguments: the folder, `thread` or `direct`, and the number of events.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { RecorderClient } from "../../../src/main/session-store/recorder-client.ts";
import { recordLengthWord } from "../../../src/shared/events/event-record.ts";
import { DirectRecorder } from "./direct-recorder.ts";
import { playSyntheticRun, syntheticLog, syntheticSession } from "./synthetic-run.ts";

const [, , folder = "", kind, eventCount = "0"] = process.argv;
const path = join(folder, "run.quorate");
const session = syntheticSession();
const target = { kind: "create", path, session } as const;
const recorder = kind === "thread" ? new RecorderClient(target) : new DirectRecorder(target);
const log = syntheticLog(session);
const events: string[] = [];
const recordText = (words: Int32Array, start: number) =>
	words.subarray(start, start + (words[start + recordLengthWord] as number)).join(" ");
let committedCount = 0;
log.addSink(recorder);
log.observe({ onEvent: (words, start) => void events.push(recordText(words, start)) });
playSyntheticRun(log, {
	eventCount: Number(eventCount),
	onCommand: (command) => {
		recorder.onCommand(command);
		log.flush();
		recorder.commit();
		committedCount = Math.max(committedCount, recorder.committedEvents);
	},
});
recorder.close({ untilUs: log.lastUs, finished: true, verdicts: [] });
const failure = recorder.failure?.code ?? null;
const stored = openSession(path);
const readBack = [...stored.events()].map(({ words, start }) => recordText(words, start));
const isPrefix = readBack.every((event, index) => event === events[index]);
const { finished } = stored.head();
stored.close();
process.stdout.write(
	JSON.stringify({
		failure,
		playedCount: events.length,
		committedCount,
		readCount: readBack.length,
		isPrefix,
		finished,
		files: readdirSync(folder).sort(),
	}),
);
