/**
 * The experiments suggested in docs/reference/os: every command line compiles, and selected ones give the expected
 * check results. all-labs.test.ts covers variants.
 */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readRunFlags } from "../../../src/shared/lab/run-flags.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labIds, labPlan, runPlan } from "../../support/runs/lab-run.ts";

const docs = new URL("../../../docs/reference/os/", import.meta.url);

/** Flags in the page's "Try" tables, each with the lab last named above its table. */
function readExperiments(page: string): readonly (readonly [lab: string, flags: string])[] {
	const [, section = ""] = readFileSync(new URL(page, docs), "utf8").split("\n## Try ");
	let lab = "";
	const experiments: (readonly [string, string])[] = [];
	for (const line of (section.split("\n## ")[0] ?? "").split("\n")) {
		const codeSpans = [...line.matchAll(/`([^`]+)`/g)].map(([, code = ""]) => code);
		if (line.startsWith("|"))
			experiments.push(...codeSpans.flatMap((code) => (code.startsWith("--") ? [[lab, code] as const] : [])));
		else lab = codeSpans.findLast((code) => labIds.includes(code)) ?? lab;
	}
	return experiments;
}

/** @throws QuorateError if the lab rejects the flags */
function compileWithFlags(lab: string, flags: string): Plan {
	const overrides = readRunFlags(flags);
	expect(overrides, `${flags} can be set up in the window`).not.toBeNull();
	return labPlan(lab, overrides ?? {});
}

test("every command line in docs/reference/os compiles", () => {
	const experiments = readdirSync(docs).flatMap(readExperiments);
	expect(experiments.length).toBeGreaterThan(35);
	for (const [lab, flags] of experiments) expect(() => compileWithFlags(lab, flags), `${lab}: ${flags}`).not.toThrow();
});

interface ExpectedChecks {
	/** Checks that pass. */
	readonly passes?: readonly string[];
	/** Checks that fail. */
	readonly fails?: readonly string[];
}

test.each<readonly [lab: string, flags: string, shown: ExpectedChecks]>([
	["bank-snapshot", "--set branches=10", { passes: ["messages", "total-constant"] }],
	["bank-snapshot", "--variant overtaking", { passes: ["all-finish"] }],
	["budget-pdf", "--variant two-die", { passes: ["same-history"] }],
	["causal-broadcast", "--variant fifo", { passes: ["everyone-is-told"] }],
	["causal-broadcast", "--variant lossy", { passes: ["causal-order"] }],
	["clock-sync", "--set algorithm=ntp --set limit=25ms", { passes: ["together", "bound-kept"] }],
	["clock-sync", "--set algorithm=berkeley", { passes: ["together"] }],
	["deadlock", "--set lockOrder=ascending --set detector=off", { passes: ["none-left"] }],
	["deadlock", "--set patience=1s", { passes: ["none-left"] }],
	["elections", "--set members=10", { passes: ["messages", "one-leader-a-round"] }],
	["elections", "--set algorithm=ring", { passes: ["messages", "one-leader-a-round"] }],
	["failure-detectors", "--set detector=fixed --set timeout=5s", { passes: ["none-buried-alive"] }],
	["failure-detectors", "--set suspicionFactor=0.5", { fails: ["none-buried-alive"] }],
	["failure-detectors", "--set suspicionFactor=5", { passes: ["none-buried-alive", "agreement"] }],
	["gossip", "--set mode=push", { passes: ["everyone-learns", "soon"] }],
	["gossip", "--set mode=pull", { passes: ["everyone-learns", "soon"] }],
	["gossip", "--set loss=0.5", { passes: ["everyone-learns"] }],
	["misbehaving", "--set habit=oversize", { passes: ["nobody-is-stopped", "nobody-else-notices"] }],
	["misbehaving", "--variant throws", { passes: ["nobody-else-notices"] }],
	["movie-night", "--variant thin-line --set buffer=30s", { fails: ["never-stops"] }],
	[
		"movie-night",
		"--variant thin-line --set buffer=15s --set renditions=3",
		{ passes: ["never-stops", "whole-film", "true-film"] },
	],
	["mutual-exclusion", "--set algorithm=central", { passes: ["messages", "one-at-a-time"] }],
	["mutual-exclusion", "--set algorithm=maekawa", { passes: ["messages", "one-at-a-time", "everyone-enters"] }],
	["mutual-exclusion", "--set algorithm=token-ring", { passes: ["one-at-a-time", "everyone-enters"] }],
	["mutual-exclusion", '--set algorithm=central --at "500ms crash node-1"', { fails: ["everyone-enters"] }],
	["mutual-exclusion", "--variant silent-member", { passes: ["one-at-a-time"] }],
	["one-box-or-many", "--set latency=20ms", { passes: ["memory-is-quick"], fails: ["finishes"] }],
	["ping", "--set latency=2s", { fails: ["every-ping-answered"] }],
	["ping", '--at "3s crash server-1"', { fails: ["every-ping-answered"] }],
	[
		"ping",
		'--at "2s set link client-1 -> server-1 floorUs 100ms"',
		{ passes: ["every-ping-answered"], fails: ["round-trip"] },
	],
	["paxos", "--variant duel --set backoff=3s", { passes: ["one-value", "decides"] }],
	["server-on-fire", "--set checkpointSteps=0 --until 40s", { passes: ["once", "right"] }],
	["split-brain", "--set guard=stonith --set tokens=ignored", { passes: ["no-order-lost", "one-writer"] }],
	["split-brain", "--set guard=lease --set tokens=ignored", { passes: ["no-order-lost", "one-writer"] }],
	["three-copies", "--set layout=rs-6-3", { fails: ["opens"] }],
	["tickets", '--at "4500ms wipe server"', { passes: ["no-ticket-twice", "goes-on"] }],
	["tickets", '--at "2s cut client-1 server" --at "3s heal client-1 server"', { passes: ["no-ticket-twice"] }],
	["two-phase-commit", "--variant coordinator-gone --set protocol=three-phase", { passes: ["not-blocked", "atomic"] }],
	["which-came-first", "--set stamp=wall --set offset=0s", { fails: ["no-update-lost"] }],
	["which-came-first", "--set stamp=lamport", { passes: ["lamport", "no-update-lost", "effects-after-causes"] }],
])("%s with %s gives the expected check results", (lab, flags, { passes = [], fails = [] }) => {
	const plan = compileWithFlags(lab, flags);
	expect(plan.checks.map(({ id }) => id)).toEqual(expect.arrayContaining([...passes, ...fails]));
	const { failures, failed } = runPlan(plan, 1);
	expect({
		passes: passes.filter((id) => !failures.includes(id)),
		fails: fails.filter((id) => failed.includes(id)),
	}).toEqual({ passes, fails });
});
