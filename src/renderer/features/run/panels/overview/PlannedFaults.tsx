/** The faults and repairs that are still to come, and the way to skip those of the lab. */
import type { ReactElement } from "react";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { useApp, useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useDerived, useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { canOmitFaults } from "../../state/commands/run-commands.ts";
import { accountFeedOf } from "../../state/feeds/turning-point-feed.ts";
import { listBarMarks, toMarkLines } from "../../timeline/scrubber-model.ts";
import { OwnerBadge } from "./OwnerBadge.tsx";
import { Sentence } from "./Sentence.tsx";

const labels = strings.overview.planned;
const linesMax = 20;

export function PlannedFaults(): ReactElement | null {
	const run = useRun();
	// The planned faults would give away a lesson's predictions.
	const isInLesson = useStore(useApp().store, (state) => state.lesson !== null);
	const canSkip = useRunState(canOmitFaults);
	const periods = useStore(accountFeedOf(run), ({ health }) => health.faults);
	const plannedFaults = useRunState((state) => state.plannedFaults);
	const marks = useRunState((state) => state.marks);
	// In the past of a run, the lab's later faults can still be skipped, in a new branch.
	const { lines, hasLabFaults } = useDerived(
		run.store,
		({ cursorUs }) => (cursorUs === null ? -1 : marks.findIndex(({ atUs }) => atUs > cursorUs)),
		(firstLater) => {
			const later = firstLater < 0 ? [] : marks.slice(firstLater);
			const coming = listBarMarks(
				{ marks: later, plannedFaults, plan: run.plan },
				{ showsPlanned: true, periods },
			).filter(({ isPlanned, owner }) => isPlanned === true || owner === "scenario");
			return {
				lines: toMarkLines(coming),
				hasLabFaults: coming.some(({ mark, owner }) => mark === "fault" && owner === "scenario"),
			};
		},
	);
	if (isInLesson || lines.length === 0) return null;
	const heading = lines.some(({ owner }) => owner === "user") ? labels.byAnyone : labels.byLab;
	return (
		<div className="overview-part overview-planned">
			<header>
				<h2>{heading}</h2>
				{canSkip && hasLabFaults && (
					<button type="button" className="button" onClick={() => void run.commands.skipPlanned()}>
						{labels.skip}
					</button>
				)}
			</header>
			<Scroll label={heading}>
				<ol>
					{lines.slice(0, linesMax).map(({ atUs, owner, text }) => (
						<li key={`${atUs} ${owner} ${text}`} className="planned-fault">
							<span className="overview-time">{formatAccountTime(atUs)}</span> <OwnerBadge owner={owner} />{" "}
							<Sentence text={text} />
						</li>
					))}
					{lines.length > linesMax && (
						<li className="overview-note">{strings.overview.faults.more(lines.length - linesMax)}</li>
					)}
				</ol>
			</Scroll>
		</div>
	);
}
