/** Types for captions: the line of text under each node's name in a lesson drawing. */
import type { ViewProps } from "../../views/view.ts";

export interface Caption {
	readonly text: string;
	readonly tone: "plain" | "good" | "bad";
}

export interface Captions {
	/** By node index. */
	readonly lines: ReadonlyMap<number, Caption>;
	/** Nodes that consider themselves leader, drawn with a crown. Defaults to the run's known leaders. */
	readonly leaders?: ReadonlySet<number>;
	/** Nodes drawn dimmed, e.g. because a rumour has not reached them. */
	readonly dimmed?: ReadonlySet<number>;
}

export interface CaptionSource {
	/** Full names of the facts to subscribe to. */
	readonly factNames: readonly string[];
	read(props: Omit<ViewProps, "command">): Captions;
}

export const noCaptions: Captions = { lines: new Map() };
