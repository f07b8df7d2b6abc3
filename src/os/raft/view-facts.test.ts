/** What a server publishes for the window: only changes. */
import { beforeEach, expect, test } from "vitest";
import type { NodeContext } from "../../core/node-api.ts";
import type { RaftOptions } from "./types.ts";
import { ViewFacts } from "./view-facts.ts";

const options = { electionUs: 100_000, heartbeatUs: 20_000 } as RaftOptions;
const follower = {
	role: "follower",
	term: 2,
	vote: "b",
	leader: "b",
	votes: [],
	quorum: 2,
	wakeUs: 150_000,
	progress: () => [],
} as const;
const leader = {
	...follower,
	role: "leader",
	vote: "a",
	leader: "a",
	votes: ["a", "b"],
	wakeUs: 20_000,
	progress: () => [{ node: "b", match: 4, next: 5 }],
} as const;

let nowUs = 0;
let stated: (readonly [name: string, value: unknown])[] = [];
let silence: { delayUs: number | null; action: () => void } = { delayUs: null, action: () => {} };
let viewFacts: ViewFacts;

beforeEach(() => {
	nowUs = 0;
	stated = [];
	const context = {
		monoUs: () => nowUs,
		fact: (name: string, value: unknown) => void stated.push([name, value]),
		alarm: (_name: string, action: () => void) => {
			silence = { delayUs: null, action };
			return {
				set: (delayUs: number) => {
					silence.delayUs = delayUs;
				},
				stop: () => {
					silence.delayUs = null;
				},
				isSet: false,
			};
		},
	};
	viewFacts = new ViewFacts(context as unknown as NodeContext, options);
});

test("an unchanged server publishes nothing", () => {
	viewFacts.show(follower);
	viewFacts.show({ ...follower, wakeUs: 160_000 });
	expect(stated.map(([name]) => name)).toEqual(["raft.server"]);
});

test("a leader's progress is published at most once per heartbeat, and removed when it is no longer the leader", () => {
	const marks = (match: number) => ({ ...leader, progress: () => [{ node: "b", match, next: match + 1 }] });
	viewFacts.show(marks(4));
	viewFacts.show(marks(5));
	nowUs = 20_000;
	viewFacts.show(marks(6));
	viewFacts.show(follower);
	expect(stated.filter(([name]) => name === "raft.marks").map(([, value]) => value)).toEqual([
		{ followers: [["b", 4, 5]] },
		{ followers: [["b", 6, 7]] },
		{ gone: true },
	]);
});

test("a long silence is published with the time that is left, and removed at the next message", () => {
	viewFacts.show(follower);
	expect(silence.delayUs).toBe(100_000);
	nowUs = 100_000;
	silence.action();
	viewFacts.show({ ...follower, wakeUs: 250_000 });
	expect(stated.slice(1)).toEqual([
		["raft.waiting", { inUs: 50_000 }],
		["raft.waiting", { gone: true }],
	]);
	viewFacts.show(leader);
	expect(silence.delayUs).toBeNull();
});
