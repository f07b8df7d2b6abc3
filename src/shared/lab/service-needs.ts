/**
 * The declaration of the other services and links that a service needs, as plain data. The lab editor derives its
 * links, warnings and next steps from it, and the compiler its warnings. It is no part of a plan, so it never affects a
 * run. Pure.
 */
import type { ConfigCondition, SettingCondition } from "../plan/config-condition.ts";
import type { NodePlan } from "../plan/plan.ts";
import { type ConfigMap, isConfigMap } from "./settings.ts";

interface NeededService extends ConfigCondition {
	readonly service: string;
	/** Takes the place of `service` in a lab that runs only this one. */
	readonly orElse?: string;
}

/** The service that meets the need in a lab; the preferred one if it runs neither. */
export function providerOf({ service, orElse }: NeededService, isRun: (service: string) => boolean): string {
	return orElse !== undefined && !isRun(service) && isRun(orElse) ? orElse : service;
}

/** A service without which the declaring one cannot work. */
export interface Requirement extends NeededService {
	/**
	 * Set if the declaring service stops its node at boot unless these nodes run the required one. With `ownNode`, the
	 * nth node of one service belongs to the nth of the other.
	 */
	readonly atBoot?: "anyNode" | "otherNode" | "ownNode" | "twoNodes";
}

/** In place of a service's name in `sendsTo`. */
export const everyNode = "*";

export interface Receivers extends NeededService {
	/**
	 * Default: all nodes that run the service. `next` follows the sender in a ring, `own` is as for `ownNode`, and
	 * `servers` are the nodes that the service's setting of that name selects.
	 */
	readonly nodes?: "first" | "next" | "own" | "servers";
	/** The messages are sent only if the lab also runs this service. */
	readonly onlyBeside?: string;
}

export interface LinkNeed {
	/** A service, or `role:NAME`. */
	readonly to: string;
	/** Replaces the default of a new link. */
	readonly latency?: string;
}

export interface MessageNeed extends ConfigCondition {
	readonly message: string;
}

export interface CallNeed extends MessageNeed {
	/** The message goes to the nodes with this service. Default: to the nodes that the caller's settings name. */
	readonly service?: string;
	/** Only these settings name the receivers. */
	readonly settings?: readonly string[];
	/** A receiver with the caller's service passes the work on, so the calls must not form a cycle. */
	readonly isRelayed?: boolean;
}

export interface ServiceNeeds {
	/** The service stops its node at boot if that has no drive. */
	readonly needsDrive?: boolean;
	/** The service does its work only on request, apart from housekeeping. The editor warns if no request reaches it. */
	readonly isPassive?: boolean;
	/** All instances form one cluster: the editor links them, and gives a new member the settings of the others. */
	readonly isCluster?: boolean;
	/** Divides that cluster: only the instances with the same value of this setting, such as a shard, share a leader. */
	readonly clusterSetting?: string;
	/** The cluster works only while most of its members run. The report on a design counts them. */
	readonly needsMajority?: boolean;
	/** Only the first unmet requirement is reported. */
	readonly requires?: readonly Requirement[];
	/**
	 * The receivers that the service finds by their services; those that its settings name are implied. The editor warns
	 * if there is no path to one.
	 */
	readonly sendsTo?: readonly Receivers[];
	/** The editor adds these links together with a node of either end. Only one end declares a link. */
	readonly linksTo?: readonly LinkNeed[];
	/**
	 * The first messages to receivers that may lack a handler. The compiler warns unless one of their services `answers`.
	 * Both are implied for the messages of programs.
	 */
	readonly calls?: readonly CallNeed[];
	/** Also lists a message that another service handles too, so that the compiler can warn of both on one node. */
	readonly answers?: readonly MessageNeed[];
}

export function appliesTo({ onlyWith, unless }: ConfigCondition, config: ConfigMap): boolean {
	const holds = ({ key, choices }: SettingCondition): boolean => choices.some((choice) => choice === config[key]);
	return (onlyWith === undefined || holds(onlyWith)) && (unless === undefined || !holds(unless));
}

/** Whether the node runs this service with a config that meets the condition. */
export function runsWith({ services }: Pick<NodePlan, "services">, name: string, condition: ConfigCondition): boolean {
	return services.some(
		({ service, config }) => service === name && appliesTo(condition, isConfigMap(config) ? config : {}),
	);
}

export function requirementsOf(
	services: readonly { readonly name: string; readonly needs?: ServiceNeeds | undefined }[],
	service: string,
): readonly Requirement[] {
	return services.find(({ name }) => name === service)?.needs?.requires ?? [];
}
