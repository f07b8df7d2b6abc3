/** The stage of a `history` question: a lane for each client, a bar for each operation, and the student's moments. */
import { type KeyboardEvent, type PointerEvent, type ReactElement, useRef, useState } from "react";
import { required } from "../../../../shared/errors.ts";
import {
	clientsOf,
	describeOperation,
	formatOperation,
	type HistoryProblem,
} from "../../../../teaching/lesson/consistency/history-block.ts";
import { operationAt, orderedOperations } from "../../../../teaching/lesson/consistency/orders.ts";
import {
	allowedSlots,
	barSlots,
	countSlots,
	describeTask,
	moveMoment,
	orderOf,
	type Placement,
	writePlacement,
} from "../../../../teaching/lesson/consistency/placement.ts";
import { strings } from "../../../strings.ts";
import type { BlockProps } from "../blocks/block-props.ts";
import { useLesson, useLessonState } from "../context.ts";
import { readQuestionState } from "./question-state.ts";
import { historyQuestionStrings as labels } from "./strings.ts";
import "./history-stage.css";

export function HistoryStage({ block, progress }: Omit<BlockProps<"history">, "index">): ReactElement {
	const lesson = useLesson();
	const state = useLessonState((lessonState) => lessonState);
	const { placement: saved, mistake } = readQuestionState(state, progress, block);
	// A drag is saved once, when it ends.
	const [dragged, setDragged] = useState<Placement | null>(null);
	const placement = dragged ?? saved;
	const isOpen = progress.status === "open";
	const save = (next: Placement | null): void => {
		if (next !== null) void lesson.edit(progress, writePlacement(next));
		setDragged(null);
	};
	const wrongOperation = dragged === null ? mistake?.operation : undefined;
	return (
		<section className="lesson-stage history-stage" aria-label={strings.lesson.stage}>
			<header className="stage-head">
				<h3>{labels.heading(block)}</h3>
			</header>
			<p>{describeTask(block)}</p>
			<div className="history-lanes">
				{clientsOf(block.operations).map((client) => (
					<div key={client} className="history-lane">
						<strong>{client}</strong>
						<div className="history-track">
							{[...block.operations.keys()]
								.filter((index) => operationAt(block, index).client === client)
								.map((index) => (
									<OperationBar
										key={index}
										problem={block}
										index={index}
										placement={placement}
										saved={saved}
										isOpen={isOpen}
										isWrong={index === wrongOperation}
										onDrag={setDragged}
										onDone={save}
									/>
								))}
						</div>
					</div>
				))}
				<span className="history-time soft" aria-hidden="true">
					{labels.time} →
				</span>
			</div>
			{isOpen && <p className="soft">{labels.howTo}</p>}
			<ol className="history-order" aria-label={labels.order}>
				{orderOf(placement).map((index, position) => (
					<li key={index} className={index === wrongOperation ? "is-wrong" : undefined}>
						<b>{position + 1}</b> {describeOperation(operationAt(block, index))}
					</li>
				))}
			</ol>
		</section>
	);
}

interface OperationBarProps {
	readonly problem: HistoryProblem;
	readonly index: number;
	readonly placement: Placement;
	/** The placement before the current drag. Moving from it keeps a moment from flickering around a taken slot. */
	readonly saved: Placement;
	readonly isOpen: boolean;
	readonly isWrong: boolean;
	onDrag(placement: Placement): void;
	/** Null cancels a drag. */
	onDone(placement: Placement | null): void;
}

/** The slot that a key moves a moment to. The first key places it in the middle of its bar. */
function slotForKey(key: string, { problem, index, placement }: OperationBarProps): number | undefined {
	const { first, last } = allowedSlots(problem, index);
	const bar = barSlots(problem, index);
	const slot = placement.moments.get(index);
	const step = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, Enter: 0, " ": 0 }[key];
	if (step === undefined) return { Home: first, End: last }[key];
	return slot === undefined ? Math.round((bar.first + bar.last) / 2) : slot + step;
}

/** The bar and its moment form one slider, whose rail is the whole track. */
function OperationBar(props: OperationBarProps): ReactElement {
	const { problem, index, placement, saved, isOpen, isWrong, onDrag, onDone } = props;
	const railRef = useRef<HTMLDivElement>(null);
	const operation = operationAt(problem, index);
	const slotCount = countSlots(problem);
	const percent = (slots: number): string => `${(100 * slots) / slotCount}%`;
	const { first, last } = barSlots(problem, index);
	const bar = (
		<span className="operation-bar" style={{ left: percent(first), width: percent(last + 1 - first) }}>
			{operation.kind} {`${operation.variable}\u00a0=\u00a0${operation.value}`}
		</span>
	);
	if (!orderedOperations(problem).includes(index))
		return (
			<div className="history-operation is-left-out" role="img" aria-label={formatOperation(operation)}>
				{bar}
			</div>
		);

	const moveToPointer = ({ clientX }: PointerEvent): Placement => {
		const { left, width } = required(railRef.current, "the rail").getBoundingClientRect();
		return moveMoment(problem, saved, {
			operation: index,
			slot: Math.floor(((clientX - left) / width) * slotCount),
		});
	};
	const isDragging = (event: PointerEvent): boolean => event.currentTarget.hasPointerCapture(event.pointerId);
	const startDrag = (event: PointerEvent): void => {
		if (!isOpen || event.button !== 0) return;
		event.currentTarget.setPointerCapture(event.pointerId);
		onDrag(moveToPointer(event));
	};
	const moveByKey = (event: KeyboardEvent): void => {
		const slot = slotForKey(event.key, props);
		if (!isOpen || slot === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
		event.preventDefault();
		onDone(moveMoment(problem, placement, { operation: index, slot }));
	};
	const slot = placement.moments.get(index);
	const position = orderOf(placement).indexOf(index) + 1;
	const range = allowedSlots(problem, index);
	return (
		<div
			ref={railRef}
			className={`history-operation is-${operation.kind} ${isWrong ? "is-wrong" : ""}`}
			role="slider"
			tabIndex={0}
			aria-label={formatOperation(operation)}
			aria-readonly={!isOpen}
			aria-valuemin={range.first}
			aria-valuemax={range.last}
			aria-valuenow={slot ?? first}
			aria-valuetext={slot === undefined ? labels.unplaced : labels.position(position, placement.moments.size)}
			onPointerDown={startDrag}
			onPointerMove={(event) => isDragging(event) && onDrag(moveToPointer(event))}
			onPointerUp={(event) => isDragging(event) && onDone(placement)}
			onPointerCancel={() => onDone(null)}
			onKeyDown={moveByKey}
		>
			{bar}
			{slot !== undefined && (
				<>
					<svg className="history-tether" aria-hidden="true">
						<line x1={percent(Math.min(last, Math.max(first, slot)) + 0.5)} x2={percent(slot + 0.5)} y2="100%" />
					</svg>
					<b className="history-moment" style={{ left: percent(slot + 0.5) }}>
						{position}
					</b>
				</>
			)}
		</div>
	);
}
