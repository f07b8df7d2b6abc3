/**
 * The description of one command: its grammar, inverse, wording and menu items. The effect belongs to the kernel, so
 * nothing here knows `src/core`. See docs/development/add-a-fault.md. Pure.
 */
import type { PlainValue } from "../codec.ts";
import type { EventKind } from "../events/event-schema.ts";
import type { NodeFaults } from "../events/node-faults.ts";
import type { LinkView, NodeStatusView, NodeView, ProjectionSnapshot } from "../events/snapshot.ts";
import type { Plan } from "../plan/plan.ts";
import type { Cursor } from "../text/scanner.ts";
import type { LinkAddress, LinkPattern, Target } from "./addresses.ts";

/** The fields that name a command's target in the form that the kernel applies: indices into the plan. */
export interface ResolvedTargets {
	readonly nodes: { readonly nodes: readonly number[] };
	readonly node: { readonly node: number };
	readonly groups: { readonly groups: readonly (readonly number[])[] };
	readonly link: LinkAddress;
	/** An in-flight message, by its sender and sequence number. */
	readonly message: { readonly from: number; readonly sequence: number };
	readonly none: object;
}
export type TargetKind = keyof ResolvedTargets;

/** The same fields as typed, when they can still be patterns such as `leader of web-*`. */
export interface TypedTargets extends Pick<ResolvedTargets, "message" | "none"> {
	readonly nodes: { readonly nodes: readonly Target[] };
	readonly node: { readonly node: Target };
	readonly groups: { readonly groups: readonly (readonly Target[])[] };
	readonly link: LinkPattern;
}

/** The `Arguments` of a command that has only a target. */
export type NoArguments = object;

/**
 * @typeParam T what the command applies to
 * @typeParam Arguments its other fields
 * @typeParam Events the event kinds whose wording it provides
 */
export interface CommandDescriptor<T extends TargetKind, Arguments, Events extends EventKind = never> {
	readonly target: T;
	/** The effect, for the manual's table of commands. */
	readonly help: string;
	/** Completes a lesson's "Click web-3 to …". @param target a pronoun: "it", "both" or "all 5" */
	readonly verbPhrase?: (target: string) => string;
	readonly grammar: Grammar<TypedTargets[T], Arguments>;
	/** How `for 2s` ends the fault; null if the command cannot have a duration. */
	readonly inverse: Inverse<T, Arguments> | null;
	/** How the window finds the fault while it lasts. Every command with an inverse needs it. */
	readonly active?: FaultFinders<Arguments>;
	/** Unset if a node accepts the command in any status but `off`. */
	readonly precondition?: Precondition;
	/**
	 * The command as a clause of the workbench's sentence "At 2 s, web-1 pauses."; null shows the command line.
	 * @param subject the target in words, such as "web-1 and web-2" or "the link between a and b"
	 */
	describe(subject: string, template: TypedTargets[T] & Arguments): string | null;
	/** Replaces the clause to stress that nothing ends the fault. */
	describeLasting?(subject: string, template: TypedTargets[T] & Arguments): string;
	/** Replaces the clause and its "for 3 s" if these would mislead. */
	describeTimed?(subject: string, template: TypedTargets[T] & Arguments, duration: string): string;
	readonly events: { readonly [kind in Events]: FaultEvent };
	/** Null for a command that no menu offers. */
	readonly menu: Menu<ResolvedTargets[T] & Arguments> | null;
}

/** A line is `VERB [KEYWORD] TARGET [ARGUMENTS]`. */
export interface Grammar<TypedTarget, Arguments> {
	readonly verb: string;
	/** Accepted and offered like the verb, but never recorded. */
	readonly alias?: string;
	/** Tells the command from others with the same verb. */
	readonly keyword?: string;
	/** Usage examples, without the verb and keyword. */
	readonly examples: readonly [string, ...string[]];
	/** Parses the target and the arguments, up to a `for` clause. @throws GrammarError */
	parse(cursor: Cursor, plan: Plan): TypedTarget & Arguments;
	/** The canonical text after the target. Digests cover it. */
	format(values: Arguments, plan: Plan): string;
	/** Suggestions for the next argument. @param words the arguments typed so far */
	complete(words: readonly string[]): readonly string[];
}

