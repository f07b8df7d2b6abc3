/**
 * The descriptor that each service folder in src/os exports: all that the rest of Quorate knows about its services.
 * All fields of a service are required, so that the type checker reports an omission. Pure.
 */

import type { WorkDeclaration } from "../health/work.ts";
import type { ConfigMap } from "../lab/settings.ts";
import type { DecisionNarrator } from "../narration/decision-narrator.ts";
import type { Narrator } from "../narration/narration.ts";
import type { NodePlan, Plan } from "../plan/plan.ts";
import type { RequestRules } from "../projection/traffic/request-rule.ts";
import type { FaultKind } from "../search/fault-kinds.ts";
import type { Storyteller } from "../story/storyteller.ts";
import type { HistoryMeter } from "./history-meter.ts";
import type { ServiceProfiles } from "./profile.ts";

/**
 * The faults that an invariant tolerates. A search draws others only on request, and says so if a failure needs one.
 * The list is positive, so a new kind of fault is in none.
 */
export interface FaultModel {
	readonly tolerates: readonly FaultKind[];
	/** Kinds that are tolerated only at other nodes than these. */
	readonly exceptAt?: { readonly nodes: (plan: Plan) => readonly NodePlan[]; readonly kinds: readonly FaultKind[] };
}

/** An imperative that names a fix, such as "Require a majority". A function gets the settings before the fix. */
export type FixAction = string | ((config: ConfigMap) => string | undefined);

/** A setting that can protect against a failure. `quorate why` tries its safe value. */
export interface ProtectiveSetting {
	readonly key: string;
	/**
	 * @param config includes the defaults
	 * @param nodeCount of the nodes that run the service
	 * @returns null if the setting is safe as it is
	 */
	safeValue(config: ConfigMap, nodeCount: number, plan: Plan): string | number | null;
	/** Every built-in service has one. Without it, the fix is named by the setting's label and the safe value. */
	readonly action?: FixAction | undefined;
	/** What the safe value stands for, if that is not obvious. */
	readonly meaning?: string;
	/** Values of other settings, without which the safe one may not help. They are tried as one change. */
	readonly togetherWith?: { readonly [key: string]: string | number };
}

/** A setting with which a service gives up a guarantee. A search says that the service does not promise that one. */
export interface UnsafeSetting extends ProtectiveSetting {
	/** The invariants that it gives up. Default: all those of the service. */
	readonly givesUp?: readonly string[];
	/** The faults under which it gives them up. Default: all. */
	readonly under?: readonly FaultKind[];
	/** It gives them up only if some node has this other setting too. */
	readonly onlyWith?: { readonly service: string; readonly key: string; readonly value: string };
	/** It gives them up only in labs for which this holds. */
	readonly onlyIn?: (plan: Plan) => boolean;
}

export interface DescribedService<Definition> {
	/** The code that nodes run. */
	readonly definition: Definition;
	/** Several services can share a narrator. A service without one gives the reason. */
	readonly narrator: Narrator | { readonly silentBecause: string };
	/** The useful work that its nodes ask for, by which a run's health is judged. Several services can share one. */
	readonly work: WorkDeclaration | { readonly noneBecause: string };
	readonly unsafeSettings: readonly UnsafeSetting[];
	/** Those on which no guarantee depends, such as Raft's pre-vote. They are tried if no unsafe one is to blame. */
	readonly protectiveSettings: readonly ProtectiveSetting[];
}

/** `Definition` is the kernel's `ServiceDefinition`, which this layer cannot import. */
export interface ServiceDescriptor<Profiles extends ServiceProfiles, Definition> {
	readonly profiles: Profiles;
	readonly services: { readonly [name in keyof Profiles]: DescribedService<Definition> };
	/** By the name of the invariant, as "Guarantees" and "Limits" in docs/reference/os state them. */
	readonly faultModels: { readonly [invariant: string]: FaultModel };
	/** The sentences for its timeouts, retries and changes of ownership. Every built-in folder has them. */
	readonly decisions?: DecisionNarrator;
	/** Without one, the story of a failure says only what the path shows. */
	readonly storyteller?: Storyteller;
	/** Without a rule, a traced call is part of a flow in the drawing, and any reply serves it. */
	readonly requestRules?: RequestRules;
	/** Only the folder with the workloads' clients has one. */
	readonly historyMeter?: HistoryMeter;
}
