import { expect, test } from "vitest";
import { noteKept, noteWritten } from "../../../os/logical-clocks/fact-names.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { listWrites } from "./drawing-model.ts";

const clocksModelFacts = [noteWritten, noteKept];
const second = 1_000_000;
const planWith = (stamp: string): Plan =>
	({
		names: [...clocksModelFacts],
		nodes: ["A", "B", "C"].map((name) => ({
			name,
			services: [{ service: "logical-clocks", config: { stamp } }],
		})),
	}) as unknown as Plan;
const entry = (node: number, name: (typeof clocksModelFacts)[number], atUs: number, value: PlainValue): FactEntry => ({
	node,
	name: clocksModelFacts.indexOf(name),
	key: "1",
	index: atUs,
	atUs,
	value,
});
const isHidden = (node: number): boolean => node === 2;
const write = { key: "1", heard: [], stamp: [0, 0, 0], vector: [], hybrid: [0, 0] };
const question = entry(1, noteWritten, second / 2, {
	...write,
	id: [1, 1],
	text: "question",
	wallUs: 2.5 * second,
	lamport: 1,
});
const answer = entry(0, noteWritten, second, { ...write, id: [0, 1], text: "answer", wallUs: second, lamport: 3 });
const discarded = entry(0, noteKept, second, { key: "0 1", winner: [1, 1], loser: [0, 1] });

test("lists writes in order with their timestamps and marks the discarded one", () => {
	const writes = listWrites({ plan: planWith("wall"), facts: [answer, question, discarded], isHidden });
	expect(writes.map(({ text, writer, timestamp, outcome }) => [text, writer, timestamp, outcome])).toEqual([
		["question", "B", { time: "12:00:02.500" }, "kept"],
		["answer", "A", { time: "12:00:01.000" }, "lost"],
	]);
});

test("with Lamport clocks, writes are stamped with counters", () => {
	const writes = listWrites({ plan: planWith("lamport"), facts: [question, answer], isHidden });
	expect(writes.map(({ timestamp }) => timestamp)).toEqual([{ number: 1 }, { number: 3 }]);
});

test("an older write that loses is replaced, and writes that were never compared stay with their writers", () => {
	const outcomes = (facts: readonly FactEntry[]) =>
		listWrites({ plan: planWith("lamport"), facts, isHidden }).map(({ outcome }) => outcome);
	const replaced = entry(0, noteKept, second, { key: "1 1", winner: [0, 1], loser: [1, 1] });
	expect(outcomes([question, answer, replaced])).toEqual(["replaced", "kept"]);
	expect(outcomes([question, answer])).toEqual(["keptByWriter", "keptByWriter"]);
});
