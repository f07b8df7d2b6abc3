/** Which tabs the row has. */
import { viewsForPlan } from "../../../views/registry.ts";
import type { RunController } from "../state/run-controller.ts";
import type { RunState, RunTab } from "../state/run-state.ts";

export function tabsOf(
	{ plan, terminal }: RunController,
	{ mode, openTabs }: Pick<RunState, "mode" | "openTabs">,
): readonly RunTab[] {
	const tabs: RunTab[] = ["cluster", "timeline", "charts", "events"];
	if (viewsForPlan(plan).length > 0) tabs.push("services");
	if (mode !== "comparing") return [...tabs, ...openTabs];
	return terminal.isAvailable ? [...tabs, "terminal", "differences"] : [...tabs, "differences"];
}
