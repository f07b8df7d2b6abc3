/** What the user of a player sees at the displayed time. It is as wide as its place. */
import { memo, type ReactElement, useRef } from "react";
import { describeFilmScreen } from "../../../drawing/film/film-labels.ts";
import { filmHeightPx, paintFilmScreen } from "../../../drawing/film/film-painter.ts";
import { readScreen, screenFacts } from "../../../os/edge/view/screen.ts";
import type { FilmScreen } from "../../../shared/view/film-screen.ts";
import { Painted } from "../../drawing/Painted.tsx";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { prefersReducedMotion } from "../../state/theme.ts";
import { useDrawingSize } from "../drawing/use-drawing-size.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import "./film.css";

/** Undefined if the lab has no player. */
export const useFilmScreen = (run: RunController): FilmScreen | undefined => readScreen(useViewProps(run, screenFacts));

interface FilmProps {
	readonly run: RunController;
	readonly hasBuffer: boolean;
}

export const Film = memo(function Film({ run, hasBuffer }: FilmProps): ReactElement | null {
	const screen = useFilmScreen(run);
	const placeRef = useRef<HTMLDivElement>(null);
	const width = useDrawingSize(placeRef)?.width ?? 0;
	const look = { hasBuffer, isStill: prefersReducedMotion() };
	const height = filmHeightPx(width, look);
	// The frame's line is centred on its edge.
	const area = { x: 0.5, y: 0.5, width: width - 1, height: height - 1 };
	return (
		<div className="film-screen" ref={placeRef}>
			{screen !== undefined && width > 0 && (
				<svg viewBox={`0 0 ${width} ${height}`} role="img" aria-label={describeFilmScreen(screen, look)}>
					<Painted paint={(surface) => paintFilmScreen(surface, screen, area, look)} />
				</svg>
			)}
		</div>
	);
});
