/** What the account says that users lost, and the outages that it counts. */
import { describe, expect, test } from "vitest";
import { serviceTables } from "../../../src/os/registry.ts";
import { TurningPointFold } from "../../../src/shared/account/turning-point-fold.ts";
import { type DecodedEvent, decodeRecord, kindId, recordKindWord } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import { who } from "../../../src/shared/narration/turning-point.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { workloadPlan } from "../../support/runs/workload-plans.ts";

interface NarratedRun {
	/** One line for each occurrence and total: "SECONDS TONE SENTENCE". */
	readonly account: string;
	/** The measurement of each outage. */
	readonly outages: readonly string[];
	/** The attributes of the spans with this name that failed. */
	errorsOf(span: string): readonly { readonly error?: string; readonly type?: string }[];
}

function narrate(plan: Plan, untilUs = plan.untilUs): NarratedRun {
	const fold = new TurningPointFold(plan, serviceTables);
	const errors: { name: string | undefined; attributes: object }[] = [];
	const onEvent = (words: Int32Array, start: number): void => {
		if (words[start + recordKindWord] !== kindId("spanFinished")) return;
		const { fields, body } = decodeRecord(words, start) as DecodedEvent;
		if (fields.status === "error")
			errors.push({ name: plan.names[Number(fields.name)], attributes: decodeOrNull(body) as object });
	};
	runPlan(plan, 1, { untilUs, observers: [fold, { onEvent }] });
	const lines = fold
		.occurrencesUntil(untilUs)
		.map(({ atUs, tone, text, subject, detail }) => `${atUs / 1e6} ${tone} ${text.replace(who, subject)}${detail}`);
	return {
		account: [
			...lines,
			...fold.totalsAt(untilUs).map(({ tone, text, detail = "" }) => `end ${tone} ${text}${detail}`),
		].join("\n"),
		outages: fold.health.at({ atUs: untilUs, reachedUs: untilUs }).outages.map(({ counts }) => counts),
		errorsOf: (span) => errors.filter(({ name }) => name === span).map(({ attributes }) => attributes),
	};
}

const withFaults = (lab: string, ...story: string[]): Plan => labPlan(lab, { variant: "no-faults", story });

test("stalls that end because all viewers give up are no recovery", () => {
	const { account, outages } = narrate(labPlan("movie-night", { story: ["8s cut texas texas-origin"] }));
	expect(account).toContain("problem all viewers at viewers-ohio had given up: 12 of 12");
	expect(account).toMatch(/problem the wait at viewers-ohio .* after 8 stalls; the peak was 8 of 12/);
	expect(account).not.toContain("had continued for all");
	expect(outages).toEqual([expect.stringMatching(/^\d+ of \d+ downloads failed/)]);
});

test("errors that end with the crash of their client are no recovery", () => {
	const { account, outages } = narrate(withFaults("tickets", "2s partition {client-1} {server}", "4s crash client-1"));
	expect(account).toContain("progress the errors ended with client-1 down, after 3 errors");
	expect(outages).toEqual(["0 of 3 ticket requests from client-1 were served"]);
});

test("a client that has stopped after an error does not hide the later errors of others", () => {
	const { account } = narrate(
		withFaults("tickets", "1s partition {client-1} {server}", "2s pause client-1", "6s crash server"),
	);
	expect(account).toMatch(/^6\S* problem ticket requests began to fail at client-[23] too/m);
});

