import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Telling } from "../narration/narration.ts";
import { OccurrenceList, topicOccurrencesMax } from "../narration/occurrence-list.ts";
import { type Occurrence, type TurningPoint, who } from "../narration/turning-point.ts";
import { plainNodeNoun } from "../plan/node-noun.ts";
import { formatAccountTime } from "../time-text.ts";
import { briefPointsAt } from "./brief-points.ts";
import { isFaultOrRepair, listedChangeTimesMax } from "./phases.ts";
import { mostImportant, turningPointsAt } from "./turning-point-selection.ts";

type Entry = readonly [seconds: number, node: number, telling?: Partial<Telling>];

function occurrencesOf(entries: readonly Entry[]): readonly Occurrence[] {
	const list = new OccurrenceList(plainNodeNoun);
	for (const [index, [seconds, node, telling]] of entries.entries())
		list.add(
			{ topic: "crashes", tone: "problem", text: `${who} crashed`, ...telling },
			{ index, atUs: seconds * 1_000_000, node, name: `web-${node}` },
		);
	return list.items;
}

const textsAt = (entries: readonly Entry[], seconds = 1_000_000): readonly string[] =>
	turningPointsAt(occurrencesOf(entries), seconds * 1_000_000).map(({ text }) => text);
const repeat = (count: number, entry: (index: number) => Entry): readonly Entry[] =>
	Array.from({ length: count }, (_, index) => entry(index));

describe("the account as of a time", () => {
	test("counts only the repetitions up to that time", () => {
		const crashes = repeat(12, (index) => [29 + index, 3]);
		expect(textsAt(crashes)).toEqual(["web-3 crashed 12 times between 29.0 s and 40.0 s"]);
		expect(textsAt(crashes, 33.5)).toEqual(["web-3 crashed 5 times between 29.0 s and 33.0 s"]);
		expect(textsAt(crashes, 29)).toEqual(["web-3 crashed"]);
		expect(textsAt(crashes, 28)).toEqual([]);
	});

	test("keeps a few repetitions in place if something happened between them", () => {
		const restart = { topic: "restarts", text: `${who} restarted` };
		expect(
			textsAt([
				[1, 3],
				[2, 3, restart],
				[3, 3],
			]),
		).toEqual(["web-3 crashed", "web-3 restarted", "web-3 crashed"]);
	});

	test("gives nodes one line only if they acted together", () => {
		expect(
			textsAt([
				[1, 2],
				[1, 1],
				[1.001, 3],
			]),
		).toEqual(["web-1 and web-2 crashed", "web-3 crashed"]);
		expect(textsAt(repeat(1_000, (node) => [1, node]))).toEqual([
			"web-0, web-1, web-2, web-3 and 996 more nodes crashed",
		]);
	});

	test("names only the nodes that have acted by that time", () => {
		const entries = repeat(3, (node) => [1 + node, node, { tone: "problem", togetherUs: 1_000_000 }]);
		expect(textsAt(entries, 2)).toEqual(["web-0 and web-1 crashed (between 1.0 s and 2.0 s)"]);
	});

	test("names the first node first, also in an abridged list", () => {
		const entries = repeat(20, (turn) => [turn, 19 - turn, { togetherUs: 1_000_000 }]);
		expect(textsAt(entries)).toEqual([expect.stringMatching(/^web-19, web-18, .* more nodes crashed/)]);
	});

	test("does not join nodes across a repair", () => {
		const failed = { tone: "problem", text: `${who} failed`, togetherUs: 9_000_000 } as const;
		const healed = { topic: "heals", tone: "repair", text: "healed" } as const;
		expect(
			textsAt([
				[1, 1, failed],
				[2, 0, healed],
				[3, 2, failed],
			]),
		).toEqual(["web-1 failed", "healed", "web-2 failed"]);
	});

	test("keeps the first and the latest election when it folds the others", () => {
		const elections = repeat(9, (term) => [
			term,
			term % 2,
			{ text: `${who} leads`, commonText: "a node won", detail: ` term ${term}`, isStatus: true },
		]);
		expect(textsAt(elections)).toEqual([
			"web-0 leads term 0",
			"a node won 7 more times between 1.0 s and 7.0 s, starting with web-1",
			"web-0 leads term 8",
		]);
	});

	test("says “more” only if the first line is one of them", () => {
		const wins = repeat(5, (turn) => [turn, Math.min(turn, 1), { text: `${who} won`, commonText: "a node won" }]);
		expect(textsAt(wins)).toEqual(["web-0 won", "web-1 won 4 times between 1.0 s and 4.0 s"]);
	});

	test("counts repetitions with a plural subject if the narrator has one", () => {
		const wording = { text: `${who} took one`, commonText: "one was taken", countedText: "snapshots were taken" };
		expect(textsAt(repeat(5, (turn) => [turn, turn, wording]))).toEqual([
			"web-0 took one",
			"4 more snapshots were taken between 1.0 s and 4.0 s",
		]);
	});

	test("counts the middle of a topic with many different lines", () => {
		const texts = textsAt(repeat(50, (node) => [node, node]));
		expect(texts).toHaveLength(7);
		expect(texts[3]).toBe("44 more crashes between 3.0 s and 46.0 s, starting with web-3");
		expect(texts.at(-1)).toBe("web-49 crashed");
	});

	test("shows only the latest time of a recurring state", () => {
		const totals = repeat(5, (count) => [count, 0, { text: `${count} so far`, isRecurring: true }]);
		expect(textsAt(totals, 3)).toEqual(["3 so far"]);
	});

	test("says when it has stopped counting", () => {
		const texts = textsAt(repeat(topicOccurrencesMax + 10, (index) => [index / 100, 3]));
		expect(texts).toEqual([
			"web-3 crashed 5,000 times between 0.0 s and 49.99 s",
			"further crashes are neither listed nor counted, because there are too many",
		]);
	});

	test("keeps a subject with special characters as text", () => {
		expect(textsAt([[1, 1, { subject: "$& \n" }]])).toEqual(["$&   crashed"]);
	});
});

