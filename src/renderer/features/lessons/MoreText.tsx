/** A button at the top or bottom edge of a step's text, shown while there is more text beyond that edge. */
import { ChevronDown, ChevronUp } from "lucide-react";
import { type ReactElement, useEffect, useRef, useState } from "react";
import { strings } from "../../strings.ts";
import { scrollByPage, scrollerOf } from "./text-scroll.ts";

/** Must be the first (`above`) or last (`below`) element of the scrolled content. */
export function MoreText({ side }: { readonly side: "above" | "below" }): ReactElement {
	const edgeRef = useRef<HTMLDivElement>(null);
	const [isEdgeVisible, setEdgeVisible] = useState(true);
	useEffect(() => {
		const edge = edgeRef.current;
		if (edge === null) return;
		const observer = new IntersectionObserver((entries) => setEdgeVisible(entries.at(-1)?.isIntersecting === true), {
			root: scrollerOf(edge),
			// A line's leading may be cut off without hiding its letters.
			rootMargin: "4px",
		});
		observer.observe(edge);
		return () => observer.disconnect();
	}, []);
	const scroll = (button: Element): void => scrollByPage(scrollerOf(button), side === "above" ? -1 : 1);
	const Icon = side === "above" ? ChevronUp : ChevronDown;
	return (
		<>
			<div ref={edgeRef} />
			{/* For pointers only: the keyboard scrolls the region itself, and a screen reader reads all of it. */}
			<div className={`more-text is-${side}`} aria-hidden="true">
				{!isEdgeVisible && (
					<button type="button" tabIndex={-1} onClick={({ currentTarget }) => scroll(currentTarget)}>
						<Icon /> {strings.lessonText.more[side]}
					</button>
				)}
			</div>
		</>
	);
}
