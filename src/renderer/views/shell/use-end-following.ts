/** Keeps a scrolling region at its end while its content or its size changes, unless the user has scrolled up. */
import { type RefObject, useCallback, useLayoutEffect, useRef } from "react";

/** Scroll positions are fractional on scaled screens. */
const tolerancePx = 2;

interface EndFollowing {
	readonly scrollerRef: RefObject<HTMLElement | null>;
	readonly contentRef: RefObject<HTMLDivElement | null>;
	/** Scrolls to the end, and follows it again. */
	showEnd(): void;
}

export function useEndFollowing(): EndFollowing {
	const scrollerRef = useRef<HTMLElement>(null);
	const contentRef = useRef<HTMLDivElement>(null);
	const isFollowing = useRef(true);
	const showEnd = useCallback(() => {
		isFollowing.current = true;
		scrollerRef.current?.scrollTo({ top: scrollerRef.current.scrollHeight });
	}, []);
	useLayoutEffect(() => {
		const [scroller, content] = [scrollerRef.current, contentRef.current];
		if (scroller === null || content === null) return;
		let previousTop = scroller.scrollTop;
		let previousHeight = scroller.clientHeight;
		// The event comes a frame late, when the content may have grown again. So only a move upwards ends the following,
		// and not the one that the browser makes when the region grows before it shrinks.
		const onScroll = (): void => {
			const { scrollTop, scrollHeight, clientHeight } = scroller;
			if (scrollHeight - scrollTop - clientHeight <= tolerancePx) isFollowing.current = true;
			else if (scrollTop < previousTop && clientHeight === previousHeight) isFollowing.current = false;
			previousTop = scrollTop;
		};
		const follow = (): void => {
			if (!isFollowing.current) return;
			showEnd();
			previousTop = scroller.scrollTop;
		};
		const observer = new ResizeObserver(() => {
			follow();
			previousHeight = scroller.clientHeight;
		});
		// When rows are removed, the browser moves up too. If others are added in the same frame, that would look like
		// the user's move.
		const rowObserver = new MutationObserver(follow);
		rowObserver.observe(content, { childList: true, subtree: true });
		observer.observe(scroller);
		observer.observe(content);
		scroller.addEventListener("scroll", onScroll);
		return () => {
			observer.disconnect();
			rowObserver.disconnect();
			scroller.removeEventListener("scroll", onScroll);
		};
	}, [showEnd]);
	return { scrollerRef, contentRef, showEnd };
}
