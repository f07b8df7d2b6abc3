/** The foot of the side column, which opens and closes the timeline together with the panels' tabs. */
import { ChevronDown, ChevronRight } from "lucide-react";
import type { ReactElement } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { FoldButton } from "../../../parts/FoldButton.tsx";
import { strings } from "../../../strings.ts";
import { showsDetails } from "../state/run-state.ts";

export function SideFoot(): ReactElement {
	const { plan, panels, story, terminal } = useRun();
	const isOpen = useRunState(showsDetails);
	const side = useRunState((state) => state.side);
	const open = (): void => {
		// In free play, the lab's subject is the first detail that the summary lacks.
		const isSummaryShown = side === "overview" && !terminal.store.get().isOpen;
		const showsSubject = plan.freePlay !== undefined && isSummaryShown && story.store.get().open === null;
		panels.openDetails(showsSubject ? "service" : side);
		panels.setStage("split");
	};
	const Chevron = isOpen ? ChevronDown : ChevronRight;
	return (
		<div className="side-foot">
			<button
				type="button"
				className="details-button"
				aria-expanded={isOpen}
				onClick={isOpen ? () => panels.closeDetails() : open}
			>
				{isOpen ? strings.explore.hideDetails : strings.explore.details} <Chevron aria-hidden="true" />
			</button>
			<FoldButton key={side} />
		</div>
	);
}
