/** Builds the `jobs.export` request. */
import type { CallRequest } from "../../shared/contract/calls.ts";
import type { ExportFormat } from "../../shared/export-formats.ts";
import type { RunController } from "../state/run-controller.ts";
import { shownUs } from "../state/run-state.ts";
import { themeNow } from "../state/theme.ts";
import { everything, type Scope } from "./scope.ts";
import { shownPlaces } from "./shown.ts";

/** @param author name for the report; if empty, it is taken from the notes */
export function exportRequest(
	run: RunController,
	format: ExportFormat,
	{ scope, by: author }: { readonly scope: Scope; readonly by: string },
): CallRequest<"jobs.export"> {
	const places = [...(shownPlaces.look(run.id) ?? run.state.places)].map(([vertex, { x, y }]) => ({ vertex, x, y }));
	const hasDrawing = format === "svg-topology" || format === "svg-timeline" || format === "html";
	// A drawing of the whole run shows its end; one of the visible part shows the cursor time.
	const atUs = scope === everything ? null : Math.max(0, Math.floor(shownUs(run.state)));
	return {
		run: run.id,
		format,
		...scope,
		kinds: null,
		drawing: hasDrawing ? { atUs, theme: themeNow(), by: format === "html" ? author.trim() : "", places } : null,
	};
}
