/**
 * Regression tests for safety bugs: a node announced state before it was on disk, or trusted a disk that had lost it.
 * In each scenario, other nodes rely on a node just before it crashes.
 */
import { expect, test } from "vitest";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { runAndListFailures } from "../../support/runs/lab-run.ts";

interface Scenario {
	readonly lab: string;
	readonly overrides: LabOverrides;
	/** Checks that must pass. The faults may fail the lab's other checks. */
	readonly safetyChecks: readonly string[];
}

const paxosCommit = { protocol: "paxos", yesRatio: "1", transactions: "1" };
/** The witness crashes just after voting, and is then asked for another vote in the same term. */
const doubleVoteScenario = (crashCommands: readonly string[]): readonly string[] => [
	"4999ms cut server-1 server-2",
	"4999ms cut server-1 witness",
	"4999ms clog server-2 -> witness",
	"7100ms heal server-2 witness",
	...crashCommands,
	"7110ms cut server-2 witness",
	"7200ms restart witness",
	"7300ms heal server-1 witness",
];

test.each<[string, Scenario]>([
	[
		"Paxos Commit: an acceptor reports an accepted value only after it is synced",
		{
			lab: "two-phase-commit",
			overrides: {
				parameters: paxosCommit,
				story: [
					"300ms clog coordinator -> participant-1",
					"400ms pause coordinator",
					"1267700us crash participant-1",
					"1280ms restart participant-1",
					"1350ms heal coordinator participant-1",
				],
			},
			safetyChecks: ["atomic", "votes-count", "all-decide"],
		},
	],
	[
		"a witness repeats its vote only after the vote is synced",
		{
			lab: "quorum-of-three",
			overrides: { untilUs: 9_000_000, story: doubleVoteScenario(["7103ms crash witness"]) },
			safetyChecks: ["no-order-lost", "one-writer", "one-leader"],
		},
	],
	[
		"a witness whose disk was wiped does not vote in a term that others know of",
		{
			lab: "quorum-of-three",
			overrides: { untilUs: 9_000_000, story: doubleVoteScenario(["7109ms crash witness", "7109500us wipe witness"]) },
			safetyChecks: ["no-order-lost", "one-writer", "one-leader"],
		},
	],
	[
		"Raft: a server whose disk was wiped does not regain its vote from a removal before the wipe",
		{
			lab: "leader-election",
			overrides: {
				untilUs: 3_400_000,
				parameters: { think: "1ms" },
				story: [
					'400ms ask server-5 "remove server-4"',
					'450ms ask server-5 "voter server-4"',
					"1900ms partition {server-2 server-3} {server-1 server-4 server-5 clients-1 clients-2}",
					"2800ms crash server-4",
					"2801ms wipe server-4",
					"2802ms restart server-4",
					"2931ms crash server-1 server-5",
					"2932ms heal all",
				],
			},
			safetyChecks: ["one-leader", "logs-match", "leader-has-all", "same-history"],
		},
	],
])("%s", (_, { lab, overrides, safetyChecks }) => {
	const failures = runAndListFailures(lab, 1, overrides);
	expect(safetyChecks.filter((check) => failures.includes(check))).toEqual([]);
});
