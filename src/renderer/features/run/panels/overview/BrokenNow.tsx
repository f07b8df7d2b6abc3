/** The foot of the turning points: the active faults with their repairs, and the causes of a failure in a fold. */
import { ChevronDown, ChevronUp } from "lucide-react";
import { type ReactElement, useState } from "react";
import { useRun } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { FaultRows } from "./FaultCardView.tsx";
import { CauseSearch, Faults, useFold } from "./Faults.tsx";
import { PlannedFaults } from "./PlannedFaults.tsx";
import { useActiveFaults } from "./use-active-faults.ts";
import { useFaultSections } from "./use-fault-sections.ts";

const labels = strings.overview.faults;

export function BrokenNow(): ReactElement | null {
	const { story, causes, terminal } = useRun();
	// The summary has the active and the planned faults, and Show why has the causes.
	const hasSummary = useStore(terminal.store, ({ isOpen }) => !isOpen);
	const hasStory = useStore(story.store, ({ open, untold }) => (open ?? untold) !== null);
	const isAtStep = useStore(causes.store, ({ held }) => held !== null);
	const sections = useFaultSections(null);
	const fold = useFold();
	const [wantsCauses, setWantsCauses] = useState(false);
	if (hasStory || isAtStep) return null;
	const cause = sections.find(({ kind }) => kind === "needed");
	const showsCauses = wantsCauses && cause !== undefined;
	const Chevron = showsCauses ? ChevronDown : ChevronUp;
	return (
		<div className="overview" tabIndex={-1}>
			{!hasSummary && !showsCauses && (
				<>
					<ActiveFaults />
					<PlannedFaults />
				</>
			)}
			{cause !== undefined && (
				<button
					type="button"
					className="fault-fold causes-fold"
					aria-expanded={showsCauses}
					onClick={() => setWantsCauses(!showsCauses)}
				>
					<Chevron aria-hidden="true" /> <strong>{labels.causes}</strong> {!showsCauses && cause.heading}
				</button>
			)}
			{showsCauses && <Faults sections={sections} fold={fold} />}
			<CauseSearch />
		</div>
	);
}

function ActiveFaults(): ReactElement | null {
	const { faults, startsBranch } = useActiveFaults();
	if (faults.length === 0) return null;
	return (
		<Scroll label={labels.broken} className="broken-now scroll">
			<h2>{labels.broken}</h2>
			<FaultRows faults={faults} />
			{startsBranch && <p className="soft">{labels.startsBranch}</p>}
		</Scroll>
	);
}
