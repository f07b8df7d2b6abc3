/** Keeps the row with the class `is-present` in view, except while the user has scrolled away from it. */
import { type RefObject, useCallback, useEffect, useLayoutEffect, useRef } from "react";

/** This much of the next row stays visible, to show that the list continues. */
const peekPx = 48;

/** How far to scroll down, or up if negative, so that the followed row is visible; 0 if it is. */
function distanceToRow(scroller: HTMLElement): number {
	const element = scroller.querySelector(".is-present");
	if (element === null) return 0;
	const row = element.getBoundingClientRect();
	const bottom = row.bottom + Math.min(peekPx, element.nextElementSibling?.clientHeight ?? 0);
	const box = scroller.getBoundingClientRect();
	if (row.top < box.top) return row.top - box.top;
	// A row that is taller than the list shows its top.
	return Math.max(0, Math.min(bottom - box.bottom, row.top - box.top));
}

/** Scroll positions are rounded. */
const tolerancePx = 2;

/**
 * @param jumpKey a change shows the row even if the user has scrolled away
 * @returns the ref for the scroll container, whose component must render whenever the rows change
 */
export function useFollowedRow(jumpKey: unknown): RefObject<HTMLElement | null> {
	const scrollerRef = useRef<HTMLElement>(null);
	const isFollowing = useRef(true);
	const lastJumpKey = useRef(jumpKey);
	const revealedTop = useRef(0);
	const reveal = useCallback((): void => {
		const scroller = scrollerRef.current;
		if (scroller === null || !isFollowing.current) return;
		scroller.scrollTop += distanceToRow(scroller);
		revealedTop.current = scroller.scrollTop;
	}, []);
	useLayoutEffect(() => {
		if (lastJumpKey.current !== jumpKey) isFollowing.current = true;
		lastJumpKey.current = jumpKey;
		reveal();
	});
	useEffect(() => {
		const scroller = scrollerRef.current;
		if (scroller === null) return;
		const onScroll = (): void => {
			// The event of a `reveal` comes a frame later, when the list can have shrunk.
			isFollowing.current =
				scroller.scrollTop === revealedTop.current || Math.abs(distanceToRow(scroller)) <= tolerancePx;
		};
		const observer = new ResizeObserver(reveal);
		observer.observe(scroller);
		scroller.addEventListener("scroll", onScroll, { passive: true });
		return () => {
			observer.disconnect();
			scroller.removeEventListener("scroll", onScroll);
		};
	}, [reveal]);
	return scrollerRef;
}
