/** When the judges that draw faults demand progress: each deadline and each excuse, from hand-made histories. */
import { describe, expect, test } from "vitest";
import type { ClusterView, FaultState, Invariant } from "../../../src/core/node-api.ts";
import { broadcastInvariants } from "../../../src/os/exercises/broadcast-invariants.ts";
import { findCalmPeriod, noFaults } from "../../../src/os/exercises/calm-periods.ts";
import { requestCompleted, requestInvoked } from "../../../src/os/maelstrom/fact-names.ts";

const second = 1_000_000;
const nodes = ["n1", "n2", "n3"];

/** @param groups such as `n1|n2 n3` */
function partition(groups: string): Pick<FaultState, "separates"> {
	const groupOf = (node: string): number => groups.split("|").findIndex((group) => group.split(" ").includes(node));
	return { separates: (a, b) => groupOf(a) >= 0 && groupOf(b) >= 0 && groupOf(a) !== groupOf(b) };
}

const down = (...names: readonly string[]): Pick<FaultState, "stopped"> => ({
	stopped: new Map(names.map((name) => [name, "down"])),
});

describe("a request at 5 s with 3 s for recovery", () => {
	const calmOf = (faults: Partial<FaultState>) =>
		findCalmPeriod({ ...noFaults, ...faults }, { client: "judge", nodes, askedUs: 5 * second, recoveryUs: 3 * second });

	test.each<[string, Partial<FaultState>, string[]]>([
		["there was no fault", {}, nodes],
		["all faults ended at 2 s", { changedUs: 2 * second }, nodes],
		["n2 has been down since 1 s", { ...down("n2"), changedUs: second }, ["n1", "n3"]],
		["n1 is cut off", partition("n1|n2 n3"), ["n2", "n3"]],
	])("must succeed if %s", (_, faults, working) => {
		expect(calmOf(faults)).toMatchObject({ sinceUs: faults.changedUs ?? 0, working });
	});

	test.each<[string, Partial<FaultState>]>([
		["a fault ended too recently", { changedUs: 2 * second + 1 }],
		["a delayed message arrived too recently", { messageFaultUs: 2 * second + 1 }],
		["a link is cut", { hasOtherFaults: true }],
		["two nodes are down", down("n1", "n2")],
		["one node is down and another cut off", { ...down("n3"), ...partition("n1|n2 n3") }],
		["a node bridges two others", partition("n1|n2")],
		["the judge cannot reach a node of the majority", partition("judge|n1")],
	])("may fail if %s", (_, faults) => {
		expect(calmOf(faults)).toBeNull();
	});
});

describe("a message that n1 acknowledged at 1 s", () => {
	const delivered = broadcastInvariants.find(({ name }) => name === "broadcast.delivered") as Invariant;

	/** Judges an empty read at n2. @param partitions by their start in seconds; empty groups heal */
	function judgeRead(readUs: number, partitions: readonly (readonly [number, string])[] = []): string | null {
		const fold = delivered.start({} as ClusterView);
		const send = (atUs: number, server: string, request: { type: string; message?: number }, value: [] | null) => {
			const fact = { node: "client", atUs };
			fold.onFact({ ...fact, name: requestInvoked, value: { id: atUs, server, phase: "load", request } });
			return fold.onFact({ ...fact, name: requestCompleted, value: { id: atUs, outcome: { kind: "ok", value } } });
		};
		send(second, "n1", { type: "broadcast", message: 7 }, null);
		for (const [at, groups] of partitions) fold.onFaults?.({ ...noFaults, ...partition(groups) }, at * second);
		return send(readUs, "n2", { type: "read" }, []);
	}

	test("is due at n2 after exactly 3 s, also while n3 is cut off", () => {
		expect(judgeRead(4 * second - 1)).toBeNull();
		expect(judgeRead(4 * second, [[2, "n3|n1 n2"]])).toBe(
			"at 4 s, n2 did not have 7, which n1 had acknowledged at 1 s. The two had been connected from 1 s until 4 s",
		);
	});

	test("needs 3 s in a row, and then stays due in a later partition", () => {
		const split = "n1|n2 n3";
		const breakAndHeal = [
			[3, split],
			[4, ""],
		] as const;
		expect(judgeRead(9 * second, [...breakAndHeal, [6.5, split]])).toBeNull();
		expect(judgeRead(9 * second, [...breakAndHeal, [7, split]])).toMatch(/connected from 4 s until 7 s$/);
	});
});
