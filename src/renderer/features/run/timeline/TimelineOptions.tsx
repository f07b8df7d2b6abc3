/** The timeline's Options menu: the picture, the order of events, lanes, legend and zoom. */
import { memo, type ReactElement, type ReactNode, useState } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Menu, MenuColumn, MenuHeading, MenuItem, MenuLine } from "../../../parts/Menu.tsx";
import { strings } from "../../../strings.ts";
import { nextTimeBase, timeBases } from "../state/run-state.ts";
import type { Diagram } from "./diagram.ts";
import { LaneList } from "./LaneList.tsx";

const labels = strings.timeline;

interface TimelineOptionsProps {
	readonly diagram: Diagram | null;
	readonly hasLegend: boolean;
	readonly onLegendChange: (hasLegend: boolean) => void;
	readonly layoutItems: ReactNode;
}

/** Memoised, because the timeline renders for each response during play. */
export const TimelineOptions = memo(function TimelineOptions(props: TimelineOptionsProps): ReactElement {
	const { diagram, hasLegend, onLegendChange, layoutItems } = props;
	const { panels } = useRun();
	const timeBase = useRunState((state) => state.timeBase);
	const reason = useRunState(() => diagram?.everyEventReason ?? null);
	const isEveryEvent = useRunState((state) => state.isEveryEventChosen) || reason !== null;
	const [isListOpen, setListOpen] = useState(false);
	return (
		<>
			<Menu button={labels.options}>
				<MenuColumn>
					<MenuHeading>{labels.base}</MenuHeading>
					{timeBases.map((base) => (
						<MenuItem
							key={base}
							label={labels.bases[base]}
							isChosen={base === timeBase}
							onSelect={() => panels.setTimeBase(base)}
						/>
					))}
					<MenuLine />
					<MenuItem label={labels.nextBase} shortcut="b" onSelect={() => panels.setTimeBase(nextTimeBase(timeBase))} />
				</MenuColumn>
				<MenuColumn>
					<MenuItem
						label={labels.everyEvent}
						isOn={isEveryEvent}
						disabledReason={reason === null ? undefined : labels.everyEventReasons[reason]}
						onSelect={() => panels.setEveryEvent(!isEveryEvent)}
					/>
					<MenuItem label={labels.lanes} onSelect={() => setListOpen(true)} />
					{isEveryEvent && (
						<MenuItem label={labels.legend} isOn={hasLegend} onSelect={() => onLegendChange(!hasLegend)} />
					)}
					<MenuItem label={labels.zoomIn} shortcut="+" onSelect={() => diagram?.zoomAtCursor(2)} />
					<MenuItem label={labels.zoomOut} shortcut="-" onSelect={() => diagram?.zoomAtCursor(0.5)} />
					{layoutItems !== undefined && <MenuLine />}
					{layoutItems}
				</MenuColumn>
			</Menu>
			{isListOpen && <LaneList onClose={() => setListOpen(false)} />}
		</>
	);
});
