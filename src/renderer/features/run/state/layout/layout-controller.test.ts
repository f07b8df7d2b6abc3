import { expect, test } from "vitest";
import { labPlan } from "../../../../../../test/support/runs/lab-run.ts";
import type { LabClient } from "../../../../../contract/client.ts";
import { initialOrder } from "../../../../../drawing/event-timeline/lanes.ts";
import { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { LayoutController } from "./layout-controller.ts";

const plan = labPlan("ping");

test("a reopened session keeps the dismissal of the suggestion, and opening it saves nothing", async () => {
	const savedTexts: string[] = [];
	const call = async (_name: string, { text }: { readonly text?: string }): Promise<unknown> => {
		if (text !== undefined) savedTexts.push(text);
		return { text: savedTexts.at(-1) ?? null };
	};
	const open = async (): Promise<Store<RunState>> => {
		const layout = { positions: new Map(), lanes: initialOrder(plan.nodes.length), isExperimentDismissed: false };
		const store = new Store({ ...layout, run: { session: "monday" } } as unknown as RunState);
		await new LayoutController({ call } as unknown as LabClient, plan, store).restore();
		return store;
	};
	for (const isExperimentDismissed of [true, false]) {
		(await open()).set({ isExperimentDismissed });
		expect((await open()).get().isExperimentDismissed).toBe(isExperimentDismissed);
	}
	expect(savedTexts).toHaveLength(2);
});
