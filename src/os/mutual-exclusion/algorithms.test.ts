/** The rules of each algorithm from its paper, for one member at a time. */
import { describe, expect, test } from "vitest";
import type { MutexCore, MutexMessageKind, MutexPort } from "./algorithm.ts";
import { CentralMutex } from "./central.ts";
import { MaekawaMutex } from "./maekawa.ts";
import { RicartAgrawalaMutex } from "./ricart-agrawala.ts";
import { TokenRingMutex } from "./token-ring.ts";

/** The actions of a member after each event: `in`, or `kind number to whom`. */
interface Heard {
	wants(): readonly string[];
	leaves(): readonly string[];
	hears(from: number, kind: MutexMessageKind, number: number, idleHops?: number): readonly string[];
}

function heard(make: (port: MutexPort) => MutexCore): Heard {
	const did: string[] = [];
	const core = make({
		send: (to, { kind, number, idleHops }) =>
			did.push(`${kind} ${number}${idleHops === undefined ? "" : ` after ${idleHops}`} to ${to}`),
		consent: () => {},
		granted: () => did.push("in"),
	});
	const upon = (act: () => void): readonly string[] => {
		did.length = 0;
		act();
		return [...did];
	};
	return {
		wants: () => upon(() => core.request()),
		leaves: () => upon(() => core.release()),
		hears: (from, kind, number, idleHops) =>
			upon(() => core.receive(from, { kind, number, ...(idleHops === undefined ? {} : { idleHops }) })),
	};
}

/** Member 0. Its quorum: itself and member 1 if there are three members; itself, 1 and 3 if there are seven. */
const maekawa = (members: number): Heard =>
	heard((port) => new MaekawaMutex({ me: 0, members, mistake: "none", port }));

describe("Maekawa's inquiries", () => {
	test("a member that can still win keeps its votes", () => {
		const { wants, hears } = maekawa(7);
		expect(wants()).toEqual(["request 1 to 1", "request 1 to 3"]);
		expect(hears(1, "grant", 1)).toEqual([]);
		expect(hears(1, "inquire", 1)).toEqual([]);
		expect(hears(3, "grant", 1)).toEqual(["in"]);
	});

	test("a member that has lost a vote returns those that are asked for, and gets them again", () => {
		const { wants, hears } = maekawa(3);
		expect(hears(2, "request", 1)).toEqual(["grant 1 to 2"]);
		expect(wants()).toEqual(["request 2 to 1"]);
		expect(hears(1, "grant", 2)).toEqual([]);
		expect(hears(1, "inquire", 2)).toEqual(["yield 2 to 1"]);
		expect(hears(2, "release", 1)).toEqual([]);
		expect(hears(1, "grant", 2)).toEqual(["in"]);
	});
});

/** @source Maekawa (1985), section 3, the rules of a member as an arbiter */
describe("Maekawa's arbiter", () => {
	test("gives its vote to the first request, and answers `failed` to a later one (3, step 2)", () => {
		const { hears } = maekawa(7);
		expect(hears(4, "request", 3)).toEqual(["grant 3 to 4"]);
		expect(hears(6, "request", 5)).toEqual(["failed 5 to 6"]);
		expect(hears(6, "request", 5)).not.toContain("grant 5 to 6");
	});

	test("orders requests by their numbers and then by their members (3, and Lamport's total order)", () => {
		const { hears } = maekawa(7);
		hears(4, "request", 3);
		expect(hears(6, "request", 3)).toEqual(["failed 3 to 6"]);
		expect(hears(2, "request", 3)).toEqual(["inquire 3 to 4"]);
	});

	test("asks for its vote back when an earlier request arrives, but only once (3, step 2, INQUIRE)", () => {
		const { hears } = maekawa(7);
		hears(4, "request", 9);
		expect(hears(6, "request", 5)).toEqual(["inquire 9 to 4"]);
		expect(hears(2, "request", 3)).toEqual(["failed 5 to 6"]);
	});

	test("that gets its vote back gives it to the earliest waiting request; the one that returned it waits again (3, step 3, RELINQUISH)", () => {
		const { hears } = maekawa(7);
		hears(4, "request", 9);
		hears(6, "request", 5);
		expect(hears(4, "yield", 9)).toEqual(["grant 5 to 6"]);
		expect(hears(6, "release", 5)).toEqual(["grant 9 to 4"]);
		expect(hears(4, "release", 9)).toEqual([]);
		expect(hears(5, "request", 12)).toEqual(["grant 12 to 5"]);
	});

	test("ignores a release and a yield of a request that does not have its vote (3, step 4)", () => {
		const { hears } = maekawa(7);
		hears(4, "request", 2);
		hears(6, "request", 5);
		expect(hears(6, "release", 5)).toEqual([]);
		expect(hears(6, "yield", 5)).toEqual([]);
		expect(hears(4, "release", 1)).toEqual([]);
		expect(hears(4, "release", 2)).toEqual(["grant 5 to 6"]);
	});

	test("also answers `failed` to the next request in the queue when it is overtaken (Sanders 1987)", () => {
		const { hears } = maekawa(7);
		hears(4, "request", 9);
		expect(hears(6, "request", 5)).toEqual(["inquire 9 to 4"]);
		expect(hears(5, "request", 4)).toEqual(["failed 5 to 6"]);
	});
});

