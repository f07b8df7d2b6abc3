/** The timestamps and the answers about vector clocks, against happened-before as the raw messages define it. */
import { describe, expect, test } from "vitest";
import { LessonRun } from "../../../src/engine/lesson/lesson-run.ts";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { causalOrder } from "../../../src/os/logical-clocks/vector.ts";
import { listStampedWrites, type StampedWrite } from "../../../src/renderer/views/clocks/timeline-notes.ts";
import { required } from "../../../src/shared/errors.ts";
import { type DecodedEvent, decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import type { FactEntry } from "../../../src/shared/projection/latest-facts.ts";
import { namedBlocks } from "../../../src/teaching/lesson/editions/layout.ts";
import { defaultLessonSeed, type RunPoint } from "../../../src/teaching/lesson/progress/simulation.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";
import { attemptTask } from "./task-driver.ts";

const planOf = createPlanCache();

/** What a node, or a message, has in its past. */
interface Knowledge {
	/** Event indexes of writes. */
	readonly writes: ReadonlySet<number>;
	/** The number of writes and receipts in the longest chain that ends here. */
	readonly depth: number;
}

interface TracedWrite extends StampedWrite {
	/** Includes the write itself. */
	readonly past: Knowledge;
}

/** The writes as the diagram has them, each with its past. The past uses no timestamp of the service. */
function traceWrites(point: RunPoint): readonly TracedWrite[] {
	const plan = planOf(point.setup);
	const ofNodes: Knowledge[] = plan.nodes.map(() => ({ writes: new Set(), depth: 0 }));
	const ofMessages = new Map<string, Knowledge>();
	const ofWrites = new Map<number, Knowledge>();
	const facts: FactEntry[] = [];
	const kindIds = new Set([kindId("factStated"), kindId("messageSent"), kindId("messageDelivered")]);
	const trace = ({ kind, node, atUs, fields, body }: DecodedEvent, index: number): void => {
		const own = required(ofNodes[node], "a node");
		if (kind === "messageSent") ofMessages.set(`${node} ${fields.sequence}`, own);
		else if (kind === "messageDelivered") {
			const sent = required(ofMessages.get(`${fields.from} ${fields.sequence}`), "a sent message");
			ofNodes[node] = { writes: own.writes.union(sent.writes), depth: Math.max(own.depth, sent.depth) + 1 };
		} else if (plan.names[Number(fields.name)] === "clock.write") {
			ofNodes[node] = { writes: new Set([...own.writes, index]), depth: own.depth + 1 };
			ofWrites.set(index, ofNodes[node]);
			facts.push({ node, atUs, index, name: Number(fields.name), key: "", value: decodeOrNull(body) ?? null });
		}
	};
	const run = new LessonRun(engineContext, plan, point);
	run.kernel.log.observe({
		kindIds,
		onEvent(words, start, index) {
			const event = decodeRecord(words, start);
			if (typeof event === "string") throw new Error(event);
			trace(event, index);
		},
	});
	run.advanceTo(point);
	const drawn = listStampedWrites({ plan, facts, nameOf: ({ name }) => plan.names[name] ?? "" });
	expect(drawn, "the diagram has every write").toHaveLength(facts.length);
	return drawn.map((write) => ({ ...write, past: required(ofWrites.get(write.index), "a write") }));
}

/** The run point of each diagram in the lesson, by the heading of its step. */
function findDiagrams(id: string): ReadonlyMap<string, RunPoint> {
	const diagrams = new Map<string, RunPoint>();
	const parsed = readCachedLesson(id);
	walkLesson(engineContext, parsed, {
		seed: defaultLessonSeed,
		planOf,
		onStep({ index, blocks }) {
			const point = blocks.find(({ block }) => block.kind === "show" && block.view === "vectors")?.before;
			if (point) diagrams.set(required(parsed.lesson.steps[index], "a step").heading, point);
		},
	});
	return diagrams;
}

const isBefore = (a: TracedWrite, b: TracedWrite): boolean => a !== b && b.past.writes.has(a.index);
const areConcurrent = (a: TracedWrite, b: TracedWrite): boolean => a !== b && !isBefore(a, b) && !isBefore(b, a);
const vectorOf = ({ past }: TracedWrite, writes: readonly TracedWrite[]): readonly number[] =>
	[0, 1, 2].map((member) => writes.filter(({ node, index }) => node === member && past.writes.has(index)).length);

const points = new Map([...findDiagrams("vector-clocks"), ...findDiagrams("second-review")]);
const diagrams = new Map([...points].map(([heading, point]) => [heading, traceWrites(point)]));
const writesAt = (heading: string): readonly TracedWrite[] => required(diagrams.get(heading), heading);

function findWrite(writes: readonly TracedWrite[], name: string): TracedWrite {
	return required(
		writes.find(({ text }) => text === name),
		name,
	);
}

function answerOf(id: string, question: string): string {
	const block = required(namedBlocks(readCachedLesson(id).lesson).get(question), question);
	if (block.kind === "number") return block.answer;
	return "options" in block ? block.options.flatMap(({ text, isRight }) => (isRight ? text : [])).join() : "";
}

describe.each([...diagrams])("the diagram of the step %s", (_, writes) => {
	test("shows vectors that count each node's writes in the past, and Lamport times that count the longest chain", () => {
		for (const write of writes) {
			expect(JSON.parse(write.vector), write.text).toEqual(vectorOf(write, writes));
			expect(write.lamport, write.text).toBe(`Lamport ${write.past.depth}`);
		}
	});

	test("has vectors whose comparison is happened-before", () => {
		for (const a of writes)
			for (const b of writes.filter((other) => other !== a)) {
				const expected = isBefore(a, b) ? "before" : isBefore(b, a) ? "after" : "concurrent";
				expect(causalOrder(JSON.parse(a.vector), JSON.parse(b.vector)), `${a.text}, ${b.text}`).toBe(expected);
			}
	});
});

test("the vectors that the student predicts and works out are those of the run", () => {
	// The lesson stops before t, whose label would give away the answer in an assignment.
	const writes = traceWrites({ ...required(points.get("Work one out"), "the step"), atUs: 1_000_000 });
	const answers = (...questions: readonly string[]): string =>
		questions.map((question) => answerOf("vector-clocks", question)).join();
	expect(
		[answers("second"), answers("indirect"), `[${answers("own", "middle", "last")}]`].map((text) => JSON.parse(text)),
	).toEqual(["q", "s", "t"].map((name) => vectorOf(findWrite(writes, name), writes)));
});

test("r and q are concurrent, as the answer says", () => {
	const writes = writesAt("Compare two vectors");
	expect(areConcurrent(findWrite(writes, "r"), findWrite(writes, "q"))).toBe(true);
	expect(answerOf("vector-clocks", "compare")).toBe("r and q are concurrent");
});

test.each([
	["lower", -1],
	["higher", 1],
])("the only selection that passes as the %s event belongs to the only concurrent pair", (task, sign) => {
	const writes = writesAt("Find the concurrent pair");
	const concurrent = writes.filter((a) => writes.some((b) => areConcurrent(a, b)));
	const expected = concurrent.filter((a) => concurrent.some((b) => Math.sign(a.past.depth - b.past.depth) === sign));
	const accepted = writes.filter(
		({ index }) => attemptTask({ lesson: "vector-clocks", task, inputs: [`event ${index}`] }).isSolved,
	);
	expect([concurrent.length, expected.length]).toEqual([2, 1]);
	expect(accepted).toEqual(expected);
});

test("the counts of earlier and of concurrent events are those of the runs", () => {
	const six = writesAt("Read the past from a vector");
	const earlier = six.filter((write) => isBefore(write, findWrite(six, "z")));
	expect(answerOf("vector-clocks", "past")).toBe(String(earlier.length));
	const five = writesAt("Time and order");
	const concurrent = five.filter((write) => areConcurrent(write, findWrite(five, "r")));
	expect(answerOf("second-review", "concurrent")).toBe(String(concurrent.length));
});
