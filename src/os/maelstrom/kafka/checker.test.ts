/** The checker's sentences, and its verdicts against a search for a log that explains all replies. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Outcome, ReplyValue, RequestBody } from "../fact-names.ts";
import type { Operation } from "../history.ts";
import { KafkaChecker } from "./checker.ts";
import { type LogEntry, listedOffsets, polledLogs, sentOffset } from "./replies.ts";

/** A request to the key "k". It lasts from `start` to `end`, by default in the second of its position. */
interface Call {
	readonly request: RequestBody;
	readonly outcome: Outcome;
	readonly client?: string;
	readonly start?: number;
	readonly end?: number;
	readonly isFinal?: boolean;
}

const ok = (value: ReplyValue): Outcome => ({ kind: "ok", value });
const send = (msg: number, result: number | "failed" | "unknown"): Call => ({
	request: { type: "send", key: "k", msg },
	outcome: typeof result === "number" ? ok(result) : { kind: result, code: 11, problem: "got error 11" },
});
const poll = (from: number, ...entries: readonly LogEntry[]): Call => ({
	request: { type: "poll", offsets: { k: from } },
	outcome: ok({ msgs: [["k", entries]] }),
});
const commit = (k: number): Call => ({ request: { type: "commit_offsets", offsets: { k } }, outcome: ok(null) });
const list = (offset: number): Call => ({
	request: { type: "list_committed_offsets", keys: ["k"] },
	outcome: ok({ offsets: [["k", offset]] }),
});
const finalAt = (start: number, call: Call): Call => ({ ...call, start, isFinal: true });

function check(calls: readonly Call[]): string {
	const checker = new KafkaChecker();
	const events = calls.flatMap((call, index) => {
		const { request, client = "c1", start = index + 1, end = start + 0.5 } = call;
		const operation: Operation = {
			client,
			server: "n0",
			phase: call.isFinal ? "final" : "load",
			request,
			calledUs: start * 1_000_000,
			completedUs: end * 1_000_000,
			outcome: null,
		};
		return [
			{ at: start, operation, outcome: null },
			{ at: end, operation, outcome: call.outcome },
		];
	});
	for (const { operation, outcome } of events.sort((a, b) => a.at - b.at)) {
		operation.outcome = outcome;
		const problem = checker.onOperation(operation);
		if (problem !== null) return problem;
	}
	const operations = events.filter(({ outcome }) => outcome === null).map(({ operation }) => operation);
	return checker.end(operations) ?? (checker.undecided() === null ? "passed" : `undecided: ${checker.undecided()}`);
}

const sent = "c1's send to n0 at 1 s got offset 0 for message 7";

test.each<readonly [readonly Call[], string]>([
	[[send(7, 0), send(8, 5), poll(0), poll(0, [0, 7]), list(0), poll(1, [5, 8]), commit(0), list(5)], "passed"],
	[[send(7, "unknown"), send(8, "unknown"), send(9, 2), poll(0, [2, 9], [3, 7])], "passed"],
	[[send(7, "failed")], "undecided: no send has succeeded"],
	[
		[send(7, 0), finalAt(20, poll(0)), finalAt(29, poll(0))],
		"undecided: the final polls have not reached 1 acknowledged message before the end of the run",
	],
	[
		[send(7, 0), finalAt(20, poll(0)), finalAt(30, poll(0))],
		`a message of key "k" never arrived: ${sent}, but c1's poll to n0 at 30 s still got nothing from offset 0 on. No poll returned 1 of 1 acknowledged message`,
	],
	[
		[send(7, 0), send(8, 0)],
		`offset 0 of key "k" has two messages: ${sent}, but c1's send to n0 at 2 s got offset 0 for message 8`,
	],
	[
		[send(7, 0), poll(1, [1, 7])],
		`message 7 of key "k" has two offsets: ${sent}, but c1's poll to n0 at 2 s returned message 7 at offset 1`,
	],
	[
		[send(7, 4), send(8, 3)],
		`the offsets of key "k" went backwards: c1's send to n0 at 1 s got offset 4 for message 7, and then c1's send to n0 at 2 s got offset 3 for message 8`,
	],
	[
		[send(7, 0), poll(1, [0, 7])],
		`a poll of key "k" went backwards: c1's poll to n0 at 2 s asked for offset 1, but got offset 0`,
	],
	[
		[send(7, 0), poll(0, [0, 7], [0, 7])],
		`a poll of key "k" went backwards: c1's poll to n0 at 2 s returned offset 0 after offset 0`,
	],
	[
		[send(7, 0), send(8, 1), poll(0, [1, 8])],
		`a message of key "k" is lost: ${sent}, but no poll returned it, and c1's poll to n0 at 3 s asked for offset 0 and got the messages from offset 1 on`,
	],
	[
		[send(7, 0), send(8, 1), send(9, 2), poll(0, [0, 7], [2, 9]), poll(1, [1, 8])],
		`a poll skipped a message of key "k": c1's poll to n0 at 4 s jumped from offset 0 to 2, but c1's send to n0 at 2 s got offset 1 for message 8`,
	],
	[
		[send(7, "failed"), poll(0, [0, 7])],
		`key "k" has a message that was refused: c1's poll to n0 at 2 s returned message 7 at offset 0, but the send request from c1 to n0 at 1 s got error 11, which promises that it had no effect`,
	],
	[
		[send(7, 0), poll(0, [0, '"7"'])],
		`key "k" has a message that no client had sent to it by 2.5 s: c1's poll to n0 at 2 s returned message "7" at offset 0; the clients send only integers`,
	],
	[
		[send(7, 0), list(1)],
		`the committed offset of key "k" is too high: c1's list_committed_offsets to n0 at 2 s returned 1, but no client had committed an offset. A consumer that starts there misses a message: ${sent}`,
	],
])("the verdict names the requests (%#)", (calls, verdict) => {
	expect(check(calls)).toBe(verdict);
});

