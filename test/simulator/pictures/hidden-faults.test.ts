/** A lesson's drawing shows no sign of a fault that the student has to find. */
import { expect, test } from "vitest";
import type { RunController } from "../../../src/renderer/features/explore/state/run-controller.ts";
import { withoutHiddenFault } from "../../../src/renderer/features/lessons/hidden-fault.ts";
import { Store } from "../../../src/renderer/state/store.ts";
import { describeLessonScene } from "../../../src/renderer/views/drawing/lesson-scene.ts";
import { required } from "../../../src/shared/errors.ts";
import { snapshotsOf } from "../../support/flow-picture.ts";
import { labPlan } from "../../support/lab-run.ts";
import { nodeFaults } from "./random-drawings.ts";

const plan = labPlan("front-door", { freePlay: true });

/** Just after the commands, before they have symptoms. */
function runWith(...commands: readonly string[]): RunController {
	const { view, nodeRoles, skewsUs } = required(snapshotsOf(plan, commands, [1_500_001])[0], "a snapshot");
	const shown = { view, flights: [], clocks: skewsUs.map((skewUs) => ({ skewUs })) };
	const state = { shown, present: shown, listed: shown, nodeRoles, selection: null };
	return { state, store: new Store(state) } as unknown as RunController;
}

function sceneOf({ state }: RunController): unknown {
	const shown = required(state.shown, "a snapshot");
	return describeLessonScene({ ...state, plan, shown, highlight: [], captions: undefined, hasLoad: false });
}

const healthy = sceneOf(runWith());

test("an ordinary crash is drawn", () => {
	expect(sceneOf(runWith("1500ms crash web-2"))).not.toEqual(healthy);
});

test.each(nodeFaults("web-2"))("the hidden fault “%s” is not drawn", (line) => {
	expect(sceneOf(withoutHiddenFault(runWith(`1500ms ${line}`)))).toEqual(healthy);
});
