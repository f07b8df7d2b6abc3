/** The timeline's Options menu: the order of events, lanes, legend and zoom. */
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
	const hiddenCount = useRunState((state) => state.lanes.hidden.size);
	const [isListOpen, setListOpen] = useState(false);
	return (
		<>
			{hiddenCount > 0 && <span className="chip">{labels.hidden(hiddenCount)}</span>}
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
					<MenuItem label={labels.lanes} onSelect={() => setListOpen(true)} />
					<MenuItem label={labels.legend} isOn={hasLegend} onSelect={() => onLegendChange(!hasLegend)} />
					<MenuItem label={labels.zoomIn} shortcut="+" onSelect={() => diagram?.zoomAtCursor(2)} />
					<MenuItem label={labels.zoomOut} shortcut="-" onSelect={() => diagram?.zoomAtCursor(0.5)} />
					<MenuItem label={labels.fit} onSelect={() => diagram?.showAll()} />
					{layoutItems !== undefined && <MenuLine />}
					{layoutItems}
				</MenuColumn>
			</Menu>
			{isListOpen && <LaneList onClose={() => setListOpen(false)} />}
		</>
	);
});
