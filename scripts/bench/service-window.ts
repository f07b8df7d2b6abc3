/** Worker thread that acts as a window for the lab service benchmarks: it makes the same calls as the page and reports their latency. */
import { type MessagePort, parentPort } from "node:worker_threads";
import type { CallName, CallReply, CallRequest } from "../../src/shared/contract/calls.ts";
import { LabClient } from "../../src/shared/contract/client.ts";

export interface WindowTask {
	readonly port: MessagePort;
	readonly work:
		| { readonly kind: "open"; readonly session: string; readonly seeks: number }
		| { readonly kind: "run"; readonly ms: number; readonly servers: number }
		/** Queries a watched run while `others` other runs execute at full speed. */
		| { readonly kind: "beside"; readonly others: number; readonly queries: number };
}

export interface WindowFigures {
	readonly [name: string]: number;
}

const parent = parentPort;
if (parent === null) throw new Error("the window is a thread");

parent.once("message", ({ port, work }: WindowTask) => {
	void runWorkload(port, work).then((figures) => {
		parent.postMessage(figures);
		port.close();
	});
});

async function runWorkload(port: MessagePort, work: WindowTask["work"]): Promise<WindowFigures> {
	const client = new LabClient({
		send: (frame) => port.postMessage(frame),
		onFrame: (listener) => port.on("message", (frame: Uint8Array) => listener(frame)),
		onClose: () => {},
		close: () => {},
	});
	await client.welcome;
	if (work.kind === "beside") return measureBesideOtherRuns(client, work);
	return work.kind === "open" ? measureOpen(client, work) : measureBusyRun(client, work);
}

async function measureOpen(client: LabClient, { session, seeks }: { readonly session: string; readonly seeks: number }): Promise<WindowFigures> {
	const figures: { [name: string]: number } = {};
	let lastMs = performance.now();
	const timedCall = async <Name extends CallName>(label: string, name: Name, request: CallRequest<Name>): Promise<CallReply<Name>> => {
		const reply = await client.call(name, request);
		const nowMs = performance.now();
		figures[label] = nowMs - lastMs;
		lastMs = nowMs;
		return reply;
	};
	await timedCall("list", "sessions.list", {});
	const { run } = await timedCall("open", "runs.open", { session, branch: 0, salvage: false });
	await timedCall("describe", "runs.describe", { run: run.run });
	await timedCall("view", "log.view", { run: run.run, atUs: 0 });
	const page = { fromIndex: null, toIndex: null, fromUs: null, toUs: null, kinds: null, nodes: null, text: null, limit: 200, backwards: false } as const;
	await timedCall("page", "log.events", { run: run.run, ...page });
	await timedCall("density", "log.density", { run: run.run, fromUs: 0, toUs: run.untilUs, buckets: 1_000, nodes: null });
	figures.firstAnswers = Object.values(figures).reduce((sum, ms) => sum + ms, 0);
	await timedCall("end", "log.view", { run: run.run, atUs: run.untilUs });
	const seekMs: number[] = [];
	for (let i = 0; i < seeks; i++) {
		await timedCall("look", "log.view", { run: run.run, atUs: Math.floor((run.untilUs * ((i * 0.618_034) % 1)) / 1) });
		seekMs.push(figures.look as number);
	}
	seekMs.sort((a, b) => a - b);
	figures.look = seekMs[seekMs.length >> 1] as number;
	figures.slowestLook = seekMs.at(-1) as number;
	figures.events = run.events;
	return figures;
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
	return run.run;
}

async function measureBusyRun(client: LabClient, { ms, servers }: { readonly ms: number; readonly servers: number }): Promise<WindowFigures> {
	let statuses = 0;
	client.on("status", () => statuses++);
	const started = await startBusyRun(client, servers);
	await client.call("runs.watch", { run: started });
	const untilMs = performance.now() + ms;
	let polls = 0;
	while (performance.now() < untilMs) {
		await client.call("sessions.list", {});
		await client.call("runs.list", {});
		polls++;
		await new Promise((resolve) => setTimeout(resolve, 250));
	}
	const { run: stopped } = await client.call("runs.stop", { run: started });
	return { statuses, asked: polls, events: stopped.events };
}

async function measureBesideOtherRuns(client: LabClient, { others, queries }: { readonly others: number; readonly queries: number }): Promise<WindowFigures> {
	const watched = await startBusyRun(client, 5);
	await client.call("runs.watch", { run: watched });
	/** Median and maximum latency of timeline queries, in milliseconds. */
	const measureQueries = async (): Promise<readonly [median: number, longest: number]> => {
		const latenciesMs: number[] = [];
		for (let query = 0; query < queries; query++) {
			await new Promise((resolve) => setTimeout(resolve, 200));
			const startedMs = performance.now();
			await client.call("log.density", { run: watched, fromUs: 0, toUs: 1_000_000, buckets: 1_000, nodes: null });
			latenciesMs.push(performance.now() - startedMs);
		}
		latenciesMs.sort((a, b) => a - b);
		return [latenciesMs[queries >> 1] as number, latenciesMs.at(-1) as number];
	};
	const [alone, aloneLongest] = await measureQueries();
	const started: string[] = [];
	for (let other = 0; other < others; other++) started.push(await startBusyRun(client, 5));
	const [busy, busyLongest] = await measureQueries();
	for (const runId of [watched, ...started]) await client.call("runs.stop", { run: runId });
	return { alone, aloneLongest, busy, busyLongest };
}
