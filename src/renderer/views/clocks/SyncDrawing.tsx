/** Lesson drawing of clock synchronisation: each clock's current error, and the exchange that last set it. */
import type { ReactElement } from "react";
import { clockText } from "../../parts/time-text.ts";
import { useStore } from "../../state/store.ts";
import { ClusterWithTable } from "../drawing/ClusterWithTable.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { Caption, DrawingProps } from "../view.ts";
import { clockSyncStrings as labels, shownUsMin } from "./lesson-strings.ts";
import { type CorrectedClock, readCorrectedClocks, syncFacts } from "./sync-model.ts";

export function SyncDrawing(props: DrawingProps): ReactElement {
	const viewProps = useViewProps(props.run, syncFacts);
	const wallClocks = useStore(props.run.store, ({ shown }) => shown?.clocks);
	const clocks = readCorrectedClocks(viewProps, wallClocks?.map(({ skewUs }) => skewUs) ?? []);
	const byNode = new Map(clocks.filter(({ isAlive }) => isAlive).map((clock) => [clock.node, captionOf(clock)]));
	return (
		<ClusterWithTable {...props} captions={{ byNode, hidesSkew: true }} title={labels.title} columns={labels.columns}>
			{clocks.slice(1).map((clock) => (
				<ClockRow key={clock.node} clock={clock} nowUs={viewProps.atUs} />
			))}
		</ClusterWithTable>
	);
}

function captionOf({ errorUs }: CorrectedClock): Caption {
	return { text: labels.error(errorUs), tone: Math.abs(errorUs) < shownUsMin ? "good" : "bad" };
}

function ClockRow({
	clock: { name, lastSet },
	nowUs,
}: {
	readonly clock: CorrectedClock;
	readonly nowUs: number;
}): ReactElement {
	return (
		<tr>
			<th scope="row">{name}</th>
			{lastSet === null ? (
				<td colSpan={labels.columns.length - 1} className="soft">
					{labels.notSet}
				</td>
			) : (
				<>
					<td>{labels.ago(clockText(Math.max(0, nowUs - lastSet.atUs)))}</td>
					<td>{labels.duration(lastSet.roundTripUs)}</td>
					<td>{labels.error(lastSet.errorUs)}</td>
					<td>{labels.drift(lastSet.driftUs)}</td>
				</>
			)}
		</tr>
	);
}
