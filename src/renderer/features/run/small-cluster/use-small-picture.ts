/** Lays the small cluster out for the width of its element, and keeps it up to date with the run. */
import { type RefObject, useLayoutEffect, useMemo, useState } from "react";
import { outlineLab } from "../../../../drawing/lab-outline.ts";
import { layOutSmallCluster } from "../../../../drawing/topology/small/small-layout.ts";
import { prepareLines } from "../../../../drawing/topology/small/small-lines.ts";
import type { SmallPicture } from "../../../../drawing/topology/small/small-painter.ts";
import { captionsByName } from "../../../../os/profiles.ts";
import { ChangeDetector } from "../../../drawing/change-detector.ts";
import { useRun } from "../../../parts/context.ts";
import { useDerived } from "../../../state/store.ts";
import type { RunState } from "../state/run-state.ts";
import { describeSmallScene, hiddenNodes } from "./small-scene.ts";

/** Leaves the larger part of a column of 720 pixels to the panel below. */
const heightPxMax = 215;

/** 0 while the element is hidden. */
function useWidth(element: RefObject<HTMLElement | null>): number {
	const [widthPx, setWidthPx] = useState(0);
	useLayoutEffect(() => {
		const { current } = element;
		if (current === null) return;
		const measure = (): void => setWidthPx(current.clientWidth);
		const observer = new ResizeObserver(measure);
		measure();
		observer.observe(current);
		return () => observer.disconnect();
	}, [element]);
	return widthPx;
}

/** @returns a selector that gives the same state until a field of the picture changes */
function createSelector(): (state: RunState) => RunState {
	const inputs = new ChangeDetector();
	let latest: RunState | undefined;
	return (state) => {
		const { listed, nodeRoles, selection, detail, cursorUs } = state;
		if (inputs.hasChanged(listed, nodeRoles, selection, detail, cursorUs) || latest === undefined) latest = state;
		return latest;
	};
}

/** @param scale screen pixels for each pixel of the layout @returns null while the element is hidden */
export function useSmallPicture(element: RefObject<HTMLElement | null>, scale: number): SmallPicture | null {
	const { plan, store } = useRun();
	const width = Math.floor(useWidth(element) / scale);
	const [select] = useState(createSelector);
	const scene = useDerived(store, select, describeSmallScene);
	const hiddenKey = useMemo(() => hiddenNodes(plan, scene).join(), [plan, scene]);
	const placed = useMemo(() => {
		if (width === 0) return null;
		const hidden = new Set(hiddenKey === "" ? [] : hiddenKey.split(",").map(Number));
		const outline = outlineLab(plan, captionsByName);
		const layout = layOutSmallCluster({ plan, outline, hidden }, { width, height: heightPxMax });
		return { layout, linesOf: prepareLines(plan, layout) };
	}, [plan, hiddenKey, width]);
	return useMemo(() => placed && { layout: placed.layout, scene, lines: placed.linesOf(scene) }, [placed, scene]);
}
