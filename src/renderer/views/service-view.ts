/**
 * The interface between the window and a service's view. Each `NAME.view.tsx` exports `view`; `registry.ts` discovers
 * it, and the window shows it if a node of the lab runs a service whose profile names the view's folder. A view renders the facts published (`ctx.fact`)
 * up to the displayed time, so it looks the same live, in a replay and in a reopened session.
 *
 * A view needs a tab only for what the shared drawing cannot show. Without one, `NAME.lesson.ts` can export its parts
 * for lessons as `view`. Without those either, it needs no folder: the profile's name for it selects the shared drawing.
 *
 * Use `raft.view.tsx` as a template:
 * - A pure, tested `model.ts` in the service's folder `view` (src/os/raft/view) derives the view model from the facts,
 *   which `selectFacts` (src/shared/view/members.ts) validates against their schemas. State that a crash destroys is
 *   read with `selectMemoryFacts` instead. The strings are beside the model.
 * - Styles are beside the components, shared pieces in parts/ and views.css.
 * - Repeated rows use `memoRow` (parts/memo-row.ts) and receive only the props they display.
 * - `FactLink` and `useHighlight` (parts/FactLink.tsx) link a fact to its event and highlight causes and effects of the
 *   selection.
 * - The optional lesson drawing is in the same folder, built from the pieces in drawing/. Nothing here imports lesson/.
 * - The service's `captions.ts`, beside its profile, labels the nodes of the topology. It reads the same model.
 */
import type { ComponentType } from "react";
import type { LaneNote } from "../../drawing/event-timeline/lesson-timeline.ts";
import type { DiagramArrow } from "../../drawing/event-timeline/timeline-types.ts";
import type { LabCondition } from "../../shared/view/select-for-plan.ts";
import type { FactHistory, ViewProps } from "../../shared/view/view.ts";
import type { RunController } from "../features/run/state/run-controller.ts";

/**
 * Props of a lesson drawing: a large, simplified picture of a run. A walkthrough draws its arrows over it, between the
 * elements whose `data-nodes` attribute lists node indexes. Its labels avoid all text, and elements with `data-solid`.
 */
export interface DrawingProps {
	readonly run: RunController;
	/** Node names, patterns or links to highlight. */
	readonly highlight: readonly string[];
	/** Name patterns of the nodes to omit. */
	readonly hide: readonly string[];
	/** Whether the student can select and act on elements. */
	readonly isInteractive: boolean;
	/** Whether the lesson step is waiting for the student's commands. */
	readonly acceptsCommands: boolean;
	/** Whether a terminal has a prompt, which it can keep after the step's tasks. */
	readonly acceptsLines?: boolean;
	/** Whether the drawing may show the result of a check, which could answer an open question. */
	readonly showsVerdicts?: boolean;
	/** A question asks for a number, which the rate of a flow could give away. */
	readonly hidesRates?: boolean;
	/** Arrows are drawn over it, so it leaves out its own symbols for messages. */
	readonly isWalkthrough?: boolean;
	/** The ends of a walkthrough's messages. */
	readonly messages?: readonly (readonly [from: number, to: number])[] | undefined;
	/** The open task or question is about a link, so even the links to switches and into groups are drawn. */
	readonly needsLinks?: boolean;
	/** The list under a drawing of the cluster, which the drawing fills with its legend. */
	readonly legendList?: HTMLElement | null;
	/** Submits commands in palette syntax as one turn of the student. */
	command(...lines: readonly string[]): void;
}

export interface ServiceView extends LabCondition, LessonParts {
	readonly title: string;
	/** One line shown below the view, even while it is empty. */
	readonly description: string;
	/** Full names of the facts to subscribe to. */
	readonly factNames: readonly string[];
	readonly Component: ComponentType<ViewProps>;
}

export interface LessonParts {
	/** Replaces the shared drawing for `::show{view=NAME}`, where NAME is the view's folder. */
	readonly LessonDrawing?: ComponentType<DrawingProps>;
	/** The service's own numbers for a lesson's timeline, from every fact and message so far. */
	listTimelineNotes?(history: FactHistory, messages: readonly DiagramArrow[]): readonly LaneNote[];
}
