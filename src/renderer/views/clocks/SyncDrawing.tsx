/** Lesson drawing of clock synchronisation: each clock's current error, and the exchange that last set it. */
import type { ReactElement } from "react";
import { formatRunningTime, formatTimeOfDay } from "../../../shared/time-text.ts";
import { captionEach } from "../../../shared/view/captions.ts";
import { useStore } from "../../state/store.ts";
import { ClusterWithTable } from "../drawing/ClusterWithTable.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { clockErrorText, clockSyncStrings as labels, shownUsMin } from "./lesson-strings.ts";
import { readCorrectedClocks, syncFacts } from "./sync-model.ts";

/** More than a clock drifts between two regular synchronisations. */
const notableDriftUs = 200;

export function SyncDrawing(props: DrawingProps): ReactElement {
	const viewProps = useViewProps(props.run, syncFacts);
	const wallClocks = useStore(props.run.store, ({ shown }) => shown?.clocks);
	const clocks = readCorrectedClocks(viewProps, wallClocks?.map(({ skewUs }) => skewUs) ?? []);
	const byNode = captionEach(clocks, ({ isAlive, errorUs }) => {
		const error = clockErrorText(errorUs);
		// The messages of a walkthrough carry times of day, to be compared with these.
		const text = props.isWalkthrough ? labels.reading(formatTimeOfDay(viewProps.atUs + errorUs), error) : error;
		return isAlive ? { text, tone: Math.abs(errorUs) < shownUsMin ? "good" : "bad" } : null;
	});
	// A column appears once it has something to show, so that its term does not come before the lesson explains it.
	const isAnySet = clocks.some(({ lastSet }) => lastSet !== null);
	const hasDrift = clocks.some(({ lastSet }) => Math.abs(lastSet?.driftUs ?? 0) >= notableDriftUs);
	const columns = [
		...labels.columns,
		...(isAnySet ? [labels.roundTrip] : []),
		...(hasDrift ? labels.driftColumns : []),
	];
	return (
		<ClusterWithTable {...props} captions={{ byNode, hidesSkew: true }} title={labels.title} columns={columns}>
			{clocks.slice(1).map(({ name, lastSet }) => (
				<tr key={name}>
					<th scope="row">{name}</th>
					{lastSet === null ? (
						<td colSpan={columns.length - 1} className="soft">
							{labels.notSet}
						</td>
					) : (
						<>
							<td>{labels.ago(formatRunningTime(Math.max(0, viewProps.atUs - lastSet.atUs)))}</td>
							<td>{labels.duration(lastSet.roundTripUs)}</td>
							{hasDrift && <td>{clockErrorText(lastSet.errorUs)}</td>}
							{hasDrift && <td>{labels.drift(lastSet.driftUs)}</td>}
						</>
					)}
				</tr>
			))}
		</ClusterWithTable>
	);
}
