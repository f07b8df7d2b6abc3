/**
 * The context against which a service validates its configuration: the lab's nodes, their roles and services, and the
 * run's duration. The compiler passes it to `configure`; running nodes do not get it. Pure.
 */
import type { PlainValue } from "../codec.ts";
import { QuorateError } from "../errors.ts";
import type { SettingCause } from "./problem-cause.ts";
import type { Path } from "./problems.ts";

export interface NamedNode {
	readonly name: string;
	readonly role: string;
	readonly services: readonly { readonly service: string; readonly config: PlainValue }[];
}

export interface LabContext {
	/** The node that runs the service. */
	readonly self: string;
	/** All nodes of the lab. */
	readonly nodes: readonly NamedNode[];
	readonly untilUs: number;
	/** Adds a warning, shown before the run, that the configuration value at `key` will not take full effect. */
	remark(key: string, text: string): void;
	/** Warns of a weakness of the architecture. Absent in a design task, where the student must find it. */
	warnOfWeakness?(text: string): void;
}

export interface SettingProblem extends Pick<SettingCause, "reason" | "requirement"> {
	readonly service: string;
	/** Path within the configuration; empty for the configuration itself. */
	readonly path: Path;
	/** True if the key is wrong rather than its value. */
	readonly isKey?: boolean;
	/** Default: `setting-invalid`. */
	readonly code?: SettingCause["code"];
}

/** An invalid value in a service's configuration, with its location. */
export class SettingError extends QuorateError {
	readonly problem: SettingProblem;

	constructor(problem: SettingProblem) {
		super("lab-invalid", `${problem.service}: ${problem.reason}`);
		this.problem = problem;
	}
}

/** Several invalid values of one configuration. Its own message and location are those of the first. */
export class SettingErrors extends SettingError {
	readonly errors: readonly SettingError[];

	constructor(first: SettingError, others: readonly SettingError[]) {
		super(first.problem);
		this.errors = [first, ...others];
	}
}

/** The configurations of a service on all nodes; undefined if no node runs it. */
export function settingsOf(service: string, lab: LabContext): readonly PlainValue[] | undefined {
	const configs = lab.nodes.flatMap(({ services }) =>
		services.filter((entry) => entry.service === service).map(({ config }) => config),
	);
	return configs.length === 0 ? undefined : configs;
}
