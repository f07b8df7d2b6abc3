/** Types for captions: the line of text under each node's name in a lesson drawing. */
import type { ViewProps } from "../../views/view.ts";

export interface SaidLine {
	readonly text: string;
	readonly tone: "plain" | "good" | "bad";
}

export interface Said {
	/** By node index. */
	readonly lines: ReadonlyMap<number, SaidLine>;
	/** Nodes that consider themselves leader, drawn with a crown. Defaults to the run's known leaders. */
	readonly leaders?: ReadonlySet<number>;
	/** Nodes drawn dimmed, e.g. because a rumour has not reached them. */
	readonly pale?: ReadonlySet<number>;
}

export interface SaidSource {
	/** Full names of the facts to subscribe to. */
	readonly facts: readonly string[];
	read(props: Omit<ViewProps, "command">): Said;
}

export const nothingSaid: Said = { lines: new Map() };
