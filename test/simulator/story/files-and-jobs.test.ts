/** The reasons of files, the shell, jobs and drives. */
import { expect, test } from "vitest";
import { type ReasonCase, toldReason } from "./reason-case.ts";

const cases: readonly ReasonCase[] = [
	{
		code: "files.outOfReach",
		lab: "three-copies",
		variant: "one-copy",
		until: "27500ms",
		text: "laptop cannot open photo.jpg: one of its blocks is stored only on texas-1, which is down.",
	},
	{
		code: "files.lost",
		lab: "three-copies",
		variant: "no-sync",
		until: "23s",
		check: "opens",
		text: "laptop cannot open photo.jpg: one of its blocks has no replica left.",
	},
	{
		code: "files.corrupted",
		lab: "three-copies",
		variant: "no-checksums",
		until: "19s",
		check: "right-bytes",
		text: "laptop gets wrong bytes: texas-1's replica is corrupted, and no checksum of the block is compared.",
	},
	{
		code: "files.notSynced",
		lab: "three-copies",
		variant: "no-sync",
		until: "10s",
		check: "on-drives",
		text: "tokyo-2 confirms too early: it has not synced the replica to its drive.",
	},
	{
		code: "files.lostInCrash",
		lab: "three-copies",
		variant: "no-sync",
		until: "14s",
		check: "none-lost",
		text: "ireland-1 has lost a replica: it crashed before it had synced it.",
	},
	{
		code: "files.thin",
		lab: "three-copies",
		variant: "no-repairs",
		until: "47s",
		check: "whole-again",
		text: "photo.jpg lacks replicas: one of its blocks has 1 of 3, and repairs are turned off.",
	},
	{
		code: "shell.fileGone",
		lab: "budget-pdf",
		variant: "no-sync",
		until: "32s",
		check: "opens",
		text: "texas-1 has no budget.pdf: it does not sync its disk, and it has crashed since.",
	},
	{
		code: "jobs.ownerStopped",
		lab: "server-on-fire",
		variant: "no-faults",
		commands: ["4s crash machine-*"],
		until: "9s",
		text: "Job 1 stands still: it belongs to machine-1, which is down.",
	},
	{
		code: "jobs.awaitsSilence",
		lab: "server-on-fire",
		until: "7100ms",
		text: "machine-3 does not take over yet: it waits until machine-2's heartbeats have been missing for 1 s.",
	},
	{
		code: "jobs.noTakeover",
		lab: "server-on-fire",
		variant: "dies-with-it",
		commands: ["6s restart machine-2"],
		until: "7100ms",
		text: "machine-2 does not take over: takeovers are turned off.",
	},
	{
		code: "jobs.forgotten",
		lab: "server-on-fire",
		variant: "dies-with-it",
		commands: ["6s restart machine-1"],
		until: "7100ms",
		text: "Job 1 stands still: machine-1 lost it in a crash, and takeovers are turned off.",
	},
	{
		code: "jobs.ownerCutOff",
		lab: "server-on-fire",
		variant: "no-faults",
		commands: ["4s cut machine-1 hall", "4s cut machine-2 hall", "4s cut machine-3 hall", "4s cut machine-4 hall"],
		until: "9s",
		text: "Job 1 stands still: machine-1 cannot reach the database to record a step.",
	},
	{
		code: "jobs.recomputes",
		lab: "server-on-fire",
		variant: "two-writes",
		until: "8500ms",
		text: "machine-3 has to repeat steps: it continues job 1 from the checkpoint after step 15.",
	},
	{
		code: "jobs.noFence",
		lab: "server-on-fire",
		variant: "no-fence",
		until: "3500ms",
		check: "once",
		text: "Step 1 takes effect twice: machine-4 writes without checking that the job is unchanged.",
	},
	{
		code: "jobs.twoWrites",
		lab: "server-on-fire",
		variant: "two-writes",
		until: "6500ms",
		check: "once",
		text: "Step 20 takes effect twice: its effect is written before the step is recorded as done.",
	},
	{
		code: "drives.lost",
		lab: "ten-thousand-drives",
		variant: "one-copy",
		until: "30d",
		text: "coordinator counts 62 stripes as lost: it knows of no replica that is left.",
	},
];

test.each(cases)("$code is the reason in $lab", (told) => {
	expect(toldReason(told)).toBe(told.text);
});
