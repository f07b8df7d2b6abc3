/** Hook for a drawing's size in drawing units, which scale with the root font size and the container. */
import { type RefObject, useEffect, useState } from "react";
import type { Size } from "../../../drawing/geometry/boxes.ts";

/** Up to this size a unit is 1/16 rem; larger containers zoom the drawing, up to `zoomMax`. */
const baseSize: Size = { width: 760, height: 400 };
const zoomMax = 1.5;

export function useDrawingSize(containerRef: RefObject<Element | null>, zoomMin = 1): Size | null {
	const [size, setSize] = useState<Size | null>(null);
	useEffect(() => {
		const element = containerRef.current;
		if (element === null) return;
		const measure = (): void => {
			const { width, height } = element.getBoundingClientRect();
			const pxPerUnit = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
			// A style sheet can enlarge a drawing of so few nodes that it would be mostly empty.
			const styledZoom = Number(getComputedStyle(element).getPropertyValue("--drawing-zoom"));
			const zoom = Math.min(
				zoomMax,
				Math.max(
					zoomMin,
					styledZoom,
					Math.min(width / pxPerUnit / baseSize.width, height / pxPerUnit / baseSize.height),
				),
			);
			if (width > 0 && height > 0)
				setSize({ width: Math.round(width / pxPerUnit / zoom), height: Math.round(height / pxPerUnit / zoom) });
		};
		const observer = new ResizeObserver(measure);
		observer.observe(element);
		return () => observer.disconnect();
	}, [containerRef, zoomMin]);
	return size;
}
