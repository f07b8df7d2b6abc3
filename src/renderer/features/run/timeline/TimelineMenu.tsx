/** The timeline's View menu: the order of events, the picture, lanes, legend and zoom. */
import { memo, type ReactElement, useState } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Menu, MenuItem, MenuLine } from "../../../parts/Menu.tsx";
import { strings } from "../../../strings.ts";
import { timeBases } from "../state/run-state.ts";
import type { Diagram } from "./diagram.ts";
import { LaneList } from "./LaneList.tsx";

const labels = strings.timeline;

interface TimelineMenuProps {
	readonly diagram: Diagram | null;
	readonly hasLegend: boolean;
	readonly onLegendChange: (hasLegend: boolean) => void;
}

/** Memoised, because the timeline renders for each response during play. */
export const TimelineMenu = memo(function TimelineMenu(props: TimelineMenuProps): ReactElement {
	const { diagram, hasLegend, onLegendChange } = props;
	const { panels } = useRun();
	const timeBase = useRunState((state) => state.timeBase);
	const reason = useRunState(() => diagram?.everyEventReason ?? null);
	const isEveryEvent = useRunState((state) => state.isEveryEventChosen) || reason !== null;
	const [isListOpen, setListOpen] = useState(false);
	return (
		<>
			<Menu button={labels.view}>
				{timeBases.map((base) => (
					<MenuItem
						key={base}
						label={labels.bases[base]}
						isChosen={base === timeBase}
						onSelect={() => panels.setTimeBase(base)}
					/>
				))}
				<MenuLine />
				<MenuItem
					label={labels.everyEvent}
					isOn={isEveryEvent}
					disabledReason={reason === null ? undefined : labels.everyEventReasons[reason]}
					onSelect={() => panels.setEveryEvent(!isEveryEvent)}
				/>
				<MenuItem label={labels.lanes} onSelect={() => setListOpen(true)} />
				<MenuItem label={labels.legend} isOn={hasLegend} onSelect={() => onLegendChange(!hasLegend)} />
				<MenuItem label={labels.zoomIn} shortcut="+" onSelect={() => diagram?.zoomAtCursor(2)} />
				<MenuItem label={labels.zoomOut} shortcut="-" onSelect={() => diagram?.zoomAtCursor(0.5)} />
			</Menu>
			{isListOpen && <LaneList onClose={() => setListOpen(false)} />}
		</>
	);
});