test("the most important turning points keep their order", () => {
	const entries: readonly Entry[] = [
		[1, 1],
		[2, 2, { importance: "minor" }],
		[3, 3, { importance: "major" }],
	];
	const points = mostImportant(turningPointsAt(occurrencesOf(entries), 9_000_000), 2);
	expect(points.map(({ label }) => label)).toEqual(["web-1 crashed", "web-3 crashed"]);
});

test.each([
	[0, "0.0 s"],
	[6_000_000, "6.0 s"],
	[6_319_999, "6.319 s"],
	[8_683_200_000_000, "100.5 days"],
])("%d µs is written as %s", (us, text) => expect(formatAccountTime(us)).toBe(text));

describe("folding among faults and repairs", () => {
	const crash = { tone: "fault" } as const;
	const restart = { topic: "restarts", tone: "repair", text: `${who} restarted` } as const;
	const loss = { topic: "losses", text: "an item was lost" };
	const change = fc.tuple(fc.nat(11), fc.constantFrom<Partial<Telling>>(crash, restart));
	const consequence = fc.tuple(
		fc.nat(11),
		fc.constantFrom<Partial<Telling>>(
			loss,
			{ topic: "timeouts", text: `${who} gave up` },
			{ topic: "suspicions", text: `${who} suspected a node`, togetherUs: 9_000_000 },
			{ topic: "elections", text: `${who} won`, commonText: "a node won", isStatus: true },
		),
	);
	const randomRun = (changeCount: { minLength: number; maxLength: number }, consequencesMax: number) =>
		fc
			.array(fc.tuple(change, fc.array(consequence, { maxLength: consequencesMax, size: "max" })), changeCount)
			.map((phases) => phases.flatMap(([first, others]) => [first, ...others]))
			.map((draws) => occurrencesOf(draws.map(([node, telling], seconds) => [seconds, node, telling])));

	/** Also checks that each occurrence is counted once, and that each line names its first node first. */
	function checkedAccount(occurrences: readonly Occurrence[]): readonly TurningPoint[] {
		const points = turningPointsAt(occurrences, Number.MAX_SAFE_INTEGER);
		expect(points.reduce((sum, { count }) => sum + count, 0)).toBe(occurrences.length);
		for (const { text, index } of points) expect(/web-\d+/.exec(text)?.[0] ?? "").toBe(occurrences[index]?.subject);
		return points;
	}

	test("no line spans a fault or a repair", async () => {
		const property = fc.property(randomRun({ minLength: 10, maxLength: listedChangeTimesMax }, 60), (occurrences) => {
			const points = checkedAccount(occurrences);
			for (const { atUs } of occurrences.filter(isFaultOrRepair))
				expect(points.filter((point) => point.atUs < atUs && atUs <= point.lastUs)).toEqual([]);
		});
		await fc.assert(property, { seed: 1, numRuns: 30 });
	});

	test("hundreds of faults give a short account that counts everything", async () => {
		const property = fc.property(randomRun({ minLength: 300, maxLength: 600 }, 4), (occurrences) => {
			expect(checkedAccount(occurrences).length).toBeLessThan(100);
		});
		await fc.assert(property, { seed: 1, numRuns: 10 });
	});

	test("a single fault within a long series still separates the lines", () => {
		const series = repeat(400, (seconds) => [seconds, seconds === 200 ? 2 : 1, seconds % 2 === 0 ? crash : loss]);
		expect(textsAt(series)).toEqual([
			"web-1 crashed",
			"an item was lost",
			"web-1 crashed 99 times between 2.0 s and 198.0 s",
			"an item was lost 99 times between 3.0 s and 199.0 s",
			"web-2 crashed",
			"an item was lost 99 times between 201.0 s and 397.0 s",
			"web-1 crashed 98 times between 202.0 s and 396.0 s",
			"web-1 crashed",
			"an item was lost",
		]);
	});
});

describe("a timeline's wording, which stands beside the time of the first occurrence", () => {
	const wordingsOf = (entries: readonly Entry[]): readonly (readonly string[])[] =>
		briefPointsAt(occurrencesOf(entries), 1e9, 0).map(({ sentence, label }) => [sentence, label]);
	const together = { label: `${who} down`, togetherUs: 500_000 };

	test("gives the last time of nodes that acted one after the other", () => {
		expect(
			wordingsOf([
				[6.9, 1, together],
				[7.2, 2, together],
			]),
		).toEqual([["web-1 and web-2 crashed (the last at 7.2 s)", "2 nodes down (the last at 7.2 s)"]]);
	});

	test("gives the last time of the occurrences that it counts", () => {
		const sentences = wordingsOf(repeat(50, (node) => [node, node])).map(([sentence]) => sentence);
		expect(sentences[3]).toBe("44 more crashes (the last at 46.0 s)");
	});

	test("adds no time if the sentence is true from the first occurrence on", () => {
		expect(wordingsOf(repeat(2, (node) => [6.9, node, together]))).toEqual([
			["web-0 and web-1 crashed", "2 nodes down"],
		]);
		expect(wordingsOf(repeat(12, (turn) => [turn, 3, together]))).toEqual([["web-3 crashed", "web-3 down"]]);
	});
});