const offsetCount = 5;
type TimedCall = Required<Omit<Call, "isFinal">>;

/** Whether every reply could have come from this log. */
function isExplainedBy(log: readonly LogEntry[], calls: readonly TimedCall[]): boolean {
	const offsetOf = (message: unknown): number | undefined => log.find((entry) => entry[1] === message)?.[0];
	return calls.every(({ request, outcome, client, end }) => {
		const begun = calls.filter(({ start }) => start < end);
		if (request.type === "send") {
			const offset = sentOffset(outcome);
			if (offset === null) return outcome.kind === "unknown" || offsetOf(request.msg) === undefined;
			const own = calls.filter((other) => other.client === client && other.end < end);
			return offsetOf(request.msg) === offset && own.every((other) => (sentOffset(other.outcome) ?? -1) < offset);
		}
		const entries = polledLogs(outcome)[0]?.[1] ?? [];
		const expected = log.filter(([offset]) => offset >= (request.offsets?.k ?? 0)).slice(0, entries.length);
		const commits = begun.filter((other) => other.request.type === "commit_offsets");
		const isCommitted = (offset: number): boolean => commits.some((other) => (other.request.offsets?.k ?? 0) >= offset);
		return (
			String(entries) === String(expected) &&
			entries.every(([, message]) => begun.some((other) => other.request.msg === message)) &&
			listedOffsets(outcome).every(([, listed]) => log.every(([offset]) => offset >= listed || isCommitted(offset)))
		);
	});
}

/** Every log in which each of the messages has one offset or none. */
function allLogs(messages: readonly number[], offset = 0): readonly (readonly LogEntry[])[] {
	if (offset === offsetCount) return [[]];
	const withMessage = messages.flatMap((message) =>
		allLogs(
			messages.filter((other) => other !== message),
			offset + 1,
		).map((rest) => [[offset, message] as const, ...rest]),
	);
	return [...allLogs(messages, offset + 1), ...withMessage];
}

const messages = [1, 2, 3];
const logs = allLogs(messages);
const anyOffset = fc.nat(offsetCount - 1);

/** Replies that mostly follow one log, so that many histories are valid and the others have few mistakes. */
function callsAround(log: readonly LogEntry[]): fc.Arbitrary<readonly Call[]> {
	const mostly = <Value>(usual: fc.Arbitrary<Value>, other: fc.Arbitrary<Value>) =>
		fc.oneof({ arbitrary: usual, weight: 7 }, other);
	const anyResult = fc.oneof(anyOffset, fc.constantFrom("failed" as const, "unknown" as const));
	const sends = messages.map((message) => {
		const offset = log.find((entry) => entry[1] === message)?.[0];
		return mostly(fc.constant(offset ?? ("failed" as const)), anyResult).map((result) => send(message, result));
	});
	const anyEntries = fc.oneof(fc.subarray([...log]), fc.array(fc.tuple(anyOffset, fc.nat(3)), { maxLength: 2 }));
	const polls = fc.tuple(anyOffset, fc.nat(3)).chain(([from, length]) => {
		const entries = fc.constant(log.filter(([offset]) => offset >= from).slice(0, length));
		return mostly<readonly LogEntry[]>(entries, anyEntries).map((returned) => poll(from, ...returned));
	});
	const other = fc.oneof(polls, polls, anyOffset.map(commit), anyOffset.map(list));
	return fc.tuple(fc.tuple(...sends), fc.array(other, { minLength: 1, maxLength: 4 })).map((parts) => parts.flat());
}

const histories = fc
	.tuple(
		fc.constantFrom(...logs).chain(callsAround),
		fc.array(fc.tuple(fc.nat(3), fc.nat(6), fc.nat(3)), { minLength: 7, maxLength: 7 }),
	)
	.map(([calls, timings]) =>
		calls.map((call, index): TimedCall => {
			const [client = 0, delay = 0, duration = 0] = timings[index] ?? [];
			// The fractions keep all times apart.
			const start = index + delay + index / 100;
			return { ...call, client: `c${client}`, start, end: start + duration + 0.5 };
		}),
	);

test("a history fails exactly if no log explains it", async () => {
	const samples = await fc.sample(histories, { seed: 1, numRuns: 3_000 });
	const verdicts = samples.map((calls) => {
		const verdict = check(calls);
		const isValid = logs.some((log) => isExplainedBy(log, calls));
		expect(/^(passed|undecided)/.test(verdict), `${verdict}: ${JSON.stringify(calls)}`).toBe(isValid);
		return verdict;
	});
	const kinds = [
		"passed",
		"two messages",
		"two offsets",
		"offsets of .* backwards",
		"poll of .* backwards",
		"is lost",
		"skipped",
		"refused",
		"no client had sent",
		"too high",
	];
	expect(kinds.filter((kind) => !verdicts.some((verdict) => new RegExp(kind).test(verdict)))).toEqual([]);
});
