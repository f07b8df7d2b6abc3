/** The rows of Events › Turning points, for real runs, compared with the commands that those were given. */
import { expect, test } from "vitest";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import {
	listTurningPointRows,
	matchesRow,
	type TurningPointRow,
} from "../../../src/renderer/features/run/panels/events/turning-point-rows.ts";
import type { PinnedNote } from "../../../src/renderer/features/run/state/notes/run-notes.ts";
import { TurningPointFold } from "../../../src/shared/account/turning-point-fold.ts";
import { turningPointsAt } from "../../../src/shared/account/turning-point-selection.ts";
import { isSearchError, parseSearch } from "../../../src/shared/events/search-query.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { formatTenths } from "../../../src/shared/time-text.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

function rowsOf(plan: Plan, notes: readonly PinnedNote[] = []): readonly TurningPointRow[] {
	const fold = new TurningPointFold(plan, serviceTables);
	const { untilUs } = plan;
	runPlan(plan, 1, { observers: [fold] });
	const points = turningPointsAt(fold.occurrencesUntil(untilUs), untilUs);
	const periods = fold.health.at({ atUs: untilUs, reachedUs: untilUs }).faults;
	return listTurningPointRows({ plan, points, periods, notes });
}

function idlePlan(story: readonly (readonly [atUs: number, line: string])[]): Plan {
	const idle = { services: [] };
	return tinyPlan({ nodes: { a: idle, b: idle, c: idle }, story }, registry);
}

const computerPlan = (untilUs: number, story: readonly string[]): Plan =>
	labPlan("one-computer", { freePlay: true, untilUs, story });

test("each fault can be left out from the one row that tells it, also if faults share a sentence", () => {
	const plan = idlePlan([
		[10_000, "crash a"],
		[10_000, "crash b"],
		[10_000, "pause c"],
		[20_000, "restart a"],
		[30_000, "crash a"],
	]);
	const linesOf = (row: TurningPointRow): readonly string[] =>
		row.kind === "point" ? row.faults.map(({ atUs, line }) => `${atUs} ${line}`) : [];
	expect(rowsOf(plan).map((row) => [row.text, ...linesOf(row)])).toEqual([
		["a and b crashed.", "10000 crash a", "10000 crash b"],
		["c was paused.", "10000 pause c"],
		["a restarted."],
		["a crashed.", "30000 crash a"],
	]);
});

test("notes stand among the turning points by time, as they were typed, and the search finds both", () => {
	const plan = idlePlan([
		[10_000, "crash a"],
		[30_000, "pause b"],
	]);
	const noteAt = (atUs: number, node: number, text: string): PinnedNote => {
		const note = { id: atUs, branch: 0, eventIndex: -1, wallMs: 0, text, pin: { atUs, node } };
		return { number: 1, atUs, node, note };
	};
	const rows = rowsOf(plan, [noteAt(10_000, -1, "who saw the crash"), noteAt(20_000, 1, "still up")]);
	const found = (search: string): readonly string[] => {
		const query = parseSearch(search, plan);
		if (isSearchError(query)) throw new Error(query.message);
		return rows.filter((row) => matchesRow(query, row)).map(({ text }) => text);
	};
	expect(found("")).toEqual(["a crashed.", "who saw the crash", "still up", "b was paused."]);
	expect(found("CRASH")).toEqual(["a crashed.", "who saw the crash"]);
	expect(found("node=b")).toEqual(["still up", "b was paused."]);
	expect(found("at>=20ms at<=25ms")).toEqual(["still up"]);
});

test("a line that the shell refuses is a turning point only if the disks are full", () => {
	const typed = (seconds: number, line: string): string => `${seconds}s ask laptop "${line}"`;
	const story = [
		typed(3, "nonsense"),
		typed(4, "cat missing"),
		typed(5, "echo one > a"),
		"6s fill disk role:worker",
		typed(7, "echo two > b"),
	];
	const lines = rowsOf(computerPlan(12_000_000, story)).flatMap(
		({ text }) => /^“(.*?)” on laptop/.exec(text)?.[1] ?? [],
	);
	expect(lines).toEqual(["echo one > a", "echo two > b"]);
});

test("a row's time is rounded to tenths", () => {
	expect([0, 150_000, 6_312_000, 31_099_999].map(formatTenths)).toEqual(["0.0 s", "0.2 s", "6.3 s", "31.1 s"]);
});
