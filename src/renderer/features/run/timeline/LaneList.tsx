/** Popover for hiding and reordering lanes by mouse or keyboard. Stays open between changes. */
import * as Dialog from "@radix-ui/react-dialog";
import { ChevronDown, ChevronUp } from "lucide-react";
import { type ReactElement, useEffect, useMemo, useRef } from "react";
import { chosenLanes } from "../../../../drawing/event-timeline/lanes.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { returnFocus } from "../../../parts/focus.ts";
import { strings } from "../../../strings.ts";

const labels = strings.timeline;

export function LaneList({ onClose }: { readonly onClose: () => void }): ReactElement {
	return (
		<Dialog.Root modal={false} open onOpenChange={onClose}>
			<Dialog.Portal>
				<Dialog.Content className="menu lane-list" aria-describedby={undefined} onEscapeKeyDown={returnFocus}>
					<Dialog.Title className="menu-label label">{labels.lanesTitle}</Dialog.Title>
					<Lanes />
				</Dialog.Content>
			</Dialog.Portal>
		</Dialog.Root>
	);
}

function Lanes(): ReactElement {
	const run = useRun();
	const { order, hidden } = useRunState((state) => state.lanes);
	const names = useMemo(() => run.plan.nodes.map(({ name }) => name), [run]);
	const list = useRef<HTMLUListElement>(null);
	/** The move button that was pressed, to refocus after its row is reordered. */
	const pressedButton = useRef("");
	useEffect(() => {
		if (order.length > 0 && pressedButton.current !== "")
			list.current?.querySelector<HTMLElement>(`[data-move="${pressedButton.current}"]`)?.focus();
		pressedButton.current = "";
	}, [order]);
	const move = (lane: number, direction: 1 | -1): void => {
		pressedButton.current = `${lane} ${direction}`;
		run.arrangement.moveLane(lane, direction);
	};
	const visibleLanes = order.filter((lane) => !hidden.has(lane));
	const isOnlyReordered = hidden.size === 0 && chosenLanes({ order, hidden }) !== null;
	const renderMoveButton = (lane: number, direction: 1 | -1): ReactElement => {
		const name = names[lane] ?? "";
		const label = direction < 0 ? labels.laneUp(name) : labels.laneDown(name);
		const isDisabled = hidden.has(lane) || (direction < 0 ? visibleLanes[0] : visibleLanes.at(-1)) === lane;
		return (
			<button
				type="button"
				className="button icon quiet"
				data-move={`${lane} ${direction}`}
				aria-label={label}
				title={label}
				aria-disabled={isDisabled}
				onClick={() => !isDisabled && move(lane, direction)}
			>
				{direction < 0 ? <ChevronUp size={16} aria-hidden="true" /> : <ChevronDown size={16} aria-hidden="true" />}
			</button>
		);
	};
	return (
		<>
			<ul className="scroll" ref={list}>
				{order.map((lane) => (
					<li key={lane}>
						<label>
							<input type="checkbox" checked={!hidden.has(lane)} onChange={() => run.arrangement.toggleLane(lane)} />{" "}
							{names[lane]}
						</label>
						{renderMoveButton(lane, -1)}
						{renderMoveButton(lane, 1)}
					</li>
				))}
			</ul>
			<div className="lane-list-foot">
				<span className="soft">{labels.lanesHint}</span>
				<button
					type="button"
					className="button quiet"
					aria-disabled={hidden.size === 0 && !isOnlyReordered}
					onClick={() => (isOnlyReordered ? run.arrangement.resetLanes() : run.arrangement.showAllLanes())}
				>
					{isOnlyReordered ? labels.resetOrder : labels.showAll}
				</button>
			</div>
		</>
	);
}
