/**
 * The data-only part of a service's descriptor: everything that the window knows about a service, besides its facts. No
 * run depends on it. Pure.
 */
import type { ServiceMeasures, ViolationWords } from "../check/service-measures.ts";
import type { PlainValue } from "../codec.ts";
import type { ServiceCategory } from "../lab/service-categories.ts";
import type { RoleFacts } from "../projection/node-roles.ts";
import type { TrafficProfile } from "../view/traffic-outline.ts";
import type { Recipe } from "./recipe.ts";

/** The setting in which a client names its server. */
export interface ServerSetting {
	readonly key: string;
	/** The services that the server may run, the preferred one first. */
	readonly services: readonly string[];
}

/** A timer that teaches something. The drawing shows it as "election timeout in 80 ms". */
export interface TimerName {
	/** As the service passes it to `ctx`. The timeout of a call has the name of its message. */
	readonly name: string;
	readonly label: string;
	/** If the same timer does something else in a leader. */
	readonly leaderLabel?: string;
}

export interface ServiceProfile {
	/** The name by which users know the service, such as "Raft server". */
	readonly title: string;
	/** Groups the service in the lab editor's palette. */
	readonly category: ServiceCategory;
	/** Textbook terms and well-known systems by which the palette finds the service, besides its title and summary. */
	readonly keywords: readonly string[];
	/** A one-sentence description for users. */
	readonly summary: string;
	readonly measures: ServiceMeasures;
	/** What happened if an invariant is violated. One of the services that share an invariant words it. */
	readonly violations?: ViolationWords;
	/** The smallest working system with the service, which the palette adds. Null for the category `internal`. */
	readonly recipe: Recipe | null;
	/** The editor fills it in with a server that the client can reach. */
	readonly serverSetting?: ServerSetting;
	/**
	 * The settings that describe the demand, the hardware or a simulated fault rather than the design, so that
	 * `quorate why` offers no other value of them as a cure. A client has `all`.
	 */
	readonly workloadSettings?: "all" | readonly string[];
	/** The facts that mark nodes as leaders or as suspected, or that correct their clocks. */
	readonly roleFacts?: Partial<RoleFacts>;
	/** The most telling first: a node shows the first one that is running. */
	readonly timers?: readonly TimerName[];
	/** Whom the service calls, which decides where the drawing puts its nodes. */
	readonly traffic?: TrafficProfile;
	/**
	 * Whether it can ever call `ctx.wallUs`, with its config as the lab gives it. Default: true. If no service of a node
	 * can, the Clock tool says that a jump changes nothing.
	 */
	readonly readsTimeOfDay?: boolean | ((config: PlainValue) => boolean);
	/** The folder in src/renderer/views whose view a lab with this service shows. */
	readonly view: string | null;
}

/** By the name of the service. */
export type ServiceProfiles = { readonly [service: string]: ServiceProfile };
