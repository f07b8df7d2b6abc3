/** Builds the requests for an export and its preview. */
import type { CallRequest } from "../../../../contract/calls.ts";
import { previewBytesMax } from "../../../../contract/export-calls.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { ExportFormat } from "../../../../shared/session/export-formats.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import { shownUs } from "../state/run-state.ts";
import { fullScope, type Scope } from "./scope.ts";

export const displayedUs = (run: RunController): number => Math.max(0, Math.floor(shownUs(run.state)));

export interface ReplayOptions {
	readonly hasNotes: boolean;
	/** A replay has the whole run, and opens at this time. */
	readonly atUs: number;
}

export function buildReplayRequest(run: RunController, { hasNotes, atUs }: ReplayOptions): CallRequest<"jobs.export"> {
	const drawing = { atUs, theme: "light" as const, by: "", places: [] };
	return { runId: run.id, format: "replay", ...fullScope, kinds: null, drawing, hasNotes };
}

export type ExportRequest = Omit<CallRequest<"exports.preview">, "bytesMax">;

/** @param drawing for a timeline or a report */
export function buildExportRequest(
	run: RunController,
	format: ExportFormat,
	{ scope, drawing }: { readonly scope: Scope; readonly drawing?: Partial<NonNullable<ExportRequest["drawing"]>> },
): ExportRequest {
	const places = [...run.state.positions].map(([vertex, { x, y }]) => ({ vertex, x, y }));
	// A drawing of the whole run shows its end; one of the visible part shows the cursor time.
	const atUs = scope === fullScope ? null : displayedUs(run);
	return {
		runId: run.id,
		format,
		...scope,
		kinds: null,
		drawing: drawing === undefined ? null : { atUs, theme: "light", by: "", places, ...drawing },
	};
}

/** The whole text of a drawing or a report. @throws QuorateError */
export async function readExportText(run: RunController, request: ExportRequest, signal: AbortSignal): Promise<string> {
	const { bytes, isTruncated } = await run.client.call(
		"exports.preview",
		{ ...request, bytesMax: previewBytesMax },
		{ signal },
	);
	if (isTruncated) throw new QuorateError("usage", strings.export.previewTooLarge);
	return new TextDecoder().decode(bytes);
}
