/** The steps that ran one line. Selecting one goes to that line in it. */
import { X } from "lucide-react";
import { type ReactElement, useEffect, useRef, useState } from "react";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { useRun } from "../../parts/context.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useWorkbench } from "./context.ts";
import type { ListedLine } from "./state/line-inspector.ts";

const labels = strings.workbench.lines;

function summaryOf({ line, reply }: ListedLine): string {
	if (reply === null) return labels.listing(line);
	if (reply.problem !== null && reply.count === 0) return labels.runProblem(reply.problem);
	if (reply.count === 0) return reply.isCode ? labels.neverRan(line) : labels.noStatement(line);
	const count = labels.ranIn(line, reply.count, reply.stops.length);
	return reply.problem === null ? count : `${count} ${labels.mayLackSteps}`;
}

export function LineSteps({ listed }: { readonly listed: ListedLine }): ReactElement {
	const { lines } = useWorkbench();
	const { plan, stepLines } = useRun();
	const displayedIndex = useStore(stepLines.store, ({ step }) => step?.index);
	// The step takes a moment to appear, and the arrow keys must go on from the one that was asked for.
	const [selectedIndex, setSelectedIndex] = useState(displayedIndex);
	useEffect(() => {
		if (displayedIndex !== undefined) setSelectedIndex(displayedIndex);
	}, [displayedIndex]);
	const stops = listed.reply?.stops ?? [];
	const hasStops = stops.length > 0;
	const list = useRef<HTMLSelectElement>(null);
	useEffect(() => {
		if (hasStops) list.current?.focus();
	}, [hasStops]);
	// React would select the first option for a value that no option has.
	useEffect(() => {
		if (list.current !== null) list.current.selectedIndex = stops.findIndex(({ step }) => step.index === selectedIndex);
	}, [stops, selectedIndex]);
	return (
		<div className="line-steps">
			<p role="status">{summaryOf(listed)}</p>
			<IconButton
				icon={X}
				label={labels.closeList}
				hasTooltip
				onClick={({ currentTarget }) => {
					currentTarget.closest(".line-pane")?.querySelector<HTMLElement>(".line-variables")?.focus();
					lines.toggleList(listed.path, listed.line);
				}}
			/>
			{hasStops && (
				<select
					ref={list}
					size={4}
					aria-label={labels.stepsOf(listed.line)}
					onChange={({ target }) => {
						const stop = stops[target.selectedIndex];
						if (stop === undefined) return;
						setSelectedIndex(stop.step.index);
						stepLines.goTo(stop);
					}}
				>
					{stops.map(({ step }) => (
						<option key={step.index}>
							{plan.nodes[step.node]?.name} {formatAccountTime(step.atUs)}
						</option>
					))}
				</select>
			)}
		</div>
	);
}