describe("files", () => {
	test("a file is lost with its last replica, even if no steward is left to notice", () => {
		const { account } = narrate(labPlan("three-copies", { story: ["17s crash @ireland", "17s wipe @ireland"] }), 18e6);
		expect(account.match(/.* problem .*(read photo|was lost).*/g)).toEqual([
			"17 problem photo.jpg was lost: at least one block had no intact replica left",
		]);
	});

	test("a file on crashed nodes is unavailable until they restart, and not lost", () => {
		const { account } = narrate(withFaults("three-copies", "7s crash texas-* ireland-* tokyo-* for 1s"), 9e6);
		expect(account).toContain("7 problem running nodes had too few replicas to read photo.jpg");
		expect(account).toMatch(/^8\.1\d* recovery running nodes had enough replicas/m);
		expect(account).not.toContain("was lost");
	});

	test.each([
		["data-1", false],
		["data-2", true],
	])("of a file that was saved on data-1 and then on data-2, the loss of %s is told: %s", (node, isTold) => {
		const text = `
id: old-version
title: Two versions
shows: Each version has one replica.
duration: 12s
switches: [{ name: lan }]
nodes:
  - { name: names, services: [{ service: store }, { service: files-steward, config: { copies: 1, spare: 0 } }] }
  - { name: "data-{n}", count: 2, services: [{ service: files-blocks }] }
  - { name: laptop, role: laptop, services: [{ service: shell }] }
links:
  - { between: [lan, [names, data-*, laptop]], latency: 1ms }
scenario:
  - 0s fill disk data-2 for 4s
  - 3s ask laptop "save notes.txt 2KB"
  - 4s fill disk data-1 for 3s
  - 6s ask laptop "save notes.txt 2KB"
`;
		const { account } = narrate(labPlan("old-version", { story: [`8s fail drive ${node} 0`] }, text));
		expect(account.includes("the steward considered notes.txt lost")).toBe(isTold);
		expect(account.includes("notes.txt was lost")).toBe(isTold);
	});

	test("requests for a lost file fail, and those for one that was never saved are void", () => {
		const text = `
id: lost-file
title: A lost file
shows: Files have one replica.
duration: 10s
switches: [{ name: lan }]
nodes:
  - { name: names, services: [{ service: store }, { service: files-steward, config: { copies: 1, spare: 0 } }] }
  - { name: "data-{n}", count: 2, services: [{ service: files-blocks }] }
  - { name: writer, services: [{ service: files-user, config: { files: 6, saveRatio: 1, removeRatio: 0, lasts: 5s } }] }
  - { name: reader, services: [{ service: files-user, config: { files: 7, saveRatio: 0, removeRatio: 0, think: 50ms } }] }
links:
  - { between: [lan, [names, data-*, writer, reader]], latency: 1ms }
`;
		const { account, outages, errorsOf } = narrate(labPlan("lost-file", { story: ["6s fail drive data-1 0"] }, text));
		const errors = errorsOf("files.open");
		const lostCount = errors.filter(({ error }) => error === "lost").length;
		expect(lostCount).toBeLessThan(errors.length);
		expect(outages).toEqual([expect.stringMatching(`^${lostCount} of \\d+ file requests failed$`)]);
		expect(account).toContain(`an error in ${lostCount} of`);
		expect(account).toContain("reader could not open folder/file-");
	});
});

describe("outages", () => {
	test("a user's mistakes in the shell are none", () => {
		const lines = ["opne x", "open", "open never.pdf", "get nothing", "save a 1KB", "rm a", "open a"];
		const story = lines.map((line, index) => `${index + 4}s ask laptop "${line}"`);
		const { account, outages } = narrate(withFaults("budget-pdf", ...story), 12e6);
		expect(account.match(/on laptop failed/g)).toHaveLength(5);
		expect(outages).toEqual([]);
	});

	test.each([
		["budget-pdf", "no-sync", ["1 command failed"]],
		["budget-pdf", "two-die", ["1 command failed"]],
		["shopping-cart", "in-memory", []],
		["two-phase-commit", "coordinator-gone", ["1 transaction took unusually long"]],
		["two-phase-commit", "no-faults", []],
	])("%s with %s has %j", (lab, variant, outages) =>
		expect(narrate(labPlan(lab, { variant })).outages).toEqual(outages),
	);
});

test.each([
	["bank-snapshot", "lost-marker", "snapshot 1 had not finished"],
	["causal-broadcast", "lossy", "had not been delivered everywhere"],
	["deadlock", "nobody-looks", "still waited for a resource"],
	["elections", "cut-in-two", "each considered itself the leader"],
	["gossip", "lost-interest", "had not reached every running node"],
	["mutual-exclusion", "silent-member", "still waited for the critical section"],
	["one-box-or-many", "box-stays-dead", "the sum on box had not finished"],
	["ping", "lossy", "pings had shown no full recovery"],
])("%s ends with a remaining problem only with %s", (lab, variant, sentence) => {
	expect(narrate(labPlan(lab, { variant })).account).toContain(sentence);
	expect(narrate(labPlan(lab)).account).not.toContain("end problem");
});

test.each([
	["leaderless", "no replica of cart-1 was left"],
	["budget-pdf", "all data of the store was lost"],
])("%s loses its data with the disks, not with a crash", (lab, sentence) => {
	const { account } = narrate(withFaults(lab, "4s crash *", "5s wipe *"), 6e6);
	expect(account).toContain(`\n5 problem ${sentence}`);
});

test("a workload's set-up requests are reported if they fail, but not counted", () => {
	const { account, errorsOf } = narrate(workloadPlan("workload: broadcast", "export default () => {};"));
	const { length } = errorsOf("maelstrom.request").filter(({ type }) => type !== "topology");
	expect(account).toContain("the “topology” request to n0 did not succeed");
	expect(account).toContain(`an error in ${length} of ${length} requests`);
});
