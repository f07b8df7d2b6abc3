/** The types of the models and captions of services. The window and exports share them. Pure. */

import type { NodeStatusView, ProjectionSnapshot } from "../events/snapshot.ts";
import type { Traffic } from "../events/traffic.ts";
import type { Plan } from "../plan/plan.ts";
import type { FactEntry } from "../projection/latest-facts.ts";
import type { ComputerState } from "./computer.ts";
import type { FilmScreen } from "./film-screen.ts";
import type { Gauge, LabOutline, ServiceOutline } from "./outline.ts";
import type { LabCondition } from "./select-for-plan.ts";
import type { Arrow, Detail, Shelf, Token } from "./shelves.ts";

export interface ViewProps {
	readonly plan: Plan;
	/** Displayed simulation time. */
	readonly atUs: number;
	/** The latest entry per node, fact name and key, oldest first. Limited to the view's `factNames`. */
	readonly facts: readonly FactEntry[];
	/** Node status at `atUs`. */
	statusOf(node: number): NodeStatusView;
	/** The cluster at `atUs`, once loaded. Models read it through `selectMemoryFacts` and `findSeparations`. */
	readonly cluster?: Pick<ProjectionSnapshot, "nodes" | "links" | "partition"> | undefined;
	/** The error of each node's uncorrected clock at `atUs`, by node index, once loaded. */
	readonly skewsUs?: readonly number[] | undefined;
	nameOf(entry: FactEntry): string;
	/**
	 * Sends a command in palette syntax, e.g. `ask laptop "ls"`. Creates a branch if the displayed time is in the past.
	 */
	command(line: string): void;
}

/** A semantic colour; each tone is a key of the palette. */
export type Tone = "good" | "bad" | "warning" | "quiet" | "accent";

/** What a node is busy with. A timeline draws it as a bar. */
export type Activity =
	/** `id` tells equal commands apart. */
	| { readonly kind: "command"; readonly id: string }
	| { readonly kind: "task" }
	/** `from` has the nodes whose tasks it runs. */
	| { readonly kind: "takeover"; readonly from: readonly number[] };

/** The line of text under a node's name in the cluster drawing. */
export interface Caption {
	readonly text: string;
	readonly tone: "plain" | "good" | "warning" | "bad";
	/** A shorter and more general wording, for a band of the timeline that is narrow or stands for several captions. */
	readonly summary?: string;
	readonly activity?: Activity;
	/** In a lesson, it is also shown while the node is down. */
	readonly outlastsCrash?: boolean;
}

/** The state of a whole service, for the status sentence. */
export interface ServiceConclusion {
	/** A whole clause of about eight words at most, without a capital or a full stop: "there is no leader". */
	readonly text: string;
	/** The text names something wrong, such as two leaders. Whether it is an outage, only the run's health says. */
	readonly isProblem?: boolean;
	/** It tells how the service copes with a fault, which is worth saying even if the lab has another subject. */
	readonly isReaction?: boolean;
}

export interface LegendEntry {
	readonly mark: "filled" | "hollow" | "down";
	readonly text: string;
}

export interface LinkName {
	readonly text: string;
	/** The link works, but fails its purpose. A `detail` that is not empty is a second line, if there is room for it. */
	readonly problem?: { readonly detail: string } | undefined;
}

export interface Captions {
	/** Keyed by node index. */
	readonly byNode: ReadonlyMap<number, Caption>;
	/** Nodes that consider themselves leader, drawn with a crown. Defaults to the run's known leaders. */
	readonly leaders?: ReadonlySet<number>;
	/** Omits the nodes' clock offsets, because the captions describe their corrected clocks. */
	readonly hidesSkew?: boolean;
	/** What the bar above a website counts, if "Visitors" is the wrong word. */
	readonly visitorsTitle?: string;
	/** What follows the state of a node that is not up, as in "down, was the leader". */
	readonly whileStopped?: ReadonlyMap<number, Caption>;
	/** What a link is for, by link index. Replaces its latency while it is unchanged. */
	readonly linkNames?: ReadonlyMap<number, LinkName>;
	/** For nodes that are too small for a caption: the ones drawn solid, and what that means. */
	readonly fill?: { readonly nodes: readonly number[]; readonly legend: readonly LegendEntry[] } | undefined;
	readonly conclusion?: ServiceConclusion | undefined;
	/** Those without a place in the outline, and those of nodes that are down, are not drawn. */
	readonly gauges?: readonly Gauge[] | undefined;
	/** Those without a place in the outline are not drawn. */
	readonly shelves?: readonly Shelf[] | undefined;
	readonly arrows?: readonly Arrow[] | undefined;
	/** By node: the look of its tile, in a group that is too large for shelves. */
	readonly tiles?: ReadonlyMap<number, Pick<Token, "state" | "hue" | "legend">> | undefined;
	/** Fills the racks of an outline that has a `computer`. */
	readonly computer?: ComputerState | undefined;
	/** What the user of a video player sees. Exports show it beside the cluster. */
	readonly screen?: FilmScreen | undefined;
	/** Called only for the selected node. */
	detailsOf?(node: number): readonly Detail[];
	/** Replaces `byNode` in the drawing, if that has amounts which a gauge or a shelf already shows. */
	readonly besideGauges?: ReadonlyMap<number, Caption>;
}