/** The `format` and `complete` of a command with `NoArguments`. */
export const noArguments: Pick<Grammar<unknown, NoArguments>, "format" | "complete"> = {
	format: () => "",
	complete: () => [],
};

export type Inverse<T extends TargetKind, Arguments> =
	/** Another command, for the same target or for none. */
	| { readonly kind: "repair"; readonly command: CommandDescriptor<T | "none", NoArguments> }
	/** The same command with the value of the lab. Of overlapping faults, the latest applies. */
	| {
			readonly kind: "reset";
			/** Offers the reset of a node among the repairs of the lab editor. */
			readonly label?: string;
			/** @param fault for one node or link direction */
			values(fault: ResolvedTargets[T] & Arguments, plan: Plan): Partial<Arguments>;
			/** Why these targets have no value to return to, or null. */
			rejectionReason?(template: TypedTargets[T], plan: Plan): string | null;
	  }
	/** The same command with the opposite amount. Overlapping faults add up. */
	| { readonly kind: "opposite"; values(fault: ResolvedTargets[T] & Arguments, plan: Plan): Partial<Arguments> };

export interface RepairButton {
	readonly label: string;
	readonly icon: MenuIcon;
}

/** A fault that is in force on one target. */
export interface FaultCondition<Arguments> {
	/** The sentence after the target's name: "is down". */
	readonly one: string;
	/** The sentence after a count of targets: "are down". */
	readonly many: string;
	/**
	 * The button applies the inverse of the command with the arguments `fault`, or the command itself with the arguments
	 * `ending`. Null if nothing can end the fault.
	 */
	readonly repair:
		| { readonly button: RepairButton; readonly fault: Arguments }
		| { readonly button: RepairButton; readonly ending: Arguments }
		| null;
}

/** The state of each type of target. */
export interface FaultContexts {
	readonly node: { readonly plan: Plan; readonly node: number; readonly view: NodeView };
	readonly link: {
		readonly plan: Plan;
		readonly link: number;
		readonly direction: "forward" | "backward";
		readonly view: LinkView;
	};
	readonly network: { readonly plan: Plan; readonly partition: ProjectionSnapshot["partition"] };
}

export type FaultFinders<Arguments> = {
	readonly [place in keyof FaultContexts]?: (context: FaultContexts[place]) => readonly FaultCondition<Arguments>[];
} & {
	/** The label of the button that ends the same fault on many nodes. Default: "Reset all". */
	readonly repairAllLabel?: string;
	/** Two words under the node in the drawing: "disk full". Only a fault that changes the node's status needs none. */
	readonly nodeLabel?: string;
	/** Other faults of a node have no effect while it is down, and are listed again when it restarts. */
	readonly isListedWhileDown?: true;
};

/** Disables menu items and warns in the palette. Only advisory: the kernel decides. */
export interface Precondition {
	readonly statuses: readonly NodeStatusView[];
	reasonForOne(name: string, status: string): string;
	readonly reasonForMany: string;
}

/** The fields of an event, with names from the plan. */
export interface EventTexts {
	/** Name of the event's own node. */
	readonly self: string;
	number(field: string): number;
	text(field: string): string;
	/** A timestamp field, as in `6.000000s`. */
	time(field: string): string;
	/** `between a and b`, or `from a to b` when the event concerns one direction. */
	link(): string;
	/** The bodies of a crash, a partition and a link change. */
	error(): string;
	groups(): string;
	linkChange(): string;
}

/** An event as the account of a run sees it. Several nodes or links can share its sentence. */
export interface RecountedEvent extends Pick<EventTexts, "number" | "text"> {
	/** Stands for the nodes, or for "the link between a and b". Use it at most once in a text. */
	readonly subject: string;
	readonly atUs: number;
	/** Not validated. */
	readonly body: PlainValue;
	/** The event takes back a clock's step or a part of a partition, or releases a link that held its messages. */
	readonly isUndoing: boolean;
	/** The word that agrees with the subject. */
	agree(singular: string, plural: string): string;
	/** Of the whole lab. */
	readonly nodeCount: number;
	nodeList(nodes: readonly PlainValue[]): string;
	duration(us: number): string;
}

