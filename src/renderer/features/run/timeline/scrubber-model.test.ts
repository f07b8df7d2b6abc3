import { expect, test } from "vitest";
import type { FaultPeriod, Outage, Reason } from "../../../../shared/health/health.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { RunState } from "../state/run-state.ts";
import {
	describeMarks,
	describePeriods,
	listBarMarks,
	listBarReasons,
	listBarSpans,
	snapSliderMove,
} from "./scrubber-model.ts";

test("the slider snaps to the present and to the end, but a key can leave the present", () => {
	const run = { virtualUs: 1_234, untilUs: 9_990 };
	const byKey = (fromUs: number, valueUs: number): number =>
		snapSliderMove({ fromUs, valueUs, stepUs: 100, pointerUs: null }, run);
	const byPointer = (valueUs: number): number =>
		snapSliderMove({ fromUs: 500, valueUs, stepUs: 100, pointerUs: 200 }, run);
	expect([byKey(1_100, 1_200), byKey(1_234, 1_100), byKey(1_234, 1_300), byKey(9_800, 9_900)]).toEqual([
		1_234, 1_100, 1_300, 9_990,
	]);
	expect([0, 1_000, 1_100, 1_400, 1_500].map(byPointer)).toEqual([0, 1_000, 1_234, 1_234, 1_500]);
});

test("planned faults are described as such, and can be left out", () => {
	const state = {
		plan: { nodes: [{ name: "a" }] },
		marks: [
			["nodeBooted", "start"],
			["commandApplied", null],
			["nodeCrashed", "fault"],
			["diskLost", "fault"],
		].map(([kind, mark]) => ({ atUs: 1_000_000, kind, mark, node: 0, text: "" })),
		plannedFaults: ["b", "c"].map((subject) => ({ atUs: 2_000_000, kind: "nodePaused", mark: "fault", subject })),
	} as unknown as RunState;
	expect(describeMarks(listBarMarks(state, { showsPlanned: true }))).toEqual([
		"1 s: a crashes",
		"2 s: b pauses (planned)",
		"2 s: c pauses (planned)",
	]);
	expect(describeMarks(listBarMarks(state, { showsPlanned: false }))).toEqual(["1 s: a crashes"]);
});

test("a planned crash of the followers ends with their restart, not with that of some node", () => {
	const plan = { nodes: [{ name: "a" }], switches: [], links: [] } as unknown as Plan;
	const planned = { isPlanned: true, owner: "user" } as const;
	const marks = [
		{ atUs: 2, kind: "nodeCrashed", mark: "fault", subject: "each follower", ...planned },
		{ atUs: 3, kind: "nodeRestarting", mark: "repair", subject: "a", ...planned },
		{ atUs: 4, kind: "nodeRestarting", mark: "repair", subject: "each follower", ...planned },
	] as const;
	expect(listBarSpans(marks, [], plan)).toMatchObject([{ fromUs: 2, toUs: 4 }]);
});

test("a planned fault lasts until the planned repair of its own node, and an active one continues to it", () => {
	const plan = { nodes: [{ name: "a" }, { name: "b" }], switches: [], links: [] } as unknown as Plan;
	const planned = { isPlanned: true, owner: "scenario" } as const;
	const marks = [
		{ atUs: 1, kind: "nodeCrashed", mark: "fault", subject: "a", owner: "user" },
		{ atUs: 2, kind: "nodePaused", mark: "fault", subject: "b", ...planned },
		{ atUs: 3, kind: "nodeRestarting", mark: "repair", subject: "b", ...planned },
		{ atUs: 4, kind: "nodeResumed", mark: "repair", subject: "b", ...planned },
		{ atUs: 5, kind: "nodeRestarting", mark: "repair", subject: "a", ...planned },
	] as const;
	const crash = { atUs: 1, kind: "nodeCrashed", owner: "user", endUs: null } as FaultPeriod;
	const spans = listBarSpans(marks, [crash], plan).map((span) => [span.owner, span.fromUs, span.toUs, span.isPlanned]);
	expect(spans).toEqual([
		["scenario", 2, 4, true],
		["user", 1, 5, true],
		["user", 1, null, false],
	]);
});

test("the rest of a partly healed partition continues", () => {
	const plan = { nodes: [], switches: [], links: [] } as unknown as Plan;
	const partition = { kind: "networkPartitioned", subject: "", owner: "user", slots: ["partition"] } as const;
	const marks = [
		{ ...partition, atUs: 1, mark: "fault", endUs: 2 },
		{ ...partition, atUs: 2, mark: "repair", endUs: null },
	] as const;
	expect(listBarSpans(marks, marks as unknown as FaultPeriod[], plan)).toMatchObject([
		{ fromUs: 2, toUs: null },
		{ fromUs: 1, toUs: 2 },
	]);
});

const noLeader: Reason = {
	id: "leader",
	fromUs: 2_000_000,
	endUs: 5_000_000,
	text: "there is no leader",
	pastText: "there was no leader",
};

test("a shortage gets a band only where no other reason covers it", () => {
	const covered = { ...noLeader, fromUs: 3_000_000, isShortage: true };
	const lasting = { ...covered, endUs: null };
	expect(listBarReasons([noLeader, covered, lasting])).toEqual([noLeader, lasting]);
});

test("outages and reasons are described where they touch a time range", () => {
	const health = {
		outages: [{ fromUs: 2_500_000, endUs: 6_000_000 } as Outage],
		reasons: [noLeader, { ...noLeader, fromUs: 8_000_000, endUs: null }],
	};
	const describeAt = (atUs: number) => describePeriods(health, { fromUs: atUs, toUs: atUs });
	expect([1_000_000, 3_000_000, 5_000_000, 9_000_000].map(describeAt)).toEqual([
		[],
		["2.0 s to 5.0 s: there was no leader", "2.5 s to 6.0 s: outage"],
		["2.5 s to 6.0 s: outage"],
		["since 8.0 s: there is no leader"],
	]);
});
