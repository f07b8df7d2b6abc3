/** Answers of the second review that its claims cannot show: that the rejected fixes fail, and a history's model. */
import { expect, test } from "vitest";
import { LessonRun } from "../../../src/engine/lesson/lesson-run.ts";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import {
	createPlanCache,
	lessonsFolder,
	parseWithLabs,
	readLessonText,
} from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { answerReceived, requestSent } from "../../../src/os/store/fact-names.ts";
import { required } from "../../../src/shared/errors.ts";
import { decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import type { FactValue } from "../../../src/shared/fact.ts";
import type { Operation } from "../../../src/teaching/lesson/consistency/history-block.ts";
import { findStrongestModel } from "../../../src/teaching/lesson/consistency/orders.ts";
import { defaultLessonSeed, type RunPoint } from "../../../src/teaching/lesson/progress/simulation.ts";

const source = readLessonText(`${lessonsFolder()}/second-review/lesson.md`);
const planOf = createPlanCache();

test.each([
	["callIds=on", "timeout=3s", "charges == 1"],
	["callIds=on", "backoff=1s", "charges == 1"],
	[
		"read=1 write=1 versions=vector",
		"read=1 write=2 versions=clock",
		"facts quorum.added of bob >= 1 between 2500ms and 9s",
	],
	["pool=4 breaker=on", "pool=0 breaker=off retries=3", "errors of visit == 0"],
	["pool=4 breaker=on", "pool=0 breaker=off ttl=1h", "errors of visit == 0"],
])("replacing the fix %s by %s refutes the claim %s", (fix, rejectedFix, claim) => {
	const parsed = parseWithLabs({ ...source, text: source.text.replace(fix, rejectedFix) });
	const findings = walkLesson(engineContext, parsed, { seed: defaultLessonSeed, planOf });
	const refutedLines = findings.map(({ line }) => source.text.split("\n")[line - 1]);
	expect(refutedLines).toContain(`::claim{condition="${claim}"}`);
});

/** The clients' answered operations, in the order of their answers. */
function readHistory(point: RunPoint): readonly Operation[] {
	const plan = planOf(point.setup);
	const calls = new Map<number, FactValue<typeof requestSent> & { readonly atUs: number }>();
	const history: Operation[] = [];
	const run = new LessonRun(engineContext, plan, point);
	run.kernel.log.observe({
		kindIds: new Set([kindId("factStated")]),
		onEvent(words, start) {
			const event = decodeRecord(words, start);
			if (typeof event === "string") throw new Error(event);
			const { node, atUs, fields, body } = event;
			const name = plan.names[Number(fields.name)];
			if (name === requestSent) calls.set(node, { ...(decodeOrNull(body) as FactValue<typeof requestSent>), atUs });
			if (name !== answerReceived) return;
			const { operation, atUs: calledUs } = required(calls.get(node), "a call");
			const answer = decodeOrNull(body) as FactValue<typeof answerReceived>;
			history.push({
				client: required(plan.nodes[node], "a client").name,
				kind: operation.kind === "read" ? "read" : "write",
				variable: "x",
				value: Number(operation.value ?? answer.value),
				start: calledUs,
				end: atUs,
			});
		},
	});
	run.advanceTo(point);
	return history;
}

test("the history in the question on consistency is sequentially consistent, but not linearizable", () => {
	const points: RunPoint[] = [];
	walkLesson(engineContext, parseWithLabs(source), {
		seed: defaultLessonSeed,
		planOf,
		onStep({ blocks }) {
			const point = blocks.find(({ key }) => key === "history")?.before;
			if (point) points.push(point);
		},
	});
	const history = readHistory(required(points[0], "the question's run"));
	expect(history.map(({ client, kind, value }) => `${client} ${kind} ${value}`)).toEqual([
		"ann write 1",
		"ann write 2",
		"bob read 1",
		"ann write 3",
		"bob read 3",
	]);
	expect(findStrongestModel(history)).toBe("sequential");
});
