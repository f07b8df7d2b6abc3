/** Consumer thread of the ring buffer benchmark. */
import { parentPort } from "node:worker_threads";
import { consume, type makeObject, sumObject, type Transport } from "./ring-transports.ts";

export interface PeerTask {
	readonly transport: Transport | "postMessage";
	readonly memory: SharedArrayBuffer | null;
	readonly frames: number;
}

let framesLeft = 0;
let sum = 0;

parentPort?.on("message", (message: PeerTask | ReturnType<typeof makeObject>) => {
	if ("frames" in message) {
		if (message.transport === "postMessage" || message.memory === null) {
			framesLeft = message.frames;
			sum = 0;
		} else parentPort?.postMessage(consume(message.transport, message.memory, message.frames));
		return;
	}
	sum = (sum + sumObject(message)) | 0;
	if (--framesLeft === 0) parentPort?.postMessage(sum);
});
