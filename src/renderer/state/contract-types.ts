/** Type aliases for the schemas of the lab service contract. */
import type { CallReply } from "../../contract/calls.ts";
import type { branchView, jobView, noteView, sessionView } from "../../contract/library-views.ts";
import type { Push } from "../../contract/pushes.ts";
import type {
	arrowView,
	checkResultView,
	flightView,
	lineView,
	runView,
	spanView,
	stateView,
	traceSummary,
} from "../../contract/views.ts";
import type { Infer } from "../../shared/encoding/schema.ts";
import type { EventKind } from "../../shared/events/event-schema.ts";

export type RunView = Infer<typeof runView>;
export type FlightView = Infer<typeof flightView>;
export type CheckResultView = Infer<typeof checkResultView>;
export type ArrowView = Infer<typeof arrowView>;
export type SpanView = Infer<typeof spanView>;
export type TraceSummary = Infer<typeof traceSummary>;
export type BranchView = Infer<typeof branchView>;
export type SessionView = Infer<typeof sessionView>;
export type NoteView = Infer<typeof noteView>;
export type JobView = Infer<typeof jobView>;
export type LineView = Infer<typeof lineView>;
export type StateSnapshot = Infer<typeof stateView>;
export type StatusPush = Push<"status">;
export type PausedPush = Push<"paused">;
export type WaitFor =
	| { readonly kind: "checkFails" | "leader" }
	| { readonly kind: "event"; readonly event: EventKind; readonly node: string | null };
export type LabSummary = CallReply<"labs.list">["labs"][number];
export type NodeInspection = CallReply<"nodes.inspect">;
export type EventNeighbour = CallReply<"log.event">["neighbours"][number];
export type SeriesView = CallReply<"log.series">;
export type CompareView = CallReply<"log.compare">;
export type SessionEntry = CallReply<"sessions.listTrash">["sessions"][number];
