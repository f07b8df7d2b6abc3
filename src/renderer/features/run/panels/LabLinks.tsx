/** Buttons for the panels that a lab cannot do without: its terminal, and the report of its real outage. */
import { BookOpen, SquareTerminal } from "lucide-react";
import { type ReactElement, useMemo } from "react";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { viewsForPlan } from "../../../views/registry.ts";
import { showsDetails } from "../state/run-state.ts";

export function LabLinks(): ReactElement | null {
	const { store } = useApp();
	const { plan, panels } = useRun();
	const terminal = useMemo(() => viewsForPlan(plan).find(({ name }) => name === "shell"), [plan]);
	const isOutage = useStore(store, ({ labs }) => labs.find(({ id }) => id === plan.labId)?.topic === "real-outages");
	const isComparing = useStore(store, ({ beside }) => beside !== null);
	const hasTabs = useRunState(showsDetails) || isComparing;
	if (hasTabs) return null;
	const openView = (title: string): void => {
		panels.setServiceView(title);
		panels.openDetails("service");
	};
	return (
		<>
			{terminal !== undefined && (
				<button type="button" className="button" onClick={() => openView(terminal.title)}>
					<SquareTerminal aria-hidden="true" /> {strings.explore.openTerminal}
				</button>
			)}
			{isOutage && (
				<button type="button" className="button" onClick={() => panels.setSide("guide")}>
					<BookOpen aria-hidden="true" /> {strings.guide.happened}
				</button>
			)}
		</>
	);
}
