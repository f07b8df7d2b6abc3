/** The bar to which the film folds while the side column holds something else. */
import { ChevronUp, MonitorPlay } from "lucide-react";
import type { ReactElement } from "react";
import { filmLabels } from "../../../../drawing/film/film-labels.ts";
import { useRun } from "../../../parts/context.ts";
import { useFilmScreen } from "../../../views/streaming/Film.tsx";
import { unfoldTerminal } from "./use-prompt-focus.ts";

export function FoldedFilm(): ReactElement {
	const run = useRun();
	const screen = useFilmScreen(run);
	return (
		<div className="folded-terminal">
			<button type="button" className="always-dark" aria-expanded="false" onClick={() => unfoldTerminal(run)}>
				<MonitorPlay aria-hidden="true" />
				<strong>{filmLabels.title}</strong> <span>{screen !== undefined && filmLabels.notice(screen)}</span>
				<ChevronUp aria-hidden="true" />
			</button>
		</div>
	);
}
