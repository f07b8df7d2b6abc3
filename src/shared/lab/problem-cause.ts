/**
 * A lab's problem as data, for the code that treats it specially or words it differently. That code must not read the
 * message. Other problems have no cause. Pure.
 */
import type { GrammarIssue } from "../text/scanner.ts";

/**
 * `setting-unresolved`: a required setting has no value, or its pattern selects no node. `helper-missing`: the value
 * needs a service that no node runs.
 */
export const settingCodes = ["setting-invalid", "setting-unresolved", "helper-missing"] as const;

/** Why a command of the scenario changes nothing at its time. */
export const noEffectCodes = [
	"command-refused",
	"nothing-to-repair",
	"partition-in-force",
	"fault-in-force",
	"no-leader",
] as const;
export type NoEffectCode = (typeof noEffectCodes)[number];

/** Warnings about a command, a check or a service that is of no use as it stands. */
export const uselessEntryCodes = [
	...noEffectCodes,
	"command-late",
	"no-visitors-left",
	"check-duplicate",
	"check-counts-failures",
	"service-unused",
] as const;

/** A service has rejected its configuration. */
export interface SettingCause {
	readonly code: (typeof settingCodes)[number];
	/** Empty if the problem concerns the whole configuration. */
	readonly key: string;
	/** The message without the service's name. */
	readonly reason: string;
	/** Completes "KEY must be", if the reason has that form. */
	readonly requirement?: string | undefined;
	/** The value with a unit, if it is a duration without one. */
	readonly unitExample?: string | undefined;
}

export type ProblemCause =
	| SettingCause
	| { readonly code: (typeof uselessEntryCodes)[number] }
	| { readonly code: GrammarIssue | "no-nodes" | "node-unconnected" | "import-not-found" | "balancer-cycle" }
	/** A duration is so short that its unit was probably forgotten. */
	| { readonly code: "unit-missing"; readonly unitExample?: string | undefined }
	/** `entry` is the program's file. A refused file exists, but may not be used. */
	| { readonly code: "program-not-found" | "program-refused"; readonly entry: string }
	/** A service cannot start. `missing` completes "It needs". */
	| { readonly code: "need-unmet"; readonly missing: string }
	| { readonly code: "receiver-unreachable" | "receiver-unserved"; readonly node: string };

/** What a problem says, apart from its position. */
export interface ProblemContent {
	readonly message: string;
	readonly cause?: ProblemCause | undefined;
	/** The hint about a mistyped character that ends the message. The texts of the cause do not include it. */
	readonly typo?: string | undefined;
}
