/**
 * Responsiveness of the lab service: time to open a session of a million events, time to seek in it, and the longest
 * event loop stall while a run executes at full speed. A seek replays events from the nearest cached state; the first
 * seek to the end has to replay them all.
 */

import { join } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { MessageChannel, Worker } from "node:worker_threads";
import { LabService } from "../../src/main/lab-service/lab-service.ts";
import { runLab, withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";
import type { ClientMetrics, WindowTask } from "./service-window.ts";

const openSecondsMax = 2;
const stallMsMax = 50;
const runMs = 15_000;
const seekCount = 100;
const delayResolutionMs = 5;

/**
 * Measures the longest stretch of this thread's CPU time between two timer ticks. Unlike event loop delay, it excludes
 * load from other processes.
 */
class BusyMeter {
	#longestMs = 0;
	#lastCpu = process.threadCpuUsage();
	readonly #timer: NodeJS.Timeout;

	constructor() {
		this.#timer = setInterval(() => this.#sample(), delayResolutionMs);
	}

	#sample(): void {
		const { user, system } = process.threadCpuUsage(this.#lastCpu);
		this.#lastCpu = process.threadCpuUsage();
		this.#longestMs = Math.max(this.#longestMs, (user + system) / 1_000);
	}

	stop(): number {
		clearInterval(this.#timer);
		this.#sample();
		return this.#longestMs;
	}
}

interface Measurement {
	readonly clientMetrics: ClientMetrics;
	/** Maximum event loop delay, in wall time. `p99Ms` is its 99th percentile. */
	readonly stallMs: number;
	readonly p99Ms: number;
	/** Longest event loop turn, in this thread's CPU time. */
	readonly busyMs: number;
	/** Summed over all threads, including the window thread. */
	readonly cpuMs: number;
}

export async function measure(
	libraryFolder: string,
	work: WindowTask["work"],
	executor: "threads" | "inline" = "threads",
): Promise<Measurement> {
	const service = new LabService({
		host: {
			name: "web",
			appVersion: "0.0.0",
			download: async () => ({ kind: "cancelled" }),
		},
		libraryFolder,
		executor,
	});
	const { port1, port2 } = new MessageChannel();
	const connection = service.connect({
		send: (frame) => port1.postMessage(frame),
		backlogBytes: () => 0,
		close: () => {},
	});
	port1.on("message", (frame: Uint8Array) => connection.receive(frame));
	const windowThread = new Worker(new URL("./service-window.ts", import.meta.url));
	const delay = monitorEventLoopDelay({ resolution: delayResolutionMs });
	const busy = new BusyMeter();
	delay.enable();
	const cpu = process.cpuUsage();
	windowThread.postMessage({ port: port2, work } satisfies WindowTask, [port2]);
	const clientMetrics = await new Promise<ClientMetrics>((resolve, reject) =>
		windowThread.once("message", resolve).once("error", reject),
	);
	delay.disable();
	const { user, system } = process.cpuUsage(cpu);
	const measured = {
		clientMetrics,
		cpuMs: (user + system) / 1_000,
		stallMs: delay.max / 1e6 - delayResolutionMs,
		p99Ms: delay.percentile(99) / 1e6 - delayResolutionMs,
		busyMs: busy.stop(),
	};
	port1.close();
	await windowThread.terminate();
	await service.close();
	return measured;
}

const millionEventsArgs = [
	"front-door",
	"--executor",
	"inline",
	"--set",
	"servers=10",
	"--set",
	"visitors=1000000",
	"--set",
	"ratePerSecond=5000",
	"--set",
	"cores=16",
];

export async function benchService(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const recorded = await runLab([
			...millionEventsArgs,
			"--until",
			"14s",
			"--save",
			join(folder, "million.quorate"),
			"--detail",
			"full",
		]);
		const opened = await measure(folder, { kind: "open", session: "million", seekCount });
		const threaded = await measure(folder, { kind: "run", durationMs: runMs, servers: 50 });
		// Inline produces more events and state updates per second, because it does not wait for fifty threads to be
		// scheduled.
		const inline = await measure(folder, { kind: "run", durationMs: runMs, servers: 50 }, "inline");
		const worst = (metric: "stallMs" | "p99Ms" | "busyMs"): number => Math.max(threaded[metric], inline[metric]);
		const {
			openTotalMs = Number.NaN,
			fullReplayMs,
			medianSeekMs,
			slowestSeekMs,
			...openCallMetrics
		} = opened.clientMetrics;
		const formatMetrics = (clientMetrics: ClientMetrics): string =>
			Object.entries(clientMetrics)
				.map(([name, value]) => `${name} ${Math.round(value)}`)
				.join(", ");
		return {
			name: "service",
			metrics: {
				openSeconds: rounded(openTotalMs / 1_000),
				slowestSeekOverFullReplay: rounded((slowestSeekMs ?? Number.NaN) / (fullReplayMs ?? Number.NaN)),
				stallMs: rounded(worst("stallMs")),
				stallP99Ms: rounded(worst("p99Ms")),
				longestBusyMs: rounded(worst("busyMs")),
			},
			target: `a session of a million events opens within ${openSecondsMax} s; no event loop turn of the service over ${stallMsMax} ms during a run at full speed`,
			isTargetMet: openTotalMs < openSecondsMax * 1_000 && worst("busyMs") < stallMsMax && opened.busyMs < stallMsMax,
			note: [
				`${recorded.events} events; milliseconds: ${formatMetrics(openCallMetrics)}; full replay ${Math.round(fullReplayMs ?? 0)}, median seek ${Math.round(medianSeekMs ?? 0)}, slowest of ${seekCount} ${Math.round(slowestSeekMs ?? 0)}`,
				`opening and ${seekCount} seeks: ${Math.round(opened.cpuMs)} ms of total CPU time, longest busy ${rounded(opened.busyMs)} ms, stall ${rounded(opened.stallMs)} ms, p99 ${rounded(opened.p99Ms)} ms`,
				...[threaded, inline].map(
					({ busyMs, stallMs, p99Ms, clientMetrics }, index) =>
						`${runMs / 1_000} s of 50 servers ${index === 0 ? "with threads" : "inline"}: longest busy ${rounded(busyMs)} ms CPU, stall ${rounded(stallMs)} ms wall, p99 ${rounded(p99Ms)} ms; ${formatMetrics(clientMetrics)}`,
				),
			].join("; "),
		};
	});
}
