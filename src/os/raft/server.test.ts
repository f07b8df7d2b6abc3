/** Servers on nodes: members that are added and removed with commands, a wiped disk, a compacted log. */
import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { runStore, type StoreLab, storePlan, violationsOf } from "../../../test/support/services/store-run.ts";
import type { RaftMessage } from "./types.ts";

function run(lab: StoreLab) {
	const list = new EventList(storePlan(lab));
	const outcome = runStore(lab, 9, list);
	expect(violationsOf(outcome)).toEqual([]);
	return { ...outcome, list, answers: list.of("answered").map(({ node, body }) => `${node}: ${body}`) };
}

const second = 1_000_000;
/** Asks all servers, because only the leader acts. */
const askAll = (atUs: number, servers: number, line: string) =>
	Array.from({ length: servers }, (_, i) => [atUs, `ask s${i + 1} "${line}"`] as const);
const load = { clients: 2, think: "30ms", lasts: "9s", patience: "3s", requests: 100_000 };

describe("members", () => {
	test("a fourth server becomes a learner, then a voter, and replaces one that is removed", () => {
		const { inspect, list } = run({
			servers: 4,
			store: { voters: ["s1", "s2", "s3"], compactEntries: 40 },
			load,
			untilUs: 10 * second,
			story: [
				...askAll(2 * second, 4, "learner s4"),
				...askAll(3 * second, 4, "voter s4"),
				...askAll(4 * second, 4, "remove s1"),
				[5 * second, "crash s1"],
				[6 * second, "crash s2"],
			],
		});
		expect(inspect("s3").members).toEqual({ voters: ["s2", "s3", "s4"], learners: [] });
		expect(inspect("s4")).toMatchObject({ members: inspect("s3").members, version: inspect("s3").version });
		const late = list
			.of("spanFinished", "c1")
			.filter(({ fields, atUs }) => fields.name === "store-load.request" && atUs > 7 * second);
		expect(late.length).toBeGreaterThan(20);
		expect(late.every(({ fields }) => fields.status === "ok")).toBe(true);
	});

	test("leadership moves to the server that the command names", () => {
		const { inspect, answers } = run({
			load,
			untilUs: 10 * second,
			story: [...askAll(2 * second, 3, "transfer s2"), ...askAll(4 * second, 3, "transfer s3")],
		});
		expect(inspect("s3").role).toBe("leader");
		expect(answers.filter((answer) => answer.endsWith("handed over to s3"))).toEqual([
			"s2: leadership is being handed over to s3",
		]);
	});

	test("a server answers unknown commands with a list of the known ones", () => {
		const { answers } = run({
			load,
			untilUs: 5 * second,
			story: [[2 * second, 'ask s1 "sing"'], ...askAll(3 * second, 3, "learner nobody")],
		});
		expect(answers[0]).toBe("s1: unknown command; use members, learner NODE, voter NODE, remove NODE or transfer NODE");
		expect(answers[1]).toBe('s1: unknown node "nobody"');
	});
});

describe("a wiped disk", () => {
	test("excludes its server from elections until it is removed and added again", () => {
		const story = [
			[2 * second, "crash s1"],
			[2 * second + 1, "wipe s1"],
			[2 * second + 2, "restart s1"],
		] as const;
		const wiped = run({ load, untilUs: 5 * second, story });
		expect(wiped.inspect("s1")).toMatchObject({
			role: "follower",
			hasLostDisk: true,
			version: wiped.inspect("s2").version,
		});
		// The wiped server does not count, so there is no majority.
		const alone = run({
			load,
			untilUs: 8 * second,
			story: [...story, [4 * second, "crash s2"], [4 * second, "crash s3"], [6 * second, "restart s3"]],
		});
		expect([alone.inspect("s1").role, alone.inspect("s3").role]).not.toContain("leader");
		const restarted = run({
			load,
			untilUs: 10 * second,
			story: [
				...story,
				...askAll(4 * second, 3, "remove s1"),
				...askAll(5 * second, 3, "voter s1"),
				[7 * second, "crash s2"],
			],
		});
		expect(restarted.inspect("s1")).toMatchObject({
			hasLostDisk: false,
			members: { voters: ["s1", "s2", "s3"], learners: [] },
		});
		expect([restarted.inspect("s1").role, restarted.inspect("s3").role]).toContain("leader");
	});
});

test("a leader with an overloaded processor loses its role", () => {
	const leadersAt = (work: string): number => {
		const { list } = run({ store: { work }, load: { ...load, clients: 1 }, untilUs: 4 * second });
		return list.of("factStated").filter(({ fields }) => fields.name === "raft.leader").length;
	};
	// Its heartbeats wait for the processor: for 10 ms, then for longer than an election timeout.
	expect(leadersAt("5ms")).toBe(1);
	expect(leadersAt("400ms")).toBeGreaterThan(1);
});

test("the log is compacted when it grows, and a server that was down for long receives a snapshot in pieces", () => {
	const { inspect, list } = run({
		store: { compactEntries: 20 },
		load: { ...load, clients: 1, think: "60ms", valueBytes: 90_000, keys: 4, readRatio: 0 },
		untilUs: 6 * second,
		story: [
			[1 * second, "crash s3"],
			[3.5 * second, "restart s3"],
		],
	});
	const pieces = list.of("messageSent").filter(({ fields }) => fields.name === "raft.snapshot");
	expect(pieces.length).toBeGreaterThan(1);
	expect(inspect("s3")).toMatchObject({ version: inspect("s1").version, commit: inspect("s1").commit });
	for (const name of ["s1", "s2", "s3"])
		expect(Number(inspect(name).lastIndex) - Number(inspect(name).snapshotIndex)).toBeLessThanOrEqual(21);
});

test("a vote or an entry is on the disk before any message depends on it (thesis 3.8)", () => {
	const { list } = run({ load: { ...load, lasts: "1500ms" }, untilUs: 2 * second, syncUs: 30_000 });
	const sent = new Map(list.of("messageSent").map(({ node, fields, body }) => [`${node} ${fields.sequence}`, body]));
	let promised = 0;
	for (const node of ["s1", "s2", "s3"]) {
		/** What it was asked to store: a vote in this term, entries up to this index; and how much of that is synced. */
		const asked = { term: 0, index: 0 };
		let synced = { ...asked };
		for (const { kind, fields, node: at, body } of list.events) {
			if (at !== node) continue;
			if (kind === "diskSynced") synced = { ...asked };
			else if (kind === "messageDelivered") {
				const message = sent.get(`${fields.from} ${fields.sequence}`) as RaftMessage | null;
				if (message?.kind === "vote") asked.term = Math.max(asked.term, message.term);
				else if (message?.kind === "append")
					asked.index = Math.max(asked.index, ...message.entries.map(({ index }) => index));
			} else if (kind === "messageSent") {
				const message = body as RaftMessage | null;
				const isVote = message?.kind === "voteReply" && message.granted;
				const isCopy = message?.kind === "appendReply" && message.ok;
				if (isVote) expect(message.term, `${node} votes before its disk has it`).toBeLessThanOrEqual(synced.term);
				if (isCopy)
					expect(message.index, `${node} acknowledges entries before its disk has them`).toBeLessThanOrEqual(
						synced.index,
					);
				if (isVote || isCopy) promised++;
			}
		}
	}
	expect(promised).toBeGreaterThan(20);
});
