/**
 * The types of the lab editor's model. The lab's YAML text is the only state: edits map text to text, and the rest is
 * derived. Pure.
 */
import type { PlainValue } from "../shared/codec.ts";
import type { ProblemContent } from "../shared/lab/problem-cause.ts";
import type { Path } from "../shared/lab/problems.ts";
import type { ServiceNeeds } from "../shared/lab/service-needs.ts";
import type { Setting, SettingType } from "../shared/lab/settings.ts";
import type { ServiceFreePlay } from "../shared/plan/free-play.ts";
import type { Plan } from "../shared/plan/plan.ts";
import type { ServiceProfile } from "../shared/service/profile.ts";

/** Zero-based UTF-16 offsets in the text as it was passed in; `to` is exclusive. */
export interface TextRange {
	readonly from: number;
	readonly to: number;
}

/** Compatible with CodeMirror's `ChangeSpec`. */
export interface TextChange extends TextRange {
	readonly insert: string;
}

/** From [0, 0] at the top left to [1, 1]. */
export type Point = readonly [x: number, y: number];

/** A service's profile, and the part of its definition that the editor needs. */
export interface ServiceDescription extends Partial<ServiceProfile> {
	readonly name: string;
	readonly settings?: readonly Setting[] | undefined;
	readonly needs?: ServiceNeeds | undefined;
	readonly freePlay?: Pick<ServiceFreePlay, "config"> | undefined;
	/** Message, span, measurement and fact names, for completing checks. */
	readonly names?: readonly string[] | undefined;
	readonly invariants?: readonly string[] | undefined;
	readonly endInvariants?: readonly string[] | undefined;
	readonly invariantSentences?: { readonly [name: string]: string } | undefined;
}

export type Catalogue = readonly ServiceDescription[];

export type PartKind =
	| "client"
	| "balancer"
	| "server"
	| "backend"
	| "database"
	| "raft"
	| "monitor"
	| "program"
	| "switch"
	| "group"
	| "region";

/** A run whose commands become the scenario of its lab. */
export interface KeptRun {
	readonly plan: Plan;
	/** The user's commands, such as `6s crash web-3`. */
	readonly lines: readonly string[];
	/** False if the run left out the lab's scenario, as free play does. The commands then replace it. */
	readonly hasScenario: boolean;
	readonly reachedUs: number;
}

export type LabEdit =
	/** Sets a value, and creates missing parents. */
	| { readonly kind: "set"; readonly path: Path; readonly value: PlainValue }
	/**
	 * Sets a value from the text of a form field. Empty input removes the key. Names, ids and counts update their
	 * references.
	 */
	| { readonly kind: "setField"; readonly path: Path; readonly input: string; readonly type: FieldType }
	/** Removes a value or an entry. Removing a node, switch or region also removes its links. */
	| { readonly kind: "remove"; readonly path: Path }
	/** Moves a list item to another index of its list. */
	| { readonly kind: "reorder"; readonly path: Path; readonly toIndex: number }
	/** Renames the node, group, switch, region, parameter, check or variant at `path`, and updates references to it. */
	| { readonly kind: "rename"; readonly path: Path; readonly name: string }
	/** Turns the node at `path` into a group, or resizes a group. */
	| { readonly kind: "setCount"; readonly path: Path; readonly count: number }
	| {
			readonly kind: "addPart";
			readonly part: PartKind;
			readonly position?: Point | undefined;
			readonly region?: string | undefined;
	  }
	/** Adds a ready-wired part by its id, with its clients, links and checks. */
	| {
			readonly kind: "addReadyPart";
			readonly part: string;
			readonly position?: Point | undefined;
			readonly region?: string | undefined;
	  }
	/** Adds a node or group that runs the service, and the nodes that this service needs and the lab lacks. */
	| {
			readonly kind: "addServiceNode";
			readonly service: string;
			readonly position?: Point | undefined;
			readonly region?: string | undefined;
	  }
	/** `path` is a node's entry. */
	| { readonly kind: "addService"; readonly path: Path; readonly service: string }
	/** Moves a node, switch or region in the drawing. A member takes its group along, unless it moves alone. */
	| { readonly kind: "move"; readonly name: string; readonly position: Point; readonly isAlone?: boolean }
	/** Removes a node, switch or region by name, also one member of a group. */
	| { readonly kind: "removeVertex"; readonly name: string }
	/** Moves nodes and switches into a region, whose links replace those of the nodes, or out of their regions. */
	| { readonly kind: "setRegion"; readonly names: readonly string[]; readonly region: string | undefined }
	/** Adds the links that are missing for each node of `from` to reach each node of `to`. */
	| { readonly kind: "addPaths"; readonly from: readonly string[]; readonly to: readonly string[] }
	/** The ends are names of nodes, switches or regions. `connect` links the whole group of a member. */
	| { readonly kind: "connect" | "disconnect"; readonly between: readonly [string, string] }
	| { readonly kind: "addParameter"; readonly parameter?: { readonly [key: string]: PlainValue } | undefined }
	| { readonly kind: "addCheck"; readonly expression?: string | undefined; readonly shows?: string | undefined }
	| ({ readonly kind: "keepRun" } & KeptRun)
	/** Inserts lines such as `6s crash web-3` in time order, into the scenario that the lab or `variant` runs. */
	| { readonly kind: "addScenario"; readonly lines: readonly string[]; readonly variant?: string | undefined };

