/** Test case for a service view: a lab, and a time at which the view has something to show. */
export interface ViewCase {
	/** The view's file name without `.view.tsx`. */
	readonly view: string;
	/** Label of the view's tab. */
	readonly tab: string;
	readonly lab: string;
	readonly variant?: string;
	readonly until: string;
	/** Text that appears only if the view received the run's facts. */
	readonly expectedText: readonly RegExp[];
	/** Selector of drawn elements, and their minimum count. */
	readonly expectedElements: readonly [selector: string, least: number];
}

/** One case per view, taken from runs with seed 1. Numbers that a change to a service might alter are wildcards. */
export const viewCases: readonly ViewCase[] = [
	{
		view: "broadcast",
		tab: "Broadcast",
		lab: "causal-broadcast",
		variant: "plain",
		until: "3s",
		expectedText: [/\d+ messages delivered before their causes/, /node-\d #\d+/],
		expectedElements: [".broadcast-message", 20],
	},
	{
		view: "clocks",
		tab: "Clocks",
		lab: "clock-sync",
		until: "8s",
		expectedText: [/Every clock was within its limit/, /12:00:08\.\d{3}/, /± \d/],
		expectedElements: [".clocks-face", 4],
	},
	{
		view: "commit",
		tab: "Commit",
		lab: "two-phase-commit",
		until: "2300ms",
		expectedText: [/votes? blocked: coordinator is down\. No decision for \d/, /4 \(N − 1\)/],
		expectedElements: ["[data-events]", 1],
	},
	{
		view: "coupling",
		tab: "Memory or messages",
		lab: "one-box-or-many",
		until: "4s",
		expectedText: [
			/All results are correct/,
			/messages take [\d.]+ times as long/,
			/[\d,]+ accesses/,
			/not part of the run/,
		],
		expectedElements: [".log-fill", 6],
	},
	{
		view: "drives",
		tab: "Drives",
		lab: "ten-thousand-drives",
		until: "6d",
		expectedText: [/day 6 of 6/, /3 replicas, on random drives/, /Drives\s*10,000/],
		expectedElements: [".uplot canvas", 4],
	},
	{
		view: "elections",
		tab: "Election",
		lab: "elections",
		until: "4600ms",
		expectedText: [/node-4 is the leader for 4 of 4 running nodes/, /n² − n − 1/, /as expected/],
		expectedElements: [".view-grid tbody tr", 2],
	},
	{
		view: "gossip",
		tab: "Gossip",
		lab: "gossip",
		until: "3s",
		expectedText: [/All 32 nodes learned the rumour by round \d/],
		expectedElements: [".gossip-cell", 32],
	},
	{
		view: "keys",
		tab: "Keys",
		lab: "shards",
		variant: "no-replicas",
		until: "6s",
		expectedText: [/4 keys are unavailable/, /4 keys moved/, /jam 256 from B/, /\d+% of the ring/],
		expectedElements: [".keys-key", 20],
	},
	{
		view: "mutual-exclusion",
		tab: "Mutual exclusion",
		lab: "mutual-exclusion",
		until: "4s",
		expectedText: [/\d+ entries so far/],
		expectedElements: [".mutex-queue li", 1],
	},
	{
		view: "raft",
		tab: "Raft",
		lab: "leader-election",
		until: "4100ms",
		expectedText: [/server-\d is the leader in term \d/, /4 of 5 servers up/, /voted for server-\d/],
		expectedElements: [".raft-cell.is-committed", 20],
	},
	{
		view: "shell",
		tab: "Command",
		lab: "budget-pdf",
		until: "11s",
		expectedText: [/open budget\.pdf/, /\d nodes, \d+ messages/],
		expectedElements: [".xray-when", 2],
	},
	{
		view: "snapshot",
		tab: "Bank",
		lab: "bank-snapshot",
		until: "2600ms",
		expectedText: [/All \d snapshots have the correct total/, /= 5,000/],
		expectedElements: [".view-grid tbody tr", 2],
	},
];
