import { describe, expect, onTestFinished, test, vi } from "vitest";
import { drain, TimelineRun } from "../../../test/support/drawing/timeline-run.ts";
import type { StateTimelineData } from "../../drawing/state-timeline/timeline-data.ts";
import { compileLabText } from "../../engine/run/recover-overrides.ts";
import { serviceTables } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { attachFiles } from "../../shared/program/attached-files.ts";
import type { LogSource } from "../session-store/log-location.ts";
import { ProgramStates, replayedEventsMax } from "./program-states.ts";

const script = `export default (node) => {
  let ticks = 0;
  node.every("1s", () => { ticks++; });
  node.show(() => ({ ticks, isOld: ticks > 1, light: ["red", "green", "amber"][ticks % 3] }));
};`;
const python = `async def main(node):
    ticks = []
    node.every("1s", lambda: ticks.append(1))
    node.show(lambda: {"ticks": ticks, "is_old": len(ticks) > 1})
`;

function planOf(text: string, file = "light.js"): Plan {
	const lab = `format: 1
id: light
title: Light
shows: A traffic light.
duration: 3500ms
nodes:
  - { name: a, bootDelay: 100ms, services: [{ service: ./${file} }] }
`;
	return compileLabText(serviceTables, attachFiles(lab, new Map([[file, text]])), {});
}

const wordsOf = ({ nodes }: StateTimelineData): readonly string[] =>
	nodes[0]!.changes.filter(({ text }) => text !== "").map(({ atUs, text }) => `${(atUs / 1e6).toFixed(1)} ${text}`);

test("a field of words is preferred, and its later words are shaded", () => {
	const data = new TimelineRun(planOf(script)).finish().exported();
	expect(wordsOf(data)).toEqual(["0.0 red", "1.0 green", "2.0 amber", "3.0 red"]);
	expect(data.nodes[0]!.changes.slice(-3).map(({ shade }) => shade)).toEqual([1, 2, undefined]);
});

test("a Python program shows the field with the fewest values, in Python's spelling", () => {
	const data = new TimelineRun(planOf(python, "light.py")).finish().exported();
	expect(wordsOf(data)).toEqual(["0.0 is_old False", "2.0 is_old True"]);
});

test("the timeline follows a live program through a user's crash", async () => {
	const run = new TimelineRun(planOf(script));
	expect(wordsOf(await run.advance(1_500_000).inWindow())).toEqual(["0.0 red", "1.0 green"]);
	run.recording.kernel.command("crash a for 500ms", 1_500_000);
	expect(wordsOf(await run.advance(3_400_000).inWindow())).toEqual(["0.0 red", "1.0 green", "2.1 red", "3.1 green"]);
	run.finish();
});

describe("there are no words", () => {
	function countLanes(change: (source: LogSource) => Partial<LogSource>, fuelMax?: number): number {
		const { session } = new TimelineRun(planOf(script)).finish();
		const source: LogSource = {
			plan: session.plan,
			header: session.header,
			events: (query) => session.events(query),
			head: () => session.head(),
			commands: () => session.commands(),
			...change(session),
		};
		const programs = new ProgramStates(source.plan, fuelMax);
		drain(programs.catchUp({ source, branch: 0 }));
		return programs.wordsDuring({ fromUs: 0, toUs: source.plan.untilUs }).size;
	}

	test("if the replay differs from the log", () => {
		expect(countLanes(() => ({ plan: planOf(script) }))).toBe(1);
		expect(countLanes(() => ({ plan: planOf(script.replace("1s", "900ms")) }))).toBe(0);
	});

	test("in a huge run", () => {
		expect(countLanes((source) => ({ head: () => ({ ...source.head(), eventCount: replayedEventsMax + 1 }) }))).toBe(0);
	});

	test("if the programs compute too much", () => {
		expect(countLanes(() => ({}), 1_000)).toBe(0);
	});
});

test("the words do not depend on the computer's speed", () => {
	const run = new TimelineRun(planOf(script)).finish();
	const usual = run.exported();
	let readCount = 0;
	const clock = vi.spyOn(performance, "now").mockImplementation(() => 30_000 * readCount++);
	onTestFinished(() => clock.mockRestore());
	expect(run.exported()).toEqual(usual);
	expect(readCount).toBeGreaterThan(0);
});

test.each([
	["light.js", script.replace("({ ticks,", "({ sum: Array.from({ length: 100_000 }, (_, i) => i * i).length,")],
	["light.py", python.replace('"ticks": ticks', '"sum": sum(range(100_000))')],
])("the work of node.show in %s counts towards the limit", (file, text) => {
	const isOverLimit = (source: string, fuelMax: number): boolean => {
		const { session } = new TimelineRun(planOf(source, file)).finish();
		const programs = new ProgramStates(session.plan, fuelMax);
		drain(programs.catchUp({ source: session, branch: 0 }));
		return programs.isOverLimit;
	};
	const plain = file.endsWith(".py") ? python : script;
	const fuelMax = [1e6, 2e6, 4e6, 8e6, 16e6, 32e6].find((limit) => !isOverLimit(plain, limit)) ?? 0;
	expect([isOverLimit(plain, fuelMax), isOverLimit(text, fuelMax)]).toEqual([false, true]);
});
