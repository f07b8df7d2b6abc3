/** The picture intake for files on disk. Lessons are read synchronously, so it waits for the thread with the codec. */
import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";
import { LRUCache } from "lru-cache";
import { planIntake } from "../../teaching/lesson/pictures/picture-intake.ts";
import type { PictureFiles, TakenPictures } from "../../teaching/lesson/pictures/pictures.ts";
import { sha256Hex } from "../files/hash.ts";
import { threadEntry } from "../threads/thread-entry.ts";

export interface PictureJob {
	readonly files: PictureFiles;
	/** Takes the pictures, or the message of an error. Then `done` is set. */
	readonly port: { postMessage(reply: TakenPictures | string): void };
	readonly done: Int32Array;
}

const waitMsPerPicture = 60_000;
const redrawn = new LRUCache<string, TakenPictures>({ max: 20 });

function runThread(files: PictureFiles): TakenPictures | string {
	const { port1, port2: port } = new MessageChannel();
	const done = new Int32Array(new SharedArrayBuffer(4));
	const workerData: PictureJob = { files, port, done };
	const worker = new Worker(threadEntry("picture-thread"), { name: "pictures", workerData, transferList: [port] });
	Atomics.wait(done, 0, 0, waitMsPerPicture * Object.keys(files).length);
	const reply = receiveMessageOnPort(port1)?.message ?? "it took too long";
	void worker.terminate();
	return reply;
}

export function takePicturesSync(files: PictureFiles): TakenPictures {
	const first = planIntake(files).next();
	if (first.done === true) return first.value;
	// The one-file page has no such thread. Its window takes in every picture that reaches its library.
	if (process.versions.node === "none") return files;
	const key = JSON.stringify(Object.entries(files).map(([name, bytes]) => [name, sha256Hex(bytes)]));
	const reply = redrawn.get(key) ?? runThread(files);
	if (typeof reply === "string")
		return Object.fromEntries(Object.keys(files).map((name) => [name, `${name} could not be converted: ${reply}`]));
	redrawn.set(key, reply);
	return reply;
}
