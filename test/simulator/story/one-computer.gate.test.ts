/** The reasons why a command of the one computer fails. */
import { expect, test } from "vitest";
import { type ReasonCase, toldReason } from "./reason-case.ts";

const lab = "one-computer";
const typed = (time: string, line: string): string => `${time} ask laptop "${line}"`;

const cases: readonly ReasonCase[] = [
	{
		code: "shell.blockOutOfReach",
		lab,
		variant: "one-copy",
		until: "25s",
		text: "a2 cannot read a block of book.txt: it is stored only on a1, which is down.",
	},
	{
		code: "shell.ownerSilent",
		lab,
		variant: "no-takeover",
		until: "20s",
		text: "Process 1 stands still: it belongs to a1, which is down.",
	},
	{
		code: "shell.noTakeover",
		lab,
		variant: "no-takeover",
		until: "30s",
		check: "no-error",
		text: "names-c gives it to no other machine: takeovers are turned off.",
	},
	{
		code: "shell.noMachine",
		lab,
		variant: "no-checksums",
		commands: [typed("6s", "primes 600000 &"), "8s crash role:worker"],
		until: "19500ms",
		text: "Process 1 stands still: the name servers reach no machine that could run it.",
	},
	{
		code: "raft.tooFewVotes",
		lab,
		variant: "two-name-servers",
		until: "16s",
		text: "names-c cannot be leader: it has 1 vote and needs 2.",
	},
	{
		code: "raft.leaderOutOfReach",
		lab,
		variant: "no-checksums",
		commands: [typed("6s", "primes 1000000 &"), "7s cut laptop hall"],
		until: "28s",
		check: "no-error",
		text: "laptop gets no answer from the leader, names-a: the network separates them.",
	},
	{
		code: "files.outOfReach",
		lab,
		variant: "two-name-servers",
		commands: ["6s crash role:worker", "9s restart names-a names-b"],
		until: "31s",
		check: "no-error",
		text: "laptop cannot open notes.txt: a block is stored only on b3, a3 and c3, which are down.",
	},
	{
		code: "files.corrupted",
		lab,
		variant: "no-checksums",
		until: "21s",
		check: "one-computer",
		text: "laptop gets wrong bytes: b3's replica is corrupted, and no checksum of the block is compared.",
	},
	{
		code: "shell.corruptedInput",
		lab,
		variant: "no-checksums",
		commands: [typed("5s", "lorem 100KB > book.txt"), typed("12s", "words book.txt")],
		until: "18s",
		check: "one-computer",
		text: "a1 works on wrong bytes: a1's copy is corrupted, and no checksum of the block is compared.",
	},
];

test.each(cases)("$code: $text", (one) => {
	expect(toldReason(one)).toBe(one.text);
});
