/**
 * Worker thread that acts as a window for the lab service benchmarks: it makes the same calls as the page and reports
 * their latency.
 */
import { type MessagePort, parentPort } from "node:worker_threads";
import type { CallName, CallReply, CallRequest } from "../../src/contract/calls.ts";
import { LabClient } from "../../src/contract/client.ts";

export interface WindowTask {
	readonly port: MessagePort;
	/** The workload to measure. */
	readonly work:
		| { readonly kind: "open"; readonly session: string; readonly seekCount: number }
		| { readonly kind: "run"; readonly durationMs: number; readonly servers: number }
		/** Queries a watched run while `otherRunCount` other runs execute at full speed. */
		| { readonly kind: "contended"; readonly otherRunCount: number; readonly queryCount: number };
}

/** Latencies in milliseconds and counts, by name. The names depend on the workload. */
export interface ClientMetrics {
	readonly [name: string]: number;
}

const parent = parentPort;
if (parent === null) throw new Error("this module must run in a worker thread");

parent.once("message", ({ port, work }: WindowTask) => {
	void runWorkload(port, work).then((metrics) => {
		parent.postMessage(metrics);
		port.close();
	});
});

async function runWorkload(port: MessagePort, workload: WindowTask["work"]): Promise<ClientMetrics> {
	const client = new LabClient({
		send: (frame) => port.postMessage(frame),
		onFrame: (listener) => port.on("message", (frame: Uint8Array) => listener(frame)),
		onClose: () => {},
		close: () => {},
	});
	await client.welcome;
	if (workload.kind === "contended") return measureContendedQueries(client, workload);
	return workload.kind === "open" ? measureOpen(client, workload) : measureBusyRun(client, workload);
}

/** Times the calls with which a window opens a session, then a seek to the end, then `seekCount` scattered seeks. */
async function measureOpen(
	client: LabClient,
	{ session, seekCount }: { readonly session: string; readonly seekCount: number },
): Promise<ClientMetrics> {
	const metrics: { [name: string]: number } = {};
	let lastMs = performance.now();
	const timedCall = async <Name extends CallName>(
		label: string,
		name: Name,
		request: CallRequest<Name>,
	): Promise<CallReply<Name>> => {
		const reply = await client.call(name, request);
		const nowMs = performance.now();
		metrics[label] = nowMs - lastMs;
		lastMs = nowMs;
		return reply;
	};
	await timedCall("list", "sessions.list", {});
	const { run } = await timedCall("open", "runs.open", { session, branch: 0, salvage: false });
	await timedCall("describe", "runs.describe", { runId: run.id });
	await timedCall("view", "log.view", { runId: run.id, atUs: 0 });
	const page = {
		fromIndex: null,
		toIndex: null,
		fromUs: null,
		toUs: null,
		kinds: null,
		nodes: null,
		text: null,
		limit: 200,
		backwards: false,
	} as const;
	await timedCall("page", "log.events", { runId: run.id, ...page });
	await timedCall("density", "log.density", {
		runId: run.id,
		fromUs: 0,
		toUs: run.untilUs,
		buckets: 1_000,
		nodes: null,
	});
	metrics.openTotalMs = Object.values(metrics).reduce((sum, ms) => sum + ms, 0);
	await timedCall("fullReplayMs", "log.view", { runId: run.id, atUs: run.untilUs });
	const seekMs: number[] = [];
	// Steps of the golden ratio spread the seek targets evenly over the run.
	for (let i = 0; i < seekCount; i++) {
		const startedMs = performance.now();
		await client.call("log.view", { runId: run.id, atUs: Math.floor((run.untilUs * ((i * 0.618_034) % 1)) / 1) });
		seekMs.push(performance.now() - startedMs);
	}
	seekMs.sort((a, b) => a - b);
	metrics.medianSeekMs = seekMs[seekMs.length >> 1] as number;
	metrics.slowestSeekMs = seekMs.at(-1) as number;
	metrics.events = run.events;
	return metrics;
}

async function startBusyRun(client: LabClient, servers: number): Promise<string> {
	const { run } = await client.call("runs.start", {
		lab: "front-door",
		variant: null,
		seed: 7,
		parameters: { servers: String(servers), visitors: "1000000", ratePerSecond: "10000", cores: "16", meanWork: "5ms" },
		untilUs: 3_600_000_000,
		detail: "full",
		story: [],
		speed: "max",
		startPaused: false,
		exploreRaces: false,
		session: null,
	});
	return run.id;
}

async function measureBusyRun(
	client: LabClient,
	{ durationMs, servers }: { readonly durationMs: number; readonly servers: number },
): Promise<ClientMetrics> {
	let statusPushes = 0;
	client.on("status", () => statusPushes++);
	const runId = await startBusyRun(client, servers);
	await client.call("runs.watch", { runId: runId });
	const untilMs = performance.now() + durationMs;
	let polls = 0;
	while (performance.now() < untilMs) {
		await client.call("sessions.list", {});
		await client.call("runs.list", {});
		polls++;
		await new Promise((resolve) => setTimeout(resolve, 250));
	}
	const { run: stoppedRun } = await client.call("runs.stop", { runId: runId });
	return { statusPushes, polls, events: stoppedRun.events };
}

async function measureContendedQueries(
	client: LabClient,
	{ otherRunCount, queryCount }: { readonly otherRunCount: number; readonly queryCount: number },
): Promise<ClientMetrics> {
	const watchedRunId = await startBusyRun(client, 5);
	await client.call("runs.watch", { runId: watchedRunId });
	/** Median and maximum latency of timeline queries, in milliseconds. */
	const measureQueries = async (): Promise<readonly [median: number, longest: number]> => {
		const latenciesMs: number[] = [];
		for (let query = 0; query < queryCount; query++) {
			await new Promise((resolve) => setTimeout(resolve, 200));
			const startedMs = performance.now();
			await client.call("log.density", {
				runId: watchedRunId,
				fromUs: 0,
				toUs: 1_000_000,
				buckets: 1_000,
				nodes: null,
			});
			latenciesMs.push(performance.now() - startedMs);
		}
		latenciesMs.sort((a, b) => a - b);
		return [latenciesMs[queryCount >> 1] as number, latenciesMs.at(-1) as number];
	};
	const [aloneMedianMs, aloneMaxMs] = await measureQueries();
	const otherRunIds: string[] = [];
	for (let other = 0; other < otherRunCount; other++) otherRunIds.push(await startBusyRun(client, 5));
	const [contendedMedianMs, contendedMaxMs] = await measureQueries();
	for (const runId of [watchedRunId, ...otherRunIds]) await client.call("runs.stop", { runId: runId });
	return { aloneMedianMs, aloneMaxMs, contendedMedianMs, contendedMaxMs };
}
