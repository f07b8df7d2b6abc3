/** Compares the shelves of coupling, search and logical clocks with the nodes' memory and the raw log. */
import { expect, test } from "vitest";
import { partDone, partUnanswered } from "../../../../src/os/coupling/fact-names.ts";
import { noteWritten } from "../../../../src/os/logical-clocks/fact-names.ts";
import { queryAnswered } from "../../../../src/os/search/fact-names.ts";
import { formatShortDuration } from "../../../../src/shared/time-text.ts";
import { checkMoments, type LoggedMoment } from "./logged-shelves.ts";

/** From the spans, which the drawing does not read. */
function listJobs({ log, isRemembered }: LoggedMoment, node: string): readonly string[] {
	const ends = log.of("spanFinished", node);
	return ["counter", "sum", "matrix"].flatMap((job) => {
		const start = log.of("spanStarted", node).findLast(({ fields }) => fields.name === `coupling.${job}`);
		if (start === undefined) return [];
		if (!isRemembered(start)) return "missing lost";
		const end = ends.find(
			({ fields, atUs }) => atUs >= start.atUs && fields.spanSequence === start.fields.spanSequence,
		);
		return end === undefined ? "pending running" : `held ${formatShortDuration(end.atUs - start.atUs)}`;
	});
}

test("each job shows its duration until a crash loses it, and each worker its last part", async () => {
	const faults = [
		[1.6, "crash worker-2 for 3s"],
		[3, "crash box for 1s"],
	] as const;
	const states = await checkMoments({ lab: "one-box-or-many", untilSeconds: 8, faults }, (moment) => {
		const { plan, log, tokensOf, isRemembered, context } = moment;
		const drawnAt = (place: string) => tokensOf(place).map(({ state, text }) => `${state} ${text}`);
		expect(drawnAt("coupling.results:box"), context).toEqual(listJobs(moment, "box"));
		expect(drawnAt("coupling.results:many"), context).toEqual(listJobs(moment, "lead"));
		const timeout = log.facts(partUnanswered).findLast(isRemembered);
		for (const [node, { name, role }] of plan.nodes.entries()) {
			if (role !== "worker") continue;
			const done = log.facts(partDone, name).findLast(isRemembered);
			const isSilent = timeout?.body.worker === name && timeout.atUs > (done?.atUs ?? 0);
			const expected = isSilent ? `moved part ${timeout.body.part + 1}` : done && `held part ${done.body.part + 1}`;
			expect(drawnAt(`coupling.part:${node}`)[0], context).toBe(expected);
		}
	});
	expect(states).toEqual(["held", "missing", "moved", "pending"]);
});

test("a counter that loses updates is drawn as wrong, and only that job", async () => {
	const states = await checkMoments(
		{ lab: "one-box-or-many", parameters: { atomics: "off" }, untilSeconds: 1 },
		(moment) => {
			for (const { state, event = -1 } of moment.tokensOf("coupling.results:box")) {
				const { got, expected } = Object(moment.log.events[event]?.body);
				if (state !== "missing") expect(state === "bad", moment.context).toBe(got !== expected);
			}
		},
	);
	expect(states).toContain("bad");
});

test.each([
	{ repeatAfter: "off", expected: ["bad", "held", "missing"] },
	{ repeatAfter: "p50", expected: ["bad", "held", "missing", "new"] },
])("with hedging $repeatAfter, tiles show late and unreachable servers", async ({ repeatAfter, expected }) => {
	const parameters = { servers: "6", slowRatio: "0.2", repeatAfter };
	const faults = [
		[6, "crash server-6"],
		[7, "cut search server-1"],
	] as const;
	const states = await checkMoments({ lab: "slowest-answer", parameters, untilSeconds: 10, faults }, (moment) => {
		const { kernel, log, captions, tokensOf, context } = moment;
		if (kernel.inspect(0)?.search === undefined) return void expect(captions.tiles, context).toBeUndefined();
		const query = log.facts(queryAnswered).findLast(moment.isRemembered)?.body;
		expect(tokensOf("search.latest")[0]?.text, context).toBe(query && `took ${formatShortDuration(query.durationUs)}`);
		const servers = [1, 2, 3, 4, 5, 6];
		const silent = servers.filter((node) => kernel.nodes[node]?.status !== "up" || !moment.canTalk(0, node));
		const covered = silent.filter((node) => repeatAfter !== "off" && !silent.includes((node % 6) + 1));
		expect(tokensOf("search.parts"), context).toMatchObject(
			silent.map((node) => ({ text: `part ${node}`, state: covered.includes(node) ? "new" : "missing" })),
		);
		for (const node of servers) {
			const answer = query && (query.late.includes(`server-${node}`) ? "bad" : "held");
			const state = covered.some((part) => (part % 6) + 1 === node) ? "new" : answer;
			expect(captions.tiles?.get(node)?.state, context).toBe(silent.includes(node) ? "missing" : state);
		}
	});
	expect(states).toEqual(expected);
});

test.each([
	{ stamp: "wall", expected: ["held", "missing", "new"] },
	{ stamp: "lamport", expected: ["held", "new"] },
	{ stamp: "hybrid", expected: ["held", "new"] },
])("with $stamp clocks, a node shows its note, and the table both times of each write", async ({ stamp, expected }) => {
	const parameters = { stamp, period: "1s" };
	const states = await checkMoments({ lab: "which-came-first", parameters, untilSeconds: 8 }, (moment) => {
		const { plan, kernel, log, tokensOf, isRemembered, context } = moment;
		for (const [node, { name }] of plan.nodes.entries()) {
			const drawn = /“(.*)”/.exec(tokensOf(`clocks.note:${node}`)[0]?.text ?? "")?.[1];
			// No fact tells of the first note that a node receives.
			const hasPublished = log.of("factStated", name).some(isRemembered);
			expect(drawn, context).toBe(hasPublished ? kernel.inspect(node)?.["logical-clocks"]?.note : undefined);
		}
		const writes = log.facts(noteWritten).slice(-4);
		const table = tokensOf("clocks.writes");
		expect(table.length, context).toBe(4 * writes.length);
		for (const [column, { node, atUs, body }] of writes.entries()) {
			const [writer, text, ...times] = table.filter(({ slot }) => slot % 4 === column).map((token) => token.text);
			expect([writer, text, ...times.map(Number.parseFloat)], context).toEqual([
				node,
				`“${body.text}”`,
				expect.closeTo(atUs / 1e6, 1),
				expect.closeTo(body.stamp[0] / (stamp === "lamport" ? 1 : 1e6), 1),
			]);
		}
	});
	expect(states).toEqual(expected);
});
