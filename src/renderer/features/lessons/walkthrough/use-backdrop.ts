/** Hook that measures a drawing on the page, so that a walkthrough can be drawn over any of them. */
import { type RefObject, useEffect, useState } from "react";
import type { Box } from "../../../../drawing/geometry/boxes.ts";
import type { Backdrop } from "../../../../drawing/topology/story/walkthrough-layout.ts";

/** The size of labels grows with the drawing, between these multiples of the root font size. */
const fontRem = { min: 0.95, max: 1.4 };
const widthInFontSizes = 55;

function listTextRects(container: Element): readonly DOMRect[] {
	const rects: DOMRect[] = [];
	const range = document.createRange();
	const walker = document.createTreeWalker(container, NodeFilter.SHOW_TEXT);
	for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
		// Text that has scrolled out of a solid element is not visible.
		if (text.parentElement?.closest(".hidden-visually, title, [data-solid]")) continue;
		range.selectNodeContents(text);
		rects.push(...range.getClientRects());
	}
	return rects;
}

function measure(container: Element): Backdrop | null {
	// A cluster is laid out only once it knows its size, and some drawings have to read the log first.
	if (container.querySelector(":is(.lesson-figure, .walk-drawing):empty, [aria-busy=true]") !== null) return null;
	const { x, y, width, height } = container.getBoundingClientRect();
	const toBox = ({ left, top, right, bottom }: DOMRect): Box => ({
		left: Math.round(left - x),
		top: Math.round(top - y),
		right: Math.round(right - x),
		bottom: Math.round(bottom - y),
	});
	const nodes = [...container.querySelectorAll("[data-nodes]")].flatMap((element) => {
		const box = toBox(element.getBoundingClientRect());
		return (element.getAttribute("data-nodes")?.match(/\d+/g) ?? []).map((node) => [Number(node), box] as const);
	});
	const walls = [...container.querySelectorAll<SVGPolygonElement>("[data-wall]")].map((wall) => {
		const toDrawing = new DOMMatrix().translate(-x, -y).multiply(wall.getScreenCTM() ?? undefined);
		return [...wall.points].map((point) => toDrawing.transformPoint(point));
	});
	const symbols = container.querySelectorAll("[data-solid], .lucide");
	const rects = [...listTextRects(container), ...[...symbols].map((element) => element.getBoundingClientRect())];
	const remPx = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
	return {
		size: { width, height },
		// Of nested elements for one node, the outer one counts.
		nodes: new Map(nodes.toReversed()),
		obstacles: rects.map(toBox),
		walls,
		fontPx: Math.min(fontRem.max * remPx, Math.max(fontRem.min * remPx, width / widthInFontSizes)),
	};
}

/** @returns null until the drawing is laid out */
export function useBackdrop(containerRef: RefObject<Element | null>): Backdrop | null {
	const [backdrop, setBackdrop] = useState<Backdrop | null>(null);
	useEffect(() => {
		const container = containerRef.current;
		if (container === null) return;
		const update = (): void => setBackdrop(measure(container));
		const resizes = new ResizeObserver(update);
		const changes = new MutationObserver(update);
		resizes.observe(container);
		changes.observe(container, { subtree: true, childList: true, characterData: true, attributes: true });
		return () => {
			resizes.disconnect();
			changes.disconnect();
		};
	}, [containerRef]);
	return backdrop;
}
