import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { serviceProfiles } from "../../os/profiles.ts";
import { registry } from "../../os/registry.ts";
import type { Finding } from "../events/recorded-texts.ts";
import { failureOnsetText, failureSentence, failureText } from "./failure-text.ts";

const lab = labPlan("front-door");
const otherNames = ["pair.role", "pair.noLostOrder", "player.stalledMs", "raft.term", "raft.leader", "own.rule"];
const plan = { ...lab, names: [...lab.names, ...otherNames] };

const number = (value: number): Finding => ({ code: "number", value });
const duration = (durationUs: number): Finding => ({ code: "duration", durationUs, count: 200 });

test.each<[string, Finding | undefined, string]>([
	["errors of visit == 0", number(1_483), "1,483 visits failed"],
	["errors of visit == 0 between 5s and 11s", number(1), "1 visit failed between 5 s and 11 s"],
	["errors of visit >= 3", number(2), "only 2 visits failed"],
	["noClientErrors", number(2), "2 requests failed at crowd"],
	["requests to web-3 > 0 after restart web-3", number(0), "no request was sent to web-3 after the restart of web-3"],
	[
		"dropped to web-3 < 2 between crash web-3 and crash web-3 + 2s",
		number(3),
		"3 messages to web-3 were lost within 2 s of the crash of web-3",
	],
	["delivered from web-1 >= 5", number(1), "only 1 message was delivered from web-1"],
	["crashes of * == 0 before 5s", number(2), "there were 2 crashes before 5 s"],
	["programErrors == 0", number(1), "a program stopped with an error"],
	["facts pair.role >= 1", number(0), "the fact “pair.role” was never published"],
	["p100 of visit <= 2s", duration(2_451_539), "the slowest visit took 2.45 s"],
	["p99.9 of visit <= 3s", duration(3_001_000), "the slowest 0.1% of the visits took 3.001 s or more"],
	["p50 of visit >= 50ms", duration(20), "the median visit took only 20 µs"],
	["p90 of visit >= 50ms", duration(2_000), "90% of the visits took only 2 ms or less"],
	["mean of visit <= 40ms", duration(41_234), "the visits took 41.2 ms on average"],
	[
		"answered 99% of visit within 25ms",
		{ code: "late", value: 12, count: 100 },
		"12 of 100 visits failed or took longer than 25 ms",
	],
	["throughput of visit >= 300", { code: "rate", perSecond: 2.5 }, "only 2.5 visits succeeded per second"],
	["throughput of visit > 0 after 3s", { code: "rate", perSecond: 0 }, "no visit succeeded from 3 s on"],
	["errors of visit == 0 after 2s", { code: "number", value: 3 }, "3 visits failed from 2 s on"],
	["highest raft.term <= 15", number(20), "the Raft term reached 20"],
	["highest raft.term >= 4", number(2), "the Raft term never rose above 2"],
	["lowest raft.term >= 4", number(2), "the Raft term fell to 2"],
	["mean raft.term <= 2", { code: "mean", value: 2.5, count: 9 }, "the Raft term was 2.5 on average"],
	["highest player.stalledMs <= 1000", number(1_500), "the stall time of a player reached 1.5 s"],
	[
		"nodes pair.role with role=active <= 1",
		{ code: "state", value: 2, atUs: 5 },
		"2 nodes were active at the same time",
	],
	["latest pair.role step >= 4", { code: "state", value: 3, atUs: 5 }, "the fact “pair.role” gave step as 3"],
	["maxUtilisation of web-* <= 0.8", undefined, "a node was busy more than 80% of the time"],
	[
		"time of fact raft.leader <= 1s after crash web-1",
		{ code: "time", atUs: 2_500_000 },
		"the wait for a new leader took 2.5 s after the crash of web-1",
	],
	["time of fact raft.leader <= 1s", undefined, "there was no sign of a new leader"],
	["holds pair.noLostOrder", undefined, "a confirmed order was lost"],
	["holds pair.noLostOrder", number(3), "3 confirmed orders were lost"],
	["holds own.rule", undefined, "the invariant own.rule was violated"],
	["errors of visit == 0", undefined, "the check measured “text”"],
	["not a check", number(7), "the check measured “text”"],
])("%s with %j reads: %s", (expression, finding, text) => {
	expect(failureText({ expression, observed: "text", finding }, plan, serviceProfiles)).toBe(text);
});

test.each<[string, Finding, string]>([
	["errors of visit == 0", number(12), "1 visit failed"],
	["errors of visit <= 5", number(12), "6 visits failed"],
	[
		"answered 100% of visit within 1s",
		{ code: "late", value: 12, count: 99 },
		"1 visit failed or took longer than 1 s",
	],
	["p100 of visit <= 2s", duration(9_000_000), "1 visit took too long"],
	["highest raft.term <= 15", number(20), "the Raft term rose above 15"],
	["lowest raft.term >= 4", number(2), "the Raft term fell below 4"],
	["holds pair.noLostOrder", number(3), "a confirmed order was lost"],
	["p50 of visit <= 1s", duration(2_000_000), "the median visit took 2 s"],
])("%s with %j begins with: %s", (expression, finding, text) => {
	expect(failureOnsetText({ expression, observed: "text", finding }, plan, serviceProfiles)).toBe(text);
});

test("the check is named after what happened", () => {
	const check = { shows: "No ping fails.", expression: "errors of ping == 0" };
	expect(failureSentence("12 pings failed", check)).toBe("12 pings failed (check “No ping fails”).");
	expect(failureSentence("a ping failed", { ...check, shows: "" })).toBe(
		"A ping failed (check “errors of ping == 0”).",
	);
});

test("exactly one profile words the violation of each invariant", () => {
	const invariants = [...registry.values()].flatMap((service) => service.invariants ?? []);
	const worded = serviceProfiles.flatMap(({ violations = {} }) => Object.keys(violations));
	expect(worded.sort()).toEqual([...new Set(invariants.map(({ name }) => name))].sort());
});
