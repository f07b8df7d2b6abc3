/** Properties of individual labs beyond their own checks, which all-labs.test.ts covers. */
import { describe, expect, test } from "vitest";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { RecordBuffer, recordLengthWord } from "../../../src/shared/events/event-record.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan, labText, reducedParameters, runAndListFailures, runPlan } from "../../support/runs/lab-run.ts";

test("front-door: overload is shed, which affects users but not servers", () => {
	expect(runAndListFailures("front-door", 1, { parameters: { ratePerSecond: "1000" } })).toEqual(["users-unaffected"]);
});

test("checks give the same results on a stored log as on the live run", () => {
	const plan = labPlan("front-door", { variant: "no-admission", untilUs: 8_000_000 });
	const live = new CheckSet(plan);
	const stored = new RecordBuffer();
	const storingObserver = {
		onEvent: (words: Int32Array, start: number) =>
			void stored.append(words, start, words[start + recordLengthWord] as number),
	};
	runPlan(plan, 1, { observers: [live, storingObserver] });
	const replayed = new CheckSet(plan);
	for (
		let start = 0, index = 0;
		start < stored.length;
		start += stored.words[start + recordLengthWord] as number, index++
	)
		replayed.onEvent(stored.words, start, index);
	expect(replayed.verdicts(plan.untilUs)).toEqual(live.verdicts(plan.untilUs));
	expect(live.verdicts(plan.untilUs).some(({ ok }) => !ok)).toBe(true);
});

/** A variant must fail because of the rule it removes, not because of its scenario. */
test.each([
	["stale-reads", "reads: unchecked", "reads: index", "no-write-lost"],
	["lease-and-drift", "reads: lease", "reads: index", "no-write-lost"],
	["no-sync", 'sync: "off"', 'sync: "on"', "no-write-lost"],
	["older-term", 'commitOldTerms: "yes"', 'commitOldTerms: "no"', "same-history"],
	["no-quorum", "quorum: 1", "quorum: 3", "same-history"],
	["no-pre-vote", 'preVote: "off" } }\n  #', 'preVote: "on" } }\n  #', "calm"],
])(
	"leader-election: the scenario of %s passes with the rule restored",
	(variant, brokenSetting, restoredSetting, check) => {
		const text = labText("leader-election");
		expect(text).toContain(brokenSetting);
		const plan = labPlan("leader-election", { variant }, text.replace(brokenSetting, restoredSetting));
		expect(runPlan(plan, 1).failures).not.toContain(check);
	},
);

describe("budget-pdf", () => {
	test.each(["texas-1", "ireland-1", "tokyo-1"])("the user gets the same file back when %s crashes", (victim) => {
		const plan = labPlan("budget-pdf", { parameters: { victim } });
		const list = new EventList(plan);
		expect(runPlan(plan, 4, { observers: [list] }).failures).toEqual([]);
		const answers = list.of("answered", "laptop").map(({ body }) => String(body));
		const [saved, , opened, savedAgain, openedAgain, openedLast] = answers.map(
			(answer) => /checksum (\w+)/.exec(answer)?.[1],
		);
		expect([opened, openedAgain, openedLast]).toEqual([saved, savedAgain, savedAgain]);
		expect(saved).not.toBe(savedAgain);
	});
});

/** Other erasure codes and placements must be as safe, or the lab would credit the wrong mechanism. */
test.each([
	[{ copies: "6+3" }, 1],
	[{ placement: "copysets" }, 1],
	[{ copies: "6+3", placement: "copysets" }, 2],
])("ten-thousand-drives loses nothing with %o", (parameters, seed) => {
	const lab = "ten-thousand-drives";
	expect(runAndListFailures(lab, seed, { parameters: { ...reducedParameters[lab], ...parameters } })).not.toContain(
		"no-data-lost",
	);
});
