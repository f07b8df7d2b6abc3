/** Hook for a drawing's size in drawing units, which scale with the root font size and the container. */
import { type RefObject, useEffect, useState } from "react";
import type { Size } from "./cluster-layout.ts";

/** Up to this size a unit is 1/16 rem; beyond it units grow, up to `growthMax`. */
const baseSize: Size = { width: 760, height: 400 };
const growthMax = 1.5;

export function useUnits(containerRef: RefObject<Element | null>): Size | null {
	const [size, setSize] = useState<Size | null>(null);
	useEffect(() => {
		const element = containerRef.current;
		if (element === null) return;
		const measure = (): void => {
			const { width, height } = element.getBoundingClientRect();
			const unit = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
			const growth = Math.min(growthMax, Math.max(1, Math.min(width / unit / baseSize.width, height / unit / baseSize.height)));
			if (width > 0 && height > 0) setSize({ width: Math.round(width / unit / growth), height: Math.round(height / unit / growth) });
		};
		const observer = new ResizeObserver(measure);
		observer.observe(element);
		return () => observer.disconnect();
	}, [containerRef]);
	return size;
}