describe("Maekawa's requester", () => {
	test("that is in the critical section answers an inquiry only with its release (3, step 3)", () => {
		const { wants, hears } = maekawa(3);
		wants();
		expect(hears(1, "grant", 1)).toEqual(["in"]);
		expect(hears(1, "inquire", 1)).toEqual([]);
	});

	test("stores an inquiry, and yields as soon as a member of its quorum has answered `failed` (3, step 3)", () => {
		const { wants, hears } = maekawa(7);
		wants();
		hears(1, "grant", 1);
		expect(hears(1, "inquire", 1)).toEqual([]);
		expect(hears(3, "failed", 1)).toEqual(["yield 1 to 1"]);
		expect(hears(1, "grant", 1)).toEqual([]);
		expect(hears(3, "grant", 1)).toEqual(["in"]);
	});

	test("does not count a vote of an earlier request of its own", () => {
		const { wants, leaves, hears } = maekawa(7);
		wants();
		hears(1, "grant", 1);
		hears(3, "grant", 1);
		leaves();
		wants();
		hears(1, "grant", 2);
		expect(hears(3, "grant", 1)).toEqual([]);
		expect(hears(3, "grant", 2)).toEqual(["in"]);
	});
});

/** @source Tanenbaum and van Steen, 6.3, a centralized algorithm */
describe("the central coordinator", () => {
	const coordinator = (): Heard => heard((port) => new CentralMutex({ me: 0, members: 4, mistake: "none", port }));

	test("grants at once if the critical section is free, otherwise in the order of requests", () => {
		const { hears } = coordinator();
		expect(hears(2, "request", 1)).toEqual(["grant 1 to 2"]);
		expect(hears(3, "request", 1)).toEqual([]);
		expect(hears(1, "request", 7)).toEqual([]);
		expect(hears(2, "release", 1)).toEqual(["grant 1 to 3"]);
		expect(hears(3, "release", 1)).toEqual(["grant 7 to 1"]);
		expect(hears(1, "release", 7)).toEqual([]);
	});

	test("ignores a duplicated release, and one from a member that is not in the critical section", () => {
		const { hears } = coordinator();
		hears(2, "request", 1);
		hears(3, "request", 1);
		expect(hears(3, "release", 1)).toEqual([]);
		expect(hears(2, "release", 1)).toEqual(["grant 1 to 3"]);
		expect(hears(2, "release", 1)).toEqual([]);
	});
});

/** @source Le Lann (1977) */
describe("the token", () => {
	const holder = (): Heard => heard((port) => new TokenRingMutex({ me: 1, members: 3, mistake: "none", port }));

	test("is forwarded at once, unless the member wants to enter; then it is kept until the member leaves", () => {
		const { wants, leaves, hears } = holder();
		expect(hears(0, "token", 4, 3)).toEqual(["token 5 after 4 to 2"]);
		expect(wants()).toEqual([]);
		expect(hears(0, "token", 7, 3)).toEqual(["in"]);
		expect(leaves()).toEqual(["token 8 after 1 to 2"]);
	});

	test("that arrives a second time is discarded", () => {
		const { wants, hears } = holder();
		hears(0, "token", 4, 0);
		wants();
		expect(hears(0, "token", 4, 0)).toEqual([]);
	});
});

/** @source Ricart and Agrawala (1981), section 2 */
describe("Ricart and Agrawala's member", () => {
	const member = (): Heard => heard((port) => new RicartAgrawalaMutex({ me: 1, members: 3, mistake: "none", port }));

	test("that does not want to enter answers at once", () => {
		const { hears } = member();
		expect(hears(0, "request", 7)).toEqual(["reply 7 to 0"]);
	});

	test("sends a number higher than all it has seen, and enters after the last answer", () => {
		const { wants, hears } = member();
		hears(0, "request", 7);
		expect(wants()).toEqual(["request 8 to 0", "request 8 to 2"]);
		expect(hears(0, "reply", 8)).toEqual([]);
		expect(hears(0, "reply", 8)).toEqual([]);
		expect(hears(2, "reply", 8)).toEqual(["in"]);
	});

	test("that wants to enter answers an earlier request at once and a later one after it has left", () => {
		const { wants, leaves, hears } = member();
		wants();
		expect(hears(0, "request", 1)).toEqual(["reply 1 to 0"]);
		expect(hears(2, "request", 1)).toEqual([]);
		hears(0, "reply", 1);
		expect(hears(2, "reply", 1)).toEqual(["in"]);
		expect(hears(0, "request", 2)).toEqual([]);
		expect(leaves()).toEqual(["reply 1 to 2", "reply 2 to 0"]);
	});
});
