import { describe, expect, test } from "vitest";
import { groupByTopic, type LabTopic, labTopics } from "./topics.ts";

const lab = (id: string, topic: LabTopic | null = null, place: number | null = null) => ({ id, topic, place });
const summarise = (labs: readonly ReturnType<typeof lab>[]) =>
	groupByTopic(labs).map(({ topic, labs: group }) => [topic, ...group.map(({ id }) => id)]);

describe("labs by topic", () => {
	test("topics are in teaching order, and labs without a topic come last", () => {
		expect(summarise([lab("own"), lab("ping", "the-lab-itself"), lab("budget-pdf", "one-system")])).toEqual([
			["one-system", "budget-pdf"],
			["the-lab-itself", "ping"],
			[null, "own"],
		]);
	});

	test("labs within a topic are sorted by position, then id; labs without a position come last", () => {
		const [topic] = labTopics;
		expect(summarise([lab("a", topic), lab("d", topic, 2), lab("c", topic, 2), lab("b", topic, 1)])).toEqual([
			[topic, "b", "c", "d", "a"],
		]);
	});

	test("an empty list has no topics", () => {
		expect(groupByTopic([])).toEqual([]);
	});
});
