/** Builds the `jobs.export` request. */
import type { CallRequest } from "../../../../application/contract/calls.ts";
import type { DrawingTheme } from "../../../../application/drawing/palette.ts";
import type { ExportFormat } from "../../../../application/session/export-formats.ts";
import type { RunController } from "../state/run-controller.ts";
import { shownUs } from "../state/run-state.ts";
import { fullScope, type Scope } from "./scope.ts";

const displayedUs = (run: RunController): number => Math.max(0, Math.floor(shownUs(run.state)));

/** A replay has the whole run, and opens at the displayed time. */
export function buildReplayRequest(run: RunController, hasNotes: boolean): CallRequest<"jobs.export"> {
	const drawing = { atUs: displayedUs(run), theme: "light" as const, by: "", places: [] };
	return { runId: run.id, format: "replay", ...fullScope, kinds: null, drawing, hasNotes };
}

/** @param author name for the report; if empty, it is taken from the notes */
export function buildExportRequest(
	run: RunController,
	format: ExportFormat,
	{ scope, author, theme }: { readonly scope: Scope; readonly author: string; readonly theme: DrawingTheme },
): CallRequest<"jobs.export"> {
	const places = [...run.state.positions].map(([vertex, { x, y }]) => ({ vertex, x, y }));
	const hasDrawing = format === "svg-timeline" || format === "html";
	// A drawing of the whole run shows its end; one of the visible part shows the cursor time.
	const atUs = scope === fullScope ? null : displayedUs(run);
	return {
		runId: run.id,
		format,
		...scope,
		kinds: null,
		drawing: hasDrawing ? { atUs, theme, by: format === "html" ? author.trim() : "", places } : null,
	};
}
