/** Steps through the recorded events of a run. No rendering. */
import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import { readEventPage } from "../../../../contract/event-page.ts";
import type { EventKind } from "../../../../shared/events/event-schema.ts";
import type { RunSelection } from "./run-selection.ts";
import { type RunState, shownUs } from "./run-state.ts";

/** The part of `RunController` that a step uses. */
export interface SteppedRun {
	readonly state: RunState;
	readonly canAdvance: boolean;
	readonly selection: Pick<RunSelection, "select">;
	showPresent(): void;
	queryLog(
		name: "log.events",
		request: Omit<CallRequest<"log.events">, "runId">,
	): Promise<CallReply<"log.events"> | undefined>;
}

export interface RecordedStep {
	/** Null for all. */
	readonly kinds: readonly EventKind[] | null;
	readonly backwards: boolean;
}

/**
 * Seeks to the next or previous event time and selects that event, unless a node is being inspected. Stop the playback
 * first, because its cursor is fractional and would move on.
 */
export async function stepRecorded(
	run: SteppedRun,
	{ kinds, backwards }: RecordedStep,
	seek: (atUs: number) => void,
): Promise<void> {
	const atUs = shownUs(run.state);
	const bounds = backwards ? { fromUs: null, toUs: Math.max(0, atUs - 1) } : { fromUs: atUs + 1, toUs: null };
	const filter = { fromIndex: null, toIndex: null, kinds, nodes: null, text: null };
	const page = await run.queryLog("log.events", { ...filter, ...bounds, limit: 1, backwards });
	const event = page === undefined ? undefined : readEventPage(page)[0];
	if (event !== undefined) {
		seek(event.atUs);
		// Keep an inspected node selected, so that the user sees what the step changes.
		const { selection, side } = run.state;
		if (selection?.kind !== "node" || side !== "selection")
			void run.selection.select({ kind: "event", index: event.index });
	} else if (backwards) seek(0);
	else if (run.canAdvance) run.showPresent();
}
