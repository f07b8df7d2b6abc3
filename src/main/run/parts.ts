/**
 * Versions of the "parts" (kernel and services) that a run uses, and which have changed since a session was recorded.
 * An unchanged part reproduces its events. Invariants have versions too, but they affect only the results of checks.
 */

import { engineVersion } from "../../core/event-log.ts";
import { collectInvariants } from "../../core/invariants.ts";
import type { Invariant, ServiceRegistry } from "../../core/node-api.ts";
import { programErrorsCheck } from "../../shared/check/check.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import { parseValueExpression } from "../../shared/check/value-expression.ts";
import { nullOnError } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { sandboxVersionOf } from "../../shared/program/sandbox-version.ts";
import type { SessionHeader } from "../../shared/session/session.ts";
import type { Session } from "../session-store/reader.ts";

export const kernelPart = "kernel";
export const sandboxPart = "sandbox";

export interface ChangedPart {
	/** `kernel`, `sandbox`, or the name of a service. */
	readonly part: string;
	/** Version stored in the session. */
	readonly recorded: number;
	/** Current version; 0 if the part no longer exists. */
	readonly present: number;
}

/** By the name of a service or an invariant. */
type ServiceVersions = SessionHeader["serviceVersions"];

/** The versions in some release. One that is not listed is 1. */
export type KnownVersions = Pick<SessionHeader, "engineVersion" | "serviceVersions">;

function versionsOfServices({ nodes }: Plan, registry: ServiceRegistry): ServiceVersions {
	const services = new Set(nodes.flatMap((node) => node.services.map(({ service }) => service)));
	return Object.fromEntries([...services].sort().map((service) => [service, registry.get(service)?.version ?? 0]));
}

function versionsAbove1(parts: readonly Pick<Invariant, "name" | "version">[]): ServiceVersions {
	return Object.fromEntries(parts.flatMap(({ name, version = 1 }) => (version > 1 ? [[name, version]] : [])));
}

/** Of all services and invariants, those that are above 1. */
export function raisedVersions(registry: ServiceRegistry): ServiceVersions {
	return versionsAbove1([...registry.values()].flatMap((service) => [service, ...(service.invariants ?? [])]));
}

/** For a session's header. */
export function collectServiceVersions(plan: Plan, registry: ServiceRegistry): ServiceVersions {
	return { ...versionsOfServices(plan, registry), ...versionsAbove1(collectInvariants(plan, registry)) };
}

interface VersionedRun {
	readonly header: KnownVersions;
	readonly plan: Plan;
}

/** The kernel, the sandbox, then services by name. Empty if the run can be reproduced exactly. */
export function changedParts({ header, plan }: VersionedRun, registry: ServiceRegistry): readonly ChangedPart[] {
	const recordedVersions = new Map(Object.entries(header.serviceVersions));
	const kernel = { part: kernelPart, recorded: header.engineVersion, present: engineVersion };
	const services = Object.entries(versionsOfServices(plan, registry)).map(([part, present]) => ({
		part,
		recorded: recordedVersions.get(part) ?? 1,
		present,
	}));
	const sandbox = (plan.programs ?? [])
		.map(({ entry, sandboxVersion = 1 }) => ({
			part: sandboxPart,
			recorded: sandboxVersion,
			present: sandboxVersionOf(entry),
		}))
		.find(({ recorded, present }) => recorded < present);
	return [kernel, sandbox ?? [], services].flat().filter(({ recorded, present }) => recorded !== present);
}

function describePart({ part }: ChangedPart): string {
	if (part === sandboxPart) return "the sandbox";
	return part === kernelPart ? "the simulator" : `the service ${part}`;
}

/** Names of the changed parts for messages, including a newer lab format. */
export function changedPartNames(session: Session, registry: ServiceRegistry): readonly string[] {
	const names = changedParts(session, registry).map(describePart);
	return session.unknownFields.length > 0 ? [...names, "the lab format"] : names;
}

/**
 * The names of the invariants in these checks or value expressions that have another version now. The kernel evaluates
 * them, so they all change with it. Ignores an expression that is invalid in this lab.
 */
export function changedInvariants(
	{ header, plan }: VersionedRun,
	expressions: readonly string[],
	registry: ServiceRegistry,
): readonly string[] {
	const evaluated = expressions.flatMap((expression) => {
		const subject = nullOnError(() => parseValueExpression(expression, plan))?.subject;
		return subject?.kind === "invariant" ? [plan.names[subject.name]] : [];
	});
	const hasChanged = ({ name, version = 1 }: Invariant): boolean =>
		header.engineVersion !== engineVersion || (header.serviceVersions[name] ?? 1) !== version;
	return collectInvariants(plan, registry)
		.filter((invariant) => evaluated.includes(invariant.name) && hasChanged(invariant))
		.map(({ name }) => name);
}

/** One sentence for each of the run's checks whose rule has changed since the recording. */
export function correctionNotes(run: VersionedRun, registry: ServiceRegistry): readonly string[] {
	const expressions = run.plan.checks.map(({ expression }) => expression);
	// A service can reject the options in an old or forged plan.
	const names = nullOnError(() => changedInvariants(run, expressions, registry)) ?? [];
	return names.map((name) => `The rule of the check ${name} has changed.`);
}

/** Whether the version that recorded the session may have judged this check by another rule. */
export function hasCheckRuleChanged(run: VersionedRun, checkId: string, registry: ServiceRegistry): boolean {
	const { header, plan } = run;
	const expression = [...plan.checks, programErrorsCheck].find(({ id }) => id === checkId)?.expression;
	if (expression === undefined) return false;
	// Services define their invariants, and which of their errors are deliberate.
	const dependsOnServices =
		parseCheck(expression, plan).subject.kind === "invariant" || checkId === programErrorsCheck.id;
	return (
		header.engineVersion > engineVersion ||
		changedInvariants(run, [expression], registry).length > 0 ||
		(dependsOnServices && changedParts(run, registry).length > 0)
	);
}
