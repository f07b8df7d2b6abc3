/**
 * One-way throughput of 64-byte frames between two threads: our ring buffer against `postMessage` and the ringbuf.js
 * package.
 */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { type BenchResult, rounded } from "./result.ts";
import type { PeerTask } from "./ring-peer.ts";
import { expectedSum, makeMemory, makeObject, produce, type Transport } from "./ring-transports.ts";

/** Enough frames for about a third of a second per transport. */
const frameCounts = { ring: 6_400_000, ringbuf: 1_600_000, ringbufBatched: 3_200_000, postMessage: 100_000 } as const;
type AnyTransport = keyof typeof frameCounts;
const transports: readonly AnyTransport[] = ["ring", "postMessage", "ringbuf", "ringbufBatched"];

/** @returns frames per second */
async function measure(peer: Worker, transport: AnyTransport, frames: number): Promise<number> {
	const memory = transport === "postMessage" ? null : makeMemory(transport);
	const startedMs = performance.now();
	peer.postMessage({ transport, memory, frames } satisfies PeerTask);
	if (memory === null) for (let frame = 0; frame < frames; frame++) peer.postMessage(makeObject(frame));
	else produce(transport as Transport, memory, frames);
	const [sum] = (await once(peer, "message")) as [number];
	const elapsedMs = performance.now() - startedMs;
	if (sum !== expectedSum(frames)) throw new Error(`${transport} lost or changed words`);
	return (frames / elapsedMs) * 1_000;
}

export async function benchRing(): Promise<BenchResult> {
	const peer = new Worker(new URL("./ring-peer.ts", import.meta.url));
	await once(peer, "online");
	for (const transport of transports) await measure(peer, transport, frameCounts[transport]);
	const rates = { ring: 0, ringbuf: 0, ringbufBatched: 0, postMessage: 0 };
	for (const transport of transports) rates[transport] = await measure(peer, transport, frameCounts[transport]);
	await peer.terminate();
	const metrics = {
		ringOverPostMessage: rounded(rates.ring / rates.postMessage),
		ringOverRingbuf: rounded(rates.ring / rates.ringbuf),
		ringOverRingbufBatched: rounded(rates.ring / rates.ringbufBatched),
	};
	const millions = transports.map((transport) => `${transport} ${rounded(rates[transport] / 1e6)}`).join(", ");
	return {
		name: "ring",
		metrics,
		target: "15x postMessage, 1x ringbuf.js",
		isTargetMet: metrics.ringOverPostMessage >= 15 && metrics.ringOverRingbuf >= 1,
		note: `million frames of 64 bytes per second: ${millions}; the ring publishes every 64 frames; ringbufBatched passes 64 frames per call to ringbuf.js, without frame boundaries`,
	};
}