export type RefusalCode =
	| "unreadable"
	| "not-found"
	| "invalid-value"
	| "name-taken"
	| "in-use"
	| "exists"
	| "fixed"
	| "parameterised"
	| "unsupported";

export type EditResult =
	| {
			readonly isApplied: true;
			readonly text: string;
			/** Ascending, disjoint, and relative to the original text. Empty if nothing changed. */
			readonly changes: readonly TextChange[];
			/** The entry that the edit added, to select it. */
			readonly added?: Path;
	  }
	/** `message` is for students. */
	| { readonly isApplied: false; readonly code: RefusalCode; readonly message: string };

export type EntryKind = "node" | "switch" | "region" | "link" | "parameter" | "scenario" | "check" | "variant";

/** An item of one of the file's sections. */
export interface OutlineEntry extends TextRange {
	readonly kind: EntryKind;
	readonly path: Path;
	/** The name or id as written (`web-{n}`), the ends of a link, or a scenario line. */
	readonly label: string;
	readonly services: readonly { readonly service: string; readonly path: Path }[];
}

/** A node, switch or region in the drawing. A group has one vertex per member. */
export interface OutlineVertex {
	readonly name: string;
	readonly kind: "node" | "switch" | "region";
	readonly role: string;
	readonly region: string | undefined;
	readonly position: Point | undefined;
	/** The position follows from that of the whole group. */
	readonly hasGroupPosition: boolean;
	readonly isSpare?: true;
	readonly entry: OutlineEntry;
}

export interface OutlineEdge {
	readonly between: readonly [string, string];
	/** From the first end to the second. As written, with parameters at their defaults; empty if missing. */
	readonly latency: string;
	readonly latencyBack: string;
	/** A link's entry, or a region's entry for the link from a node to its region. */
	readonly entry: OutlineEntry;
}

/** A tolerant view of a lab file. It exists whenever the text is a YAML map, even if the lab does not compile. */
export interface Outline {
	/** Without parameter substitution. */
	readonly data: PlainValue;
	readonly entries: readonly OutlineEntry[];
	readonly vertices: readonly OutlineVertex[];
	readonly edges: readonly OutlineEdge[];
	/** The source range of the value at `path`, or of its nearest existing parent. */
	rangeOf(path: Path): TextRange;
	/** The path of the innermost key or value at an offset. */
	pathAt(offset: number): Path;
}

/** `yaml` is any value in flow style, such as a list or a map. */
export type FieldType = SettingType | { readonly kind: "boolean" | "yaml" };

/** A field of a form. */
export interface Field extends Omit<Setting, "type"> {
	readonly path: Path;
	readonly type: FieldType;
	/** The value as written, such as `200ms` or `${servers}`; empty if it is not set. */
	readonly input: string;
}

export interface FieldGroup {
	readonly kind: "lab" | EntryKind | "service" | "clock" | "disk";
	readonly title: string;
	readonly path: Path;
	readonly fields: readonly Field[];
}

export interface LabProblem extends ProblemContent, TextRange {
	readonly severity: "error" | "warning";
	/** One-based. */
	readonly line: number;
	readonly column: number;
	/** The id of the first variant that has the problem; empty if the base lab has it. */
	readonly variant: string;
}

export interface CompletionOption {
	readonly label: string;
	/** Replaces the completion's range. */
	readonly insert: string;
	readonly help: string;
	readonly kind: "key" | "value";
}

export interface Completion extends TextRange {
	readonly options: readonly CompletionOption[];
}
