/** A measured curve as SVG. With `onOpen`, each point is a button. */
import { type ReactElement, useLayoutEffect, useRef, useState } from "react";
import { layOutCurve, paintCurve, valueTitlePlace } from "../../drawing/curve.ts";
import { palettes } from "../../drawing/palette.ts";
import type { Curve } from "../../shared/view/curve.ts";
import { strings } from "../strings.ts";
import { Painted } from "./Painted.tsx";
import { useActiveTheme } from "./use-theme.ts";
import "./curve-plot.css";

interface CurvePlotProps {
	readonly curve: Curve;
	readonly fontPx: number;
	readonly onOpen?: (x: number) => void;
}

/** It fills the size that its style gives it. */
export function CurvePlot({ curve, fontPx, onOpen }: CurvePlotProps): ReactElement {
	const palette = palettes[useActiveTheme()];
	const hostRef = useRef<HTMLDivElement>(null);
	const [size, setSize] = useState({ widthPx: 0, heightPx: 0 });
	useLayoutEffect(() => {
		const host = hostRef.current;
		if (host === null) return;
		const observer = new ResizeObserver(() => setSize({ widthPx: host.clientWidth, heightPx: host.clientHeight }));
		observer.observe(host);
		return () => observer.disconnect();
	}, []);
	const frame = { ...size, fontPx };
	const { xOf, yOf } = layOutCurve(curve, frame);
	return (
		<div className="curve-plot" ref={hostRef}>
			{size.widthPx > 0 && (
				<svg role="img" aria-label={strings.measure.plotLabel(curve)}>
					<Painted paint={(surface) => paintCurve(surface, curve, frame, palette)} />
					<text transform={valueTitlePlace(frame)} fontSize={fontPx}>
						{curve.yTitle}
					</text>
				</svg>
			)}
			{size.widthPx > 0 &&
				onOpen !== undefined &&
				curve.points.map(({ x, y, label }) => (
					<button
						key={x}
						type="button"
						style={{ left: xOf(x), top: yOf(y) }}
						aria-label={strings.measure.openPoint(x, label)}
						title={strings.measure.openPoint(x, label)}
						onClick={() => onOpen(x)}
					/>
				))}
		</div>
	);
}
