/** Buttons for the panels that a lab cannot do without: its terminal, and the report of its real outage. */
import { BookOpen, SquareTerminal } from "lucide-react";
import type { ReactElement } from "react";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { showsDetails } from "../state/run-state.ts";

export function LabLinks(): ReactElement {
	const { store } = useApp();
	const { plan, panels, terminal } = useRun();
	const offersTerminal = useStore(terminal.store, ({ isOpen }) => !isOpen) && terminal.isAvailable;
	const isOutage = useStore(store, ({ labs }) => labs.find(({ id }) => id === plan.labId)?.topic === "real-outages");
	const hasTabs = useRunState(showsDetails);
	return (
		<>
			{offersTerminal && (
				<button type="button" className="button" onClick={() => terminal.open()}>
					<SquareTerminal aria-hidden="true" /> {strings.explore.openTerminal}
				</button>
			)}
			{isOutage && !hasTabs && (
				<button type="button" className="button" onClick={() => panels.setSide("guide")}>
					<BookOpen aria-hidden="true" /> {strings.guide.happened}
				</button>
			)}
		</>
	);
}
