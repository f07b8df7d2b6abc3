/**
 * Entry of the recorder thread: receives blocks and commands from the cluster thread, compresses and writes them, and
 * commits periodically. It is the file's only writer. After an error the thread stops writing but keeps returning
 * buffers, so that the kernel never blocks on it.
 */
import { type MessagePort, parentPort } from "node:worker_threads";
import { assert, serialiseError } from "../../shared/errors.ts";
import { sessionDetails } from "../../shared/session/session.ts";
import { openSession } from "./reader.ts";
import {
	control,
	type FromRecorder,
	type RecorderBatch,
	type RecorderInit,
	type RecorderWarmUp,
	recorderStates,
} from "./recorder-protocol.ts";
import { asQuorateError, commitEveryMs, RecordingJob } from "./recording-job.ts";

type InitMessage = RecorderInit & { readonly port: MessagePort };

function warmUp(path: string): void {
	try {
		openSession(path, { depth: "structure" }).close();
	} catch {
		// the writer's own check reports the problem
	}
}

function receiveInit(parent: MessagePort): Promise<InitMessage> {
	return new Promise((resolve) => {
		const onMessage = (message: RecorderWarmUp | InitMessage): void => {
			if ("warmUpPath" in message) {
				warmUp(message.warmUpPath);
				return;
			}
			parent.off("message", onMessage);
			resolve(message);
		};
		parent.on("message", onMessage);
	});
}

assert(parentPort !== null, "the recorder runs on a thread of its own");
const { target, control: shared, port } = await receiveInit(parentPort);
/** The shared control block, as 32-bit words and as 64-bit counters; see `control`. */
const controlWords = new Int32Array(shared);
const controlCounters = new BigInt64Array(shared);
let job: RecordingJob | undefined;
let writtenNotes = 0;
let commitTimer: NodeJS.Timeout | undefined;

function post(message: FromRecorder, transfer: ArrayBuffer[] = []): void {
	port.postMessage(message, transfer);
}

function setState(state: number): void {
	Atomics.store(controlWords, control.state, state);
	Atomics.notify(controlWords, control.state);
}

function fail(error: unknown): void {
	post({ kind: "failed", error: serialiseError(asQuorateError(error, target.path), "thread") });
	try {
		job?.close(undefined);
	} catch {
		// only the first error is reported
	}
	job = undefined;
	clearTimeout(commitTimer);
	setState(recorderStates.failed);
}

function publishCommitted(recording: RecordingJob): void {
	const committedEvents = recording.committedEvents;
	if (committedEvents > 0) Atomics.store(controlCounters, control.committedEvents / 2, BigInt(committedEvents));
	if (recording.writer.isCommitted) Atomics.store(controlWords, control.committedNotes, writtenNotes);
}

function writeBatch(recording: RecordingJob, { items, buffer, nextAction, end }: RecorderBatch): void {
	const records = new Int32Array(buffer ?? new ArrayBuffer(0));
	for (const item of items) {
		if (item.kind === "command") {
			recording.command(item.command);
			continue;
		}
		if (item.kind === "note") {
			recording.note(item.note);
			writtenNotes++;
			continue;
		}
		const { input, firstWord, wordCount, storedCount, prefixed } = item;
		recording.block({
			...input,
			selection: { words: records.subarray(firstWord, firstWord + wordCount), wordCount, storedCount, prefixed },
		});
	}
	if (nextAction === "commit") recording.commit();
	if (typeof nextAction === "object") moveFile(recording, nextAction.moveTo);
	if (nextAction === "close") {
		job = undefined; // clear first, so that a failed close is not retried
		recording.close(end ?? undefined);
		setState(recorderStates.closed);
	} else publishCommitted(recording);
}

/** A failed move does not end the recording; the file keeps its old name. */
function moveFile(recording: RecordingJob, path: string): void {
	try {
		recording.moveTo(path);
		post({ kind: "moved", error: null });
	} catch (error) {
		post({ kind: "moved", error: serialiseError(asQuorateError(error, path), "thread") });
	}
}

function handleBatch(batch: RecorderBatch): void {
	try {
		if (job !== undefined) writeBatch(job, batch);
	} catch (error) {
		fail(error);
	}
	if (batch.buffer !== null) post({ kind: "buffer", buffer: batch.buffer }, [batch.buffer]);
	Atomics.sub(controlWords, control.queuedBytes, batch.bytes);
	Atomics.add(controlWords, control.progress, 1);
	Atomics.notify(controlWords, control.progress);
	scheduleCommit();
	if (batch.nextAction !== "close") return;
	clearTimeout(commitTimer);
	port.close();
}

/** The timer runs only while there are uncommitted changes, so that the thread of a paused run sleeps. */
function scheduleCommit(): void {
	if (job?.isDirty === true) commitTimer ??= setTimeout(commitIfDue, commitEveryMs / 2);
}

function commitIfDue(): void {
	commitTimer = undefined;
	try {
		job?.commitIfDue();
		if (job !== undefined) publishCommitted(job);
	} catch (error) {
		fail(error);
	}
	scheduleCommit();
}

try {
	job = new RecordingJob(target, () => performance.now());
	Atomics.store(controlWords, control.branch, job.branch);
	Atomics.store(controlWords, control.detail, sessionDetails.indexOf(job.writer.header.detail));
	port.on("message", handleBatch);
	commitTimer = setTimeout(commitIfDue, commitEveryMs / 2);
	setState(recorderStates.recording);
} catch (error) {
	fail(error);
	port.close();
}
