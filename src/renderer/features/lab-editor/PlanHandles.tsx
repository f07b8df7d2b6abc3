/** The plan for the keyboard and for screen readers: a list with one invisible option on each node and link. */
import { type KeyboardEvent, type ReactElement, useEffect, useRef, useState } from "react";
import type { Point } from "../../../drawing/geometry/points.ts";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import type { Viewport } from "./plan-graph.ts";
import { moveEdits, planMove, selectionAfter } from "./plan-moves.ts";
import type { PlanScene, SceneLink, SceneNode } from "./plan-scene.ts";
import { errorCountOf, isSelected } from "./state/editing-state.ts";
import { groupNumbersOf, idleReasonOf, isMarked } from "./state/plan-picking.ts";

const labels = strings.editor;
const moveStepPx = 20;
const linkHandlePx = 22;
const arrows: { readonly [key: string]: Point } = {
	ArrowLeft: { x: -1, y: 0 },
	ArrowRight: { x: 1, y: 0 },
	ArrowUp: { x: 0, y: -1 },
	ArrowDown: { x: 0, y: 1 },
};

type Part = SceneNode | SceneLink;

function nameOf(part: Part): string {
	if ("ends" in part) return labels.link(nameOf(part.ends[0]), nameOf(part.ends[1]));
	return part.vertex.kind === "region" ? labels.region(part.name) : part.count > 1 ? part.entry.label : part.name;
}

/** Moves the keyboard's focus to the plan, for example when picking begins. */
export function focusPlan(): void {
	document.querySelector<HTMLElement>('.editor-handle[tabindex="0"]')?.focus();
}

export function PlanHandles({
	scene,
	viewport,
}: {
	readonly scene: PlanScene;
	readonly viewport: Viewport;
}): ReactElement | null {
	const editing = useEditing();
	const state = useEditingState((all) => all);
	const list = useRef<HTMLDivElement>(null);
	const [lastId, setLastId] = useState("");
	/** Where the focus goes if an edit removes the focused part. */
	const fallbackIndex = useRef<number | null>(null);
	const { picker, marks } = state;
	const parts: readonly Part[] = [...scene.nodes, ...scene.links].filter(
		({ picked }) => picker?.accepts.includes(picked.kind) ?? true,
	);
	const last = parts.find(({ id }) => id === lastId);
	const tabStop =
		((last !== undefined && isSelected(state, last)) || state.tool !== "select" || picker !== null
			? last
			: undefined) ??
		parts.find((part) => isSelected(state, part)) ??
		last ??
		parts[0];
	const focusAt = (index: number): void =>
		(list.current?.children[index] as HTMLElement | undefined)?.focus({ preventScroll: true });
	useEffect(() => {
		if (fallbackIndex.current !== null && document.activeElement === document.body)
			focusAt(Math.min(fallbackIndex.current, parts.length - 1));
		fallbackIndex.current = null;
	});

	const goTo = (index: number): void => {
		focusAt(index);
		if (state.tool === "select" && picker === null) editing.selectTarget(parts[index] as Part);
	};
	const moveBy = (node: SceneNode, { x, y }: Point): void => {
		const move = planMove(scene, node, { x: x * moveStepPx, y: y * moveStepPx }, state.planSelection);
		editing.move(moveEdits(scene, { ...move, isStep: true }), selectionAfter(move));
	};
	/** @returns false if the key has no meaning here */
	const handleKey = ({ key, shiftKey }: KeyboardEvent, part: Part, index: number): boolean => {
		const arrow = arrows[key];
		fallbackIndex.current = index;
		if (arrow !== undefined && shiftKey && picker === null) {
			if ("vertex" in part) moveBy(part, arrow);
		} else if (arrow !== undefined) goTo((index + arrow.x + arrow.y + parts.length) % parts.length);
		else if (key === "Home" || key === "End") goTo(key === "Home" ? 0 : parts.length - 1);
		else if (key === "Enter" || key === " ") editing.activate(part);
		else if (picker !== null) return false;
		else if (key === "Delete" || key === "Backspace") {
			if (isMarked(state.planSelection, part.picked)) editing.removeSelection();
			else editing.removeTarget(part);
		} else if (key === "c" && "vertex" in part) {
			editing.setTool("connect");
			editing.activate(part);
		} else return false;
		return true;
	};

	if (parts.length === 0) return null;
	return (
		<div
			ref={list}
			role="listbox"
			aria-labelledby="plan-title"
			aria-describedby="plan-keys"
			aria-multiselectable="true"
		>
			{parts.map((part, index) => {
				const { x, y } = "ends" in part ? part.middle : part;
				const sizePx = ("ends" in part ? linkHandlePx : part.radius * 2.3) * viewport.zoom;
				const errorCount = errorCountOf(state, part.entry);
				const groups = groupNumbersOf(marks, part.picked);
				const problems = errorCount > 0 ? labels.errors(errorCount) : idleReasonOf(editing.idleParts, part.picked);
				return (
					<div
						key={part.id}
						className="editor-handle"
						role="option"
						aria-label={nameOf(part)}
						aria-description={groups.length > 0 ? labels.inGroup(groups) : problems}
						aria-selected={
							picker === null ? isSelected(state, part) : groups.length > 0 || isMarked(marks, part.picked)
						}
						tabIndex={part === tabStop ? 0 : -1}
						style={{
							left: viewport.x + x * viewport.zoom,
							top: viewport.y + y * viewport.zoom,
							width: sizePx,
							height: sizePx,
						}}
						onFocus={() => setLastId(part.id)}
						onKeyDown={(event) => {
							if (!event.ctrlKey && !event.metaKey && !event.altKey && handleKey(event, part, index))
								event.preventDefault();
						}}
					/>
				);
			})}
		</div>
	);
}
