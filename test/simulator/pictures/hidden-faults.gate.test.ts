/** A lesson's drawing shows no sign of a fault that the student has to find. */
import { describe, expect, test } from "vitest";
import { ClockHistory } from "../../../src/core/clock-history.ts";
import { captionFactNames, readCaptions } from "../../../src/drawing/run-captions.ts";
import { captionsByName, roleResolver, serviceProfiles } from "../../../src/os/profiles.ts";
import { withoutHiddenFault } from "../../../src/renderer/features/lessons/hidden-fault.ts";
import type { RunController } from "../../../src/renderer/features/run/state/run-controller.ts";
import { Store } from "../../../src/renderer/state/store.ts";
import { describeLessonScene } from "../../../src/renderer/views/drawing/lesson-scene.ts";
import { required } from "../../../src/shared/errors.ts";
import { recordKindWord } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { nodeFaults } from "./random-drawings.ts";

const seed = 42;
const faultUs = 1_503_000;
/** A drift takes this long to show on a clock. */
const driftUs = 60_000_000;

/** The scenes just after the commands, before they have symptoms. */
function scenesAfter(plan: Plan, ...lines: readonly string[]) {
	const commands = lines.map((line) => `${faultUs}us ${line}`);
	const [projection, latest] = [new Projection(plan, serviceProfiles), new LatestFacts()];
	for (const { words, start, index } of new ToldRun(plan, { seed, commands, untilUs: faultUs + 1 }).events) {
		projection.apply(words, start, index);
		if (latest.kindIds.has(words[start + recordKindWord] as number)) latest.onEvent(words, start, index);
	}
	projection.advanceTo(faultUs + 1);
	const factsNamed = (names: readonly number[]) => latest.query(new Set(names)).entries;
	const history = new ClockHistory(
		plan,
		seed,
		lines.map((line) => ({ atUs: faultUs, line })),
	);
	const shown = { view: projection.snapshot(), flights: [], clocks: history.at(faultUs + driftUs) };
	const nodeRoles = roleResolver.resolve(plan, factsNamed(roleResolver.factNameIndexes(plan)), shown.view.nodes);
	const state = { shown, present: shown, listed: shown, nodeRoles, selection: null };
	const run = { state, store: new Store(state) } as unknown as RunController;
	const facts = factsNamed(captionFactNames(plan, captionsByName));
	const sceneOf = ({ state: drawn }: RunController) => {
		const snapshot = required(drawn.shown, "a snapshot");
		const skewsUs = snapshot.clocks.map(({ skewUs }) => skewUs);
		const labCaptions = readCaptions({ plan, facts, cluster: snapshot.view, skewsUs }, captionsByName);
		return describeLessonScene({ ...drawn, plan, shown: snapshot, highlight: [], labCaptions });
	};
	return { open: sceneOf(run), masked: sceneOf(withoutHiddenFault(run)) };
}

describe.each([
	["shopping-cart", "web-2"],
	["leader-election", "server-2"],
	["clock-sync", "slow"],
])("in %s", (lab, node) => {
	const plan = labPlan(lab, { freePlay: true });
	const healthy = scenesAfter(plan);

	test.each([`crash ${node}`, `clock ${node} +3s`, `drift ${node} 500ppm`])("an ordinary “%s” is drawn", (line) => {
		expect(scenesAfter(plan, line).open).not.toEqual(healthy.open);
	});

	test.each(nodeFaults(node))("the hidden fault “%s” is not drawn", (line) => {
		expect(scenesAfter(plan, line).masked).toEqual(healthy.masked);
	});
});

test("a hidden fault leaves the shelves as they are", () => {
	const { open, masked } = scenesAfter(labPlan("leader-election", { freePlay: true }));
	expect(open.shelves?.flatMap(({ tokens }) => tokens)).not.toEqual([]);
	expect(masked.shelves).toEqual(open.shelves);
});
