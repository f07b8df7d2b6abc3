/** Counts the rows of a list that are out of view. */
import { type RefObject, useCallback, useEffect, useLayoutEffect, useRef, useState } from "react";

export interface HiddenRows {
	/** For the scroll container. */
	readonly scrollerRef: RefObject<HTMLElement | null>;
	readonly aboveCount: number;
	readonly belowCount: number;
	/** Scrolls to the next rows below or, from the end, to the top. */
	showMore(): void;
}

/** A row is still readable with this part of it cut off. */
const clippedRatioMax = 0.25;

function findHidden(scroller: HTMLElement, selector: string): { above: Element[]; below: Element[] } {
	const box = scroller.getBoundingClientRect();
	const rows = [...scroller.querySelectorAll(selector)];
	const yAt = (row: Element, ratio: number): number => row.getBoundingClientRect().top + row.clientHeight * ratio;
	return {
		above: rows.filter((row) => yAt(row, clippedRatioMax) < box.top),
		below: rows.filter((row) => yAt(row, 1 - clippedRatioMax) > box.bottom),
	};
}

/** The component must render whenever the rows change. */
export function useHiddenRows(rowSelector: string): HiddenRows {
	const scrollerRef = useRef<HTMLElement>(null);
	const [aboveCount, setAboveCount] = useState(0);
	const [belowCount, setBelowCount] = useState(0);
	const count = useCallback((): void => {
		if (scrollerRef.current === null) return;
		const { above, below } = findHidden(scrollerRef.current, rowSelector);
		setAboveCount(above.length);
		setBelowCount(below.length);
	}, [rowSelector]);
	useLayoutEffect(count);
	useEffect(() => {
		const scroller = scrollerRef.current;
		if (scroller === null) return;
		// The list grows when a row is expanded.
		const observer = new ResizeObserver(count);
		for (const element of [scroller, ...scroller.children]) observer.observe(element);
		scroller.addEventListener("scroll", count, { passive: true });
		return () => {
			observer.disconnect();
			scroller.removeEventListener("scroll", count);
		};
	}, [count]);
	const showMore = (): void => {
		const scroller = scrollerRef.current;
		if (scroller === null) return;
		const [next] = findHidden(scroller, rowSelector).below;
		if (next === undefined) scroller.scrollTop = 0;
		else scroller.scrollTop += next.getBoundingClientRect().top - scroller.getBoundingClientRect().top;
	};
	return { scrollerRef, aboveCount, belowCount, showMore };
}
