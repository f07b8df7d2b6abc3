/**
 * One-way throughput of 64-byte frames between two threads: our ring buffer against `postMessage` and the ringbuf.js package. Run
 * alone: `node scripts/bench/ring.ts`.
 */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { type BenchResult, median, printResult, rounded } from "./result.ts";
import type { PeerTask } from "./ring-peer.ts";
import { expectedSum, makeMemory, makeObject, produce, type Transport } from "./ring-transports.ts";

const repetitions = 5;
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
	const rates: { readonly [W in AnyTransport]: number[] } = { ring: [], ringbuf: [], ringbufBatched: [], postMessage: [] };
	for (let repetition = 0; repetition < repetitions; repetition++)
		for (const transport of transports) rates[transport].push(await measure(peer, transport, frameCounts[transport]));
	await peer.terminate();
	const ringSpeedupOver = (transport: AnyTransport): number => rounded(median(rates.ring.map((rate, index) => rate / (rates[transport][index] as number))));
	const metrics = {
		ringOverPostMessage: ringSpeedupOver("postMessage"),
		ringOverRingbuf: ringSpeedupOver("ringbuf"),
		ringOverRingbufBatched: ringSpeedupOver("ringbufBatched"),
	};
	const millions = transports.map((transport) => `${transport} ${rounded(median(rates[transport]) / 1e6)}`).join(", ");
	return {
		name: "ring",
		metrics,
		target: "15x postMessage, 1x ringbuf.js",
		isTargetMet: metrics.ringOverPostMessage >= 15 && metrics.ringOverRingbuf >= 1,
		note: `million frames of 64 bytes per second: ${millions}; medians of ${repetitions} interleaved repetitions; the ring publishes every 64 frames; ringbufBatched passes 64 frames per call to ringbuf.js, without frame boundaries`,
	};
}

if (import.meta.main) printResult(await benchRing());
