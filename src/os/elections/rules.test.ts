/**
 * The rules of both algorithms from their papers, for one member at a time. For numbers of messages see
 * elections.test.ts.
 */
import { describe, expect, test } from "vitest";
import { BullyElection } from "./bully.ts";
import type { ElectionCore, ElectionMessageKind, ElectionOptions } from "./election.ts";
import { RingElection } from "./ring-election.ts";

/** A member of `members` with its messages and actions. Its identity is its number plus one. */
function member(make: (options: ElectionOptions) => ElectionCore, me: number, members: number) {
	const did: string[] = [];
	const core = make({
		...{ me, members, identity: me + 1, mistake: "none" },
		port: {
			send: (to, { kind, identity, round }) =>
				did.push(`${kind} ${identity} of round ${round}${to === null ? "" : ` to ${to}`}`),
			await: (what) => did.push(`awaits ${what}`),
			stopWaiting: () => {},
			won: () => did.push("wins"),
			settled: () => {},
		},
	});
	const doing = (act: () => void): readonly string[] => {
		did.length = 0;
		act();
		return [...did];
	};
	const onHearing = (
		from: number,
		kind: ElectionMessageKind,
		round: number,
		identity: number,
		hops = 1,
	): readonly string[] => doing(() => core.receive(from, { kind, round, identity, hops }));
	return { core, onHearing, onTimeout: () => doing(() => core.timeout()), onStart: () => doing(() => core.start()) };
}

/** @source Chang and Roberts (1979), the rules of a process that receives a number */
describe("Chang and Roberts", () => {
	const third = () => member((options) => new RingElection(options), 2, 5);

	test("a member that starts an election marks itself and sends its identity", () => {
		const { onStart, core } = third();
		expect(onStart()).toEqual(["awaits coordinator", "election 3 of round 1"]);
		expect(core.isElecting).toBe(true);
	});

	test("a larger identity is forwarded", () => {
		expect(third().onHearing(1, "election", 1, 5)).toEqual(["awaits coordinator", "election 5 of round 1"]);
	});

	test("a smaller identity is discarded, and replaced by the own one if that was not sent yet", () => {
		const { onHearing } = third();
		expect(onHearing(1, "election", 1, 2)).toEqual(["awaits coordinator", "election 3 of round 1"]);
		expect(onHearing(1, "election", 1, 1)).toEqual([]);
	});

	test("a member that receives its own identity has won and announces it", () => {
		const { onStart, onHearing, core } = third();
		onStart();
		expect(onHearing(1, "election", 1, 3)).toEqual(["wins", "coordinator 3 of round 1"]);
		expect(core.leader).toBe(3);
	});

	test("all members except the winner forward the announcement, which ends the election for them", () => {
		const { onStart, onHearing, core } = third();
		onStart();
		expect(onHearing(1, "coordinator", 1, 5, 2)).toEqual(["coordinator 5 of round 1"]);
		expect([core.leader, core.isElecting]).toEqual([5, false]);
		expect(onHearing(1, "coordinator", 1, 3)).toEqual([]);
	});

	test("an announcement stops after one round, even if its sender has crashed", () => {
		expect(third().onHearing(1, "coordinator", 1, 5, 5)).toEqual([]);
	});
});

/** @source Garcia-Molina (1982), section III, and Tanenbaum and van Steen, 6.5 */
describe("the bully algorithm", () => {
	const third = () => member((options) => new BullyElection(options), 2, 5);

	test("a member that starts an election asks all higher members and no lower ones", () => {
		expect(third().onStart()).toEqual(["election 3 of round 1 to 3", "election 3 of round 1 to 4", "awaits answer"]);
	});

	test("a member without an answer in time has won and informs all lower ones", () => {
		const { onStart, onTimeout } = third();
		onStart();
		expect(onTimeout()).toEqual(["wins", "coordinator 3 of round 1 to 0", "coordinator 3 of round 1 to 1"]);
	});

	test("a member with an answer waits for the announcement of a higher one", () => {
		const { onStart, onHearing, onTimeout } = third();
		onStart();
		expect(onHearing(4, "answer", 1, 5)).toEqual(["awaits coordinator"]);
		// The higher member has crashed: the election starts again.
		expect(onTimeout()).toEqual(["election 3 of round 2 to 3", "election 3 of round 2 to 4", "awaits answer"]);
	});

	test("a member that is asked by a lower one answers and starts one election of its own", () => {
		const { onHearing } = third();
		expect(onHearing(0, "election", 1, 1)).toEqual([
			"answer 3 of round 1 to 0",
			"election 3 of round 1 to 3",
			"election 3 of round 1 to 4",
			"awaits answer",
		]);
		expect(onHearing(1, "election", 1, 2)).toEqual(["answer 3 of round 1 to 1"]);
	});

	test("the highest member wins at once without asking", () => {
		const { onStart } = member((options) => new BullyElection(options), 4, 5);
		expect(onStart()).toEqual(["wins", ...[0, 1, 2, 3].map((lower) => `coordinator 5 of round 1 to ${lower}`)]);
	});

	test("every announcement of a winner is accepted", () => {
		const { onHearing, core } = third();
		expect(onHearing(4, "coordinator", 1, 5)).toEqual([]);
		expect(core.leader).toBe(5);
	});
});
