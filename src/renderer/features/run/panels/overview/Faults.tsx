/** The faults at the displayed time, sorted by what the search for the cause has shown so far. */
import { ArrowDown, ArrowUp } from "lucide-react";
import { Fragment, type ReactElement, type ReactNode, useState } from "react";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { useRun } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { commandDestination } from "../../state/commands/run-commands.ts";
import { RunAgainNote } from "../RunAgainNote.tsx";
import { CureView } from "./CureView.tsx";
import { FaultCardView, FaultRows, type FoldState, rowsMax, StepFold, useCanRepair } from "./FaultCardView.tsx";
import type { FaultSection } from "./fault-sections.ts";
import { useOwnState } from "./use-fault-sections.ts";
import { useHiddenRows } from "./use-hidden-rows.ts";
import "./overview.css";

const labels = strings.overview.faults;

/** It starts open if the user has come from a step. */
export function useFold(): FoldState {
	const [isOpen, setOpen] = useState(useRun().causes.store.get().held !== null);
	return { isOpen, setOpen };
}

interface FaultsProps {
	readonly sections: readonly FaultSection[];
	readonly fold: FoldState;
	/** Stands above the faults, which are then brief. */
	readonly story?: ReactNode;
	/** Scrolls together with the faults. */
	readonly children?: ReactNode;
}

export function Faults({ sections, fold, story, children }: FaultsProps): ReactElement {
	const canRepair = useCanRepair();
	const startsBranch = useOwnState((state) => commandDestination(state) === "branch");
	const active = sections.flatMap(({ cards, folded }) => [...folded, ...cards.flatMap((card) => card.active)]);
	const { scrollerRef, aboveCount, belowCount, showMore } = useHiddenRows(".fault-card");
	// A story fills the column, and its cure must stay in view.
	const storyCure = story === undefined ? null : sections[0]?.cure;
	const Arrow = belowCount > 0 ? ArrowDown : ArrowUp;
	return (
		<div className="overview-part overview-faults">
			<Scroll label={labels.label} ref={scrollerRef}>
				{story}
				{sections.map(({ kind, heading, note, folded, cards: own, steps, omittedStepCount, cure }) => (
					<Fragment key={`${kind} ${kind === "needed" ? own.map(({ key }) => key).join() : ""}`}>
						<h2>{heading}</h2>
						{note !== "" && <p className="overview-text">{note}</p>}
						<FaultRows faults={folded} />
						<ul>
							{own.slice(0, rowsMax).map((card) => (
								<FaultCardView key={card.key} card={card} kind={kind} isBrief={story !== undefined} />
							))}
							{own.length > rowsMax && <li className="overview-note">{labels.more(own.length - rowsMax)}</li>}
						</ul>
						{cure !== null && story === undefined && <CureView cure={cure} />}
						{steps.length > 0 && (
							<StepFold
								label={own.length > 0 ? labels.followed : labels.measurements}
								steps={steps}
								omittedCount={omittedStepCount}
								fold={fold}
							/>
						)}
					</Fragment>
				))}
				{children}
			</Scroll>
			{aboveCount + belowCount > 0 && (
				<button type="button" className="overview-link overview-more" title={labels.showHidden} onClick={showMore}>
					{labels.hidden(aboveCount + belowCount)} <Arrow aria-hidden="true" />
				</button>
			)}
			{storyCure != null && <CureView cure={storyCure} />}
			{startsBranch && canRepair && active.some(({ repair }) => repair !== null) && (
				<p className="overview-note">{labels.startsBranch}</p>
			)}
		</div>
	);
}

/** Returns from a step to the time of its failure. */
function BackToFailure({ atUs }: { readonly atUs: number }): ReactElement {
	const run = useRun();
	return (
		<p className="overview-note overview-search">
			<button type="button" className="overview-link" onClick={() => run.seek(atUs)}>
				{labels.backTo(formatAccountTime(atUs))}
			</button>
		</p>
	);
}

/** The progress of the search for the cause, or the way back from one of its steps. */
export function CauseSearch(): ReactElement | null {
	const { causes } = useRun();
	const heldUs = useStore(causes.store, ({ held }) => held?.atUs);
	const status = useStore(causes.store, (state) => state.status);
	const runCount = useStore(causes.store, (state) => state.runCount);
	const isQueued = useStore(causes.store, (state) => state.isQueued);
	const obstacle = useStore(causes.store, (state) => state.obstacle);
	if (heldUs !== undefined) return <BackToFailure atUs={heldUs} />;
	if (obstacle === "notRepeated")
		return <RunAgainNote className="overview-note" text={strings.overview.search.outdated} />;
	if (obstacle === "runLimit" || obstacle === "tooLarge")
		return <p className="overview-note">{strings.overview.search[obstacle]}</p>;
	if (status === "off") return <p className="overview-note">{strings.solvers.noCauses}</p>;
	if (status !== "running" && status !== "stopped") return null;
	const isRunning = status === "running";
	const { search } = strings.overview;
	return (
		<p className="overview-note overview-search">
			{isQueued ? search.queued : isRunning ? search.running(runCount) : search.stopped}{" "}
			<button type="button" className="overview-link" onClick={() => (isRunning ? causes.cancel() : causes.retry())}>
				{isRunning ? search.cancel : search.retry}
			</button>
		</p>
	);
}