export interface Recount {
	/** A plural noun, for "12 more crashes". */
	readonly topic: string;
	/** A sentence in the past tense, without a capital or a full stop. */
	readonly text: string;
	/** The sentence for repetitions on different nodes, if there can be many: "a drive failed". */
	readonly commonText?: string;
	/** Follows the text unless repetitions are folded. */
	readonly detail?: string;
	/** A few words for a drawing, if the text is longer. */
	readonly label?: string;
	/** A shorter sentence for the card of the fault, if the text is long. */
	readonly title?: string;
	/** The event of a fault has set the normal value again. */
	readonly isRepair?: boolean;
}

interface EventWording {
	/** The event in the account of a run; null if it is no turning point. */
	recount(event: RecountedEvent): Recount | null;
	/** One line for the list of events, the command line and the report. */
	text(event: EventTexts): string;
	/** The label on the time bar and on a lesson's charts. */
	mark(nodeName: string): string;
	/** No event ends it, so the timeline labels its mark instead of drawing a band. */
	readonly isMomentary?: true;
}

export interface CountedEvent extends EventWording {
	readonly role: "fault";
	/** Position among the faults in the report's summary and in a node's labels. */
	readonly order: number;
	/** For the report's summary, "Faults: 1 crash and 2 partitions". */
	readonly noun: readonly [one: string, many: string];
	/** Replaces `mark` if the event sets the normal value again. */
	repairMark?(nodeName: string): string;
	/** For an event that changes `NodeFaults`: the label on the node and its band, or null if the fault is off. */
	activeLabel?(faults: NodeFaults): string | null;
}

/** The role `start` is neither a fault nor the end of one: a spare is switched on. */
export type FaultEvent = CountedEvent | (EventWording & { readonly role: "repair" | "consequence" | "start" });

/** The window maps these names to icons. */
export type MenuIcon =
	| "ask"
	| "clock"
	| "command"
	| "cut"
	| "delay"
	| "drive"
	| "heal"
	| "hold"
	| "isolate"
	| "loss"
	| "oneWay"
	| "pause"
	| "physics"
	| "play"
	| "power"
	| "powerOff"
	| "turtle"
	| "wipe";

export type MenuItem<Fields> = {
	readonly id: string;
	readonly label: string;
	readonly icon: MenuIcon;
	/** Keyboard shortcut. */
	readonly key?: string;
	readonly hasSeparator?: boolean;
	readonly disabledReason?: string | undefined;
} & (
	| { readonly command: Fields }
	/** Opens the palette with the verb, the keyword and this text, for the user to complete. */
	| { readonly prompt: string }
	| { readonly items: readonly MenuItem<Fields>[] }
);

export interface NodesContext {
	readonly plan: Plan;
	readonly nodes: readonly number[];
	/** The nodes as written in a command. */
	readonly names: string;
}

export interface GroupContext extends NodesContext {
	/** Those of `nodes` that are off. */
	readonly offNodes: readonly number[];
}

/** `nodes` has only this node. */
export interface NodeContext extends NodesContext {
	readonly node: number;
	readonly status: NodeStatusView | undefined;
	readonly factorMilli: number;
	readonly faults: NodeFaults;
}

export interface LinkContext extends LinkAddress {
	readonly plan: Plan;
	/** The names of the ends, in the order of `direction`. */
	readonly from: string;
	readonly to: string;
	readonly view: Pick<LinkView, "forward" | "backward" | "underPartition" | "changes">;
}

/** What each menu knows about its target. `direction` is a link's submenu for one direction. */
export interface MenuContexts {
	readonly node: NodeContext;
	readonly group: GroupContext;
	readonly link: LinkContext;
	readonly direction: LinkContext;
	readonly message: ResolvedTargets["message"] & { readonly name: string };
}

/** The window arranges the sections. Within one, the items are in the order of the registry. */
export type MenuSection =
	"partition" | "status" | "load" | "network" | "requests" | "disk" | "clock" | "ask" | "flow" | "properties";

/** The items that a command adds to each menu, given the current state of the target. */
export type Menu<Fields> = { readonly section: MenuSection } & MenuItems<Fields>;
export type MenuItems<Fields> = {
	readonly [place in keyof MenuContexts]?: (context: MenuContexts[place]) => readonly MenuItem<Fields>[];
};
