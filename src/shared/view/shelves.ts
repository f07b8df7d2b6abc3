/** The things that nodes hold, as services declare them for the drawing: blocks, keys, log entries, locks. Pure. */

/** The room for a shelf. Like the rest of the outline, it derives from the plan alone. */
export interface ShelfPlace {
	/** Unique in the lab. */
	readonly id: string;
	/**
	 * A node has at most two shelves in its label, and none while it is folded. A group's shelf lies in the frame of its
	 * nodes, folded or not. The lab's shelf stands in a free corner, as does that of a group without a frame.
	 */
	readonly owner: "node" | "group" | "lab";
	/** The holders. While all of them are stopped, the tokens are hatched. Empty for the lab. */
	readonly nodes: readonly number[];
	readonly slots: number;
	/** The widest usual text of a token, such as "99" or "pepper". It sets their width; a longer text is shortened. */
	readonly sample: string;
	/** Whether an empty slot is outlined, because a gap means that something is missing. */
	readonly showsGaps?: boolean;
	/** Empty slots are invisible. One token on a grey tray would look like a progress bar. */
	readonly hidesTray?: boolean;
	/** Splits the slots evenly into rows with these names. Otherwise the layout wraps them as it needs. */
	readonly rowNames?: readonly string[];
	/** A line above it, such as "Next in the film". The shelf's own `title` replaces it. */
	readonly title?: string;
	/** Reserves a line below it. */
	readonly hasNote?: boolean;
	/** Counts its tokens for screen readers, and where only a bar has room: `["block", "blocks"]`. */
	readonly noun: readonly [one: string, many: string];
	/** The noun also covers missing and moved tokens, as "lost items" does. */
	readonly countsMissing?: boolean;
	/** The node's plain caption gives the same count as a bar, and is left out beside one. */
	readonly isCountInCaption?: boolean;
	/** The slots hold only the end of a longer list. A bar then shows the note, which counts the whole list. */
	readonly isCountInNote?: boolean;
}

/**
 * - `held`: tinted
 * - `new`: solid
 * - `pending`: dashed
 * - `moved`: dotted, because it is no longer here
 * - `missing`: red and dashed, because it is lost or overdue
 * - `bad`: red and solid, because it is here and wrong
 * - `unreachable`: hatched, as the painter does by itself for stopped holders
 * - `active`: outlined in blue, because a task works on it
 * - `done`: solid blue, because a task has finished it
 */
export type TokenState = "held" | "new" | "pending" | "moved" | "missing" | "bad" | "unreachable" | "active" | "done";

export interface Token {
	/** From 0. A thing has the same slot on every node. If one is beyond the place's slots, the shelf ends in "+12". */
	readonly slot: number;
	readonly text: string;
	readonly state: TokenState;
	/** Tells terms or writers apart in held and pending tokens. Any integer from 0; four colours repeat. */
	readonly hue?: number | undefined;
	/** Its entry in the key, in two to five words, shared by all tokens of its kind: "new copy". */
	readonly legend: string;
	/** For screen readers, the tooltip and the inspector: "block 3 of photo.jpg, copied from tokyo-2". */
	readonly description: string;
	/** The index of the event that selecting it shows. */
	readonly event: number | undefined;
	/** A sentence that says what the event is, if it can be about another thing: only the latest facts are known. */
	readonly eventNote?: string | undefined;
	/** The thing's id in facts and messages. A walkthrough that gives a name to this value marks the token. */
	readonly key?: string | undefined;
	readonly isMarked?: boolean | undefined;
}

export type SelectedToken = Pick<Token, "event" | "eventNote" | "description">;

export const isSameToken = (token: SelectedToken, selected: SelectedToken | undefined): boolean =>
	token.description === selected?.description && token.event === selected.event;

/** The content of a place at one time. That of a node that is down has only what survives on its disk, or is missing. */
export interface Shelf {
	readonly place: string;
	readonly tokens: readonly Token[];
	/** Further things that no fact lists. They count towards the "+12". */
	readonly unlistedCount?: number | undefined;
	readonly title?: string | undefined;
	/** From the longest wording to the shortest, such as "4 entries behind". */
	readonly note?: { readonly texts: readonly string[]; readonly tone: "plain" | "warning" | "bad" } | undefined;
}

/** A node, or a slot. If the slot is not drawn, its holder stands for it. */
export type ArrowEnd = { readonly node: number } | { readonly place: string; readonly slot: number };

export interface Arrow {
	readonly from: ArrowEnd;
	readonly to: ArrowEnd;
	/**
	 * A thing is copied or moved; one end waits for the other, perhaps in vain; it follows a leader; or it has stopped
	 * calling the other, which is drawn as an open switch in place of their flow.
	 */
	readonly kind: "transfer" | "wait" | "stuck" | "follow" | "open";
	/** Its entry in the key, which is also its label where there is room: "waits for". */
	readonly legend: string;
	/** For screen readers: "node-1 waits for node-2". */
	readonly description: string;
}

/** A row in the inspector of the selected node, such as Raft's match index. */
export interface Detail {
	readonly label: string;
	readonly text: string;
	readonly event?: number | undefined;
}
