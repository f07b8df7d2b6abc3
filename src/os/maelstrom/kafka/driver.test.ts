/** The clients of the workload `kafka` against servers that are plain functions. */
import { expect, test } from "vitest";
import { type Handler, runWorkload } from "../../../../test/support/programs/maelstrom-run.ts";
import { type LogStyle, logServer } from "../../../../test/support/programs/maelstrom-servers.ts";
import type { Operation } from "../history.ts";
import { listedOffsets, polledLogs } from "./replies.ts";

const allPassed = { validReplies: "passed", progress: "passed", consistent: "passed" };
const kafka = { workload: "kafka", rate: 300 };
const patient = { untilUs: 13_000_000 };
const shared = (handler: Handler) => () => handler;
const loadOf = (operations: readonly Operation[], name: string): readonly Operation[] =>
	operations.filter(({ client, phase }) => client === name && phase === "load");

test.each<LogStyle>([
	{ firstOffset: 1, uncommitted: 0 },
	{ firstOffset: 1_000, offsetStep: 7, uncommitted: -1 },
	{ messagesPerPollMax: 1 },
	{ listedAhead: 1 },
	{ isGo: true },
])("a correct server passes in the style %j", (style) => {
	const config = { ...kafka, crashClients: "100ms", availability: 1 };
	expect(runWorkload(config, shared(logServer(style)), patient).results).toEqual(allPassed);
});

test("a poll is followed by the commit of its last offsets, and the next poll goes on after them", () => {
	const load = loadOf(runWorkload({ ...kafka, crashClients: "0s" }, shared(logServer())).operations, "c1");
	const next = new Map<string, number>();
	let continuedCount = 0;
	for (const [index, { request, outcome }] of load.entries()) {
		if (request.type === "list_committed_offsets")
			for (const key of next.keys()) if (!request.keys?.includes(key)) next.delete(key);
		if (request.type !== "poll") continue;
		expect(request.offsets).toMatchObject(Object.fromEntries(next));
		continuedCount += next.size;
		const last = polledLogs(outcome).map(([key, entries]) => [key, entries.at(-1)?.[0] ?? 0] as const);
		if (last.length > 0)
			expect(load[index + 1]?.request).toEqual({ type: "commit_offsets", offsets: Object.fromEntries(last) });
		for (const [key, offset] of last) next.set(key, offset + 1);
	}
	expect(continuedCount).toBeGreaterThan(10);
});

test("only a client that crashes goes back to the committed offset of its key", () => {
	function countRestarts(crashClients: string, client: string): number {
		const config = { ...kafka, keys: 1, writesPerKey: 100_000, crashClients };
		const load = loadOf(runWorkload(config, shared(logServer({ listedAhead: -1 }))).operations, client);
		let listed: number | undefined;
		let position = 0;
		let count = 0;
		for (const { request, outcome } of load) {
			listed = listedOffsets(outcome)[0]?.[1] ?? listed;
			if (request.type !== "poll") continue;
			const from = request.offsets?.["0"] ?? 0;
			if (from < position && from === listed) count++;
			position = (polledLogs(outcome)[0]?.[1].at(-1)?.[0] ?? from - 1) + 1;
		}
		return count;
	}
	const total = (crashClients: string): number =>
		["c1", "c2", "c3"].reduce((sum, client) => sum + countRestarts(crashClients, client), 0);
	expect(total("0s")).toBe(0);
	expect(total("50ms")).toBeGreaterThan(1);
});

test("a shorter time limit gives the same requests up to its end", () => {
	const requestsOf = (timeLimit: string): readonly unknown[] =>
		runWorkload({ ...kafka, writesPerKey: 4, timeLimit }, shared(logServer()))
			.operations.filter(({ calledUs }) => calledUs < 430_000)
			.map(({ request }) => request);
	expect(requestsOf("430ms")).toEqual(requestsOf("1s"));
});

const keysOf = ({ request }: Operation): readonly string[] => Object.keys(request.offsets ?? {});

test("the first final poll of a client asks for every key that it has sent to, from offset 0", () => {
	const { operations } = runWorkload({ ...kafka, rate: 1_000, writesPerKey: 4 }, shared(logServer()));
	const sent = loadOf(operations, "c1").flatMap(({ request }) => (request.type === "send" ? [[request.key, 0]] : []));
	const poll = operations.find(
		({ client, phase, request }) => `${client} ${phase} ${request.type}` === "c1 final poll",
	);
	expect(poll?.request.offsets).toEqual(Object.fromEntries(sent));
	expect(keysOf(poll as Operation).length).toBeGreaterThan(64);
});

test("a server that does not answer the poll of all keys in time gets smaller polls, and passes", () => {
	const serve = logServer();
	const slow: Handler = (body, from) =>
		body.type === "poll" && Object.keys(body.offsets as object).length > 64 ? undefined : serve(body, from);
	const { results, operations } = runWorkload({ ...kafka, rate: 1_000, writesPerKey: 4 }, shared(slow));
	expect(results).toEqual(allPassed);
	const large = operations.filter((operation) => keysOf(operation).length > 64);
	expect(large.map(({ client }) => client).sort()).toEqual(["c1", "c2", "c3"]);
});

test("a message need only be returned by one server, and only in the end", () => {
	const serve = logServer();
	const { results } = runWorkload(
		kafka,
		({ id, every }) => {
			let isReady = false;
			every(8_000_000, () => {
				isReady = id === "n2";
			});
			return (body, from) => (body.type === "poll" && !isReady ? { msgs: {} } : serve(body, from));
		},
		patient,
	);
	expect(results).toEqual(allPassed);
});

test("a server that returns no messages fails, unless the run ends before the clients give up", () => {
	const silent = () => {
		const serve = logServer();
		return shared((body, from) => (body.type === "poll" ? { msgs: {} } : serve(body, from)));
	};
	expect(runWorkload(kafka, silent(), patient).results.consistent).toMatch(/never arrived.* (\d+) of \1 acknowledged/);
	expect(runWorkload(kafka, silent(), { untilUs: 11_000_000 }).results.consistent).toBe("undecided");
});

test("a check that the final polls cannot decide names the poll that failed", () => {
	const serve = logServer();
	const { invariants } = runWorkload(
		kafka,
		shared((body, from) => (body.type === "poll" ? undefined : serve(body, from))),
	);
	expect(invariants.find(({ name }) => name === "maelstrom.consistent")?.undecided).toMatch(
		/^the final polls have not reached \d+ acknowledged messages: the poll request from c\d to n\d at .* no reply/,
	);
});

test("keys that a server makes up are only text", () => {
	const reply = '{"type":"poll_ok","in_reply_to":ID,"msgs":{"__proto__":[[0,1]],"constructor":[]}}';
	const serve = logServer();
	const { results } = runWorkload(
		kafka,
		shared((body, from) => (body.type === "poll" ? reply : serve(body, from))),
	);
	expect(results.consistent).toMatch(/^key "__proto__" has a message that no client had sent/);
});