export interface LoggedMessage {
	readonly from: number;
	readonly to: number;
	/** Index into the plan's names. */
	readonly name: number;
	readonly isReply?: boolean;
	/** Positive for a duplicate made by a link. */
	readonly copy?: number;
	/** The index of its send event. */
	readonly sentIndex: number;
	/** The index of its delivery or loss. */
	readonly endIndex: number;
	readonly endUs: number;
	/** "delivered" or "lost", perhaps only after the displayed time, or else "underWay". */
	readonly fate: string;
}

export interface CaptionProps extends Omit<ViewProps, "command"> {
	/** All that were sent so far, for a source with `needsMessages`. Undefined if they are not loaded, or too many. */
	readonly messages?: readonly LoggedMessage[] | undefined;
	/** Undefined if the recording has no messages. */
	readonly traffic?: Traffic | undefined;
	/** What the programs show, as JSON by node; null for a node that is down. Only the window knows it. */
	readonly programStates?: ReadonlyMap<number, string | null> | undefined;
	/** False if the recording lacks the work of processors. */
	readonly isLoadKnown?: boolean | undefined;
	/** False in a lesson while the result of a check could answer an open question. */
	readonly showsVerdicts?: boolean | undefined;
}

export interface WalkthroughMessage {
	/** The index of its send event. */
	readonly id: number;
	readonly to: number;
	/** When it arrives or is lost. Null if it is still in transit at the end of the run. */
	readonly endUs: number | null;
}

/** `required` is for the few edges whose times must always be exact. Null if the fact is no edge. */
export type ActivityEdgeTest = (fields: { readonly [field: string]: unknown }) => "required" | "optional" | null;

export interface CaptionSource extends LabCondition {
	/** Service names as used in lab files. */
	readonly services: readonly string[];
	/** Full names of the facts to subscribe to. */
	readonly factNames: readonly string[];
	/** Called for every lab, also for one without these services, unless its subject replaces them. */
	outline?(plan: Plan): ServiceOutline;
	/** For the run screen. A caption has at most about 20 characters. */
	read(props: CaptionProps): Captions;
	/** Replaces `read` in a timeline, whose lanes need states that last. */
	readForTimeline?(props: CaptionProps): Pick<Captions, "byNode" | "conclusion" | "fill">;
	/** The further facts that only `readForTimeline` needs. */
	readonly timelineFactNames?: readonly string[];
	/** By fact name. A timeline samples the cluster at each fact that begins or ends an activity. */
	readonly activityEdges?: ReadonlyMap<string, ActivityEdgeTest>;
	/** Adapts the lab's outline to a lesson that shows this view without a `LessonDrawing`. */
	outlineForLesson?(outline: LabOutline, plan: Plan): LabOutline;
	/** In such a lesson, replaces the lab's captions, and those of its gauges, shelves, arrows and tiles that it defines. */
	readForLesson?(props: CaptionProps): Captions;
	/** `readForLesson` shows the effect of messages about which their receivers publish no fact. */
	readonly needsMessages?: boolean;
	/** The ids of those messages of a walkthrough that told their receivers nothing new. */
	findWasted?(props: CaptionProps, messages: readonly WalkthroughMessage[]): ReadonlySet<number>;
}

export type FactHistory = Pick<ViewProps, "plan" | "facts" | "nameOf">;
