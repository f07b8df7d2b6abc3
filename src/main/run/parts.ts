/**
 * Versions of the "parts" (kernel and services) that a run uses, and which have changed since a session was recorded.
 * An unchanged part reproduces its events. Invariants have versions too, but they affect only the results of checks.
 */

import { engineVersion } from "../../core/event-log.ts";
import { collectInvariants } from "../../core/invariants.ts";
import { checkRuleDiffers, kernelDiffers } from "../../core/kernel-changes.ts";
import type { Invariant, ServiceDefinition, ServiceRegistry } from "../../core/node-api.ts";
import {
	correctionsIn,
	describeCorrection,
	invariantsIn,
	invariantVersion,
} from "../../engine/services/corrections.ts";
import { programErrorsCheck } from "../../shared/check/check.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import { nullOnError } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { SessionHeader } from "../../shared/session/session.ts";
import type { Session } from "../session-store/reader.ts";

export const kernelPart = "kernel";

export interface ChangedPart {
	/** `kernel`, or the name of a service. */
	readonly part: string;
	/** Version stored in the session. */
	readonly recorded: number;
	/** Current version; 0 if the part no longer exists. */
	readonly present: number;
}

function versionsOfServices({ nodes }: Plan, registry: ServiceRegistry): SessionHeader["serviceVersions"] {
	const services = new Set(nodes.flatMap((node) => node.services.map(({ service }) => service)));
	const versionOf = (service?: ServiceDefinition): number => service?.versionIn?.(nodes) ?? service?.version ?? 0;
	return Object.fromEntries([...services].sort().map((service) => [service, versionOf(registry.get(service))]));
}

/** For a session's header. Invariants are further keys, which releases without their versions ignore. */
export function collectServiceVersions(plan: Plan, registry: ServiceRegistry): SessionHeader["serviceVersions"] {
	const invariants = collectInvariants(plan, registry)
		.map((invariant) => [invariant.name, invariantVersion(invariant)] as const)
		.filter(([, version]) => version > 1);
	return { ...versionsOfServices(plan, registry), ...Object.fromEntries(invariants) };
}

export const recordedInvariantVersion = ({ serviceVersions }: SessionHeader, { name }: Invariant): number =>
	serviceVersions[name] ?? 1;

type RecordedSession = Pick<Session, "header" | "plan" | "branches" | "commands">;

function commandLinesOf(session: RecordedSession): readonly string[] {
	return session.branches.flatMap(({ branch }) => [...session.commands(branch)].map(({ line }) => line));
}

/** The kernel first, then services by name. Empty if the run can be reproduced exactly. */
export function changedParts(session: RecordedSession, registry: ServiceRegistry): readonly ChangedPart[] {
	const { header, plan } = session;
	const recordedVersions = new Map(Object.entries(header.serviceVersions));
	const services = Object.entries(versionsOfServices(plan, registry))
		.map(([part, present]) => ({ part, recorded: recordedVersions.get(part) ?? 0, present }))
		.filter((service) => service.recorded !== service.present);
	const kernel = { part: kernelPart, recorded: header.engineVersion, present: engineVersion };
	return kernelDiffers(header.engineVersion, { plan, lines: commandLinesOf(session) })
		? [kernel, ...services]
		: services;
}

/** Names of the changed parts for messages, including a newer lab format. */
export function changedPartNames(session: Session, registry: ServiceRegistry): readonly string[] {
	const names = changedParts(session, registry).map(({ part }) =>
		part === kernelPart ? "the simulator" : `the service ${part}`,
	);
	return session.unknownFields.length > 0 ? [...names, "the lab format"] : names;
}

/** One sentence for each correction since the recording that can change this run's events or check results. */
export function correctionNotes(session: RecordedSession, registry: ServiceRegistry): readonly string[] {
	const { header, plan } = session;
	// A service can reject the options in an old or forged plan.
	return (nullOnError(() => correctionsIn(plan, registry, { lines: commandLinesOf(session) })) ?? [])
		.filter(({ name, version }) => (header.serviceVersions[name] ?? 1) < version)
		.map(describeCorrection);
}

/** Whether the version that recorded the session may have judged this check by another rule. */
export function hasCheckRuleChanged(session: RecordedSession, checkId: string, registry: ServiceRegistry): boolean {
	const { header, plan } = session;
	const expression = [...plan.checks, programErrorsCheck].find(({ id }) => id === checkId)?.expression;
	if (expression === undefined) return false;
	const check = parseCheck(expression, plan);
	// Services define their invariants, and which of their errors are deliberate.
	const dependsOnServices = check.subject.kind === "invariant" || checkId === programErrorsCheck.id;
	return (
		checkRuleDiffers(header.engineVersion, check) ||
		invariantsIn([expression], plan, registry).some(
			(invariant) => recordedInvariantVersion(header, invariant) !== invariantVersion(invariant),
		) ||
		(dependsOnServices && changedParts(session, registry).some(({ part }) => part !== kernelPart))
	);
}
