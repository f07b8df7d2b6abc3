/**
 * The services and invariants that were corrected after release 0.6.0, and the labs that they affect. They keep the
 * versions that identify batches and cached marks, so the results of all other labs stay valid. Pure.
 */
import { collectInvariants } from "../../core/invariants.ts";
import type { Invariant, ServiceRegistry } from "../../core/node-api.ts";
import { parseValueExpression } from "../../shared/check/value-expression.ts";
import { nullOnError } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";

export interface Correction {
	/** A service can give other events. An invariant can give the same events another result. */
	readonly kind: "service" | "invariant";
	readonly name: string;
	/** The corrected version. */
	readonly version: number;
}

/** The highest result of `versionIn` in 0.6.0. Every other service had its `version` in all labs. */
const releasedVersions: ReadonlyMap<string, number> = new Map([["balancer", 3]]);

/** @param release such as `0.6.0` */
export const predatesCorrections = (release: string): boolean => /^0\.[0-6]\./.test(release);

const remembersFailures = "it now remembers which servers of its store have failed";
const keepsCallIds = "a call now keeps one id on its whole way";

const reasons: ReadonlyMap<string, string> = new Map([
	["db.noLostWrite", "it now judges what the servers still hold"],
	["queue.noLostMessage", "it now counts the effects that the database has committed"],
	["queue.noDuplicate", "it now counts the effects that the database has committed"],
	["cache.boundedStaleness", "it now counts from the database's commit, even if the writer got no answer"],
	["web-server", `${remembersFailures}, and ${keepsCallIds}`],
	["queue", remembersFailures],
	["queue-worker", remembersFailures],
	["crowd", keepsCallIds],
	["cart-server", remembersFailures],
	["shell", remembersFailures],
	["store-load", remembersFailures],
]);

/** One sentence for users. */
export function describeCorrection({ kind, name }: Correction): string {
	const subject = kind === "service" ? `The service ${name}` : `The rule of the check ${name}`;
	const reason = reasons.get(name);
	return reason === undefined ? `${subject} was corrected.` : `${subject} was corrected: ${reason}.`;
}

export const invariantVersion = ({ version = 1 }: Invariant): number => version;

/** The invariants that these checks or value expressions evaluate. Ignores those that are invalid in this lab. */
export function invariantsIn(
	expressions: readonly string[],
	plan: Plan,
	registry: ServiceRegistry,
): readonly Invariant[] {
	const names = expressions.flatMap((expression) => {
		const subject = nullOnError(() => parseValueExpression(expression, plan))?.subject;
		return subject?.kind === "invariant" ? [plan.names[subject.name]] : [];
	});
	return collectInvariants(plan, registry).filter(({ name }) => names.includes(name));
}

export const toCorrection = (invariant: Invariant): Correction => ({
	kind: "invariant",
	name: invariant.name,
	version: invariantVersion(invariant),
});

export function correctedServices({ nodes }: Plan, registry: ServiceRegistry): readonly Correction[] {
	const names = new Set(nodes.flatMap((node) => node.services.map(({ service }) => service)));
	return [...names].sort().flatMap((name): readonly Correction[] => {
		const service = registry.get(name);
		if (service?.versionIn === undefined) return [];
		const version = service.versionIn(nodes);
		return version > (releasedVersions.get(name) ?? service.version) ? [{ kind: "service", name, version }] : [];
	});
}

/**
 * The corrections that can change a result of this plan.
 * @param expressions what is evaluated besides the plan's checks
 */
export function correctionsIn(
	plan: Plan,
	registry: ServiceRegistry,
	expressions: readonly string[] = [],
): readonly Correction[] {
	const evaluated = [...plan.checks.map(({ expression }) => expression), ...expressions];
	const invariants = invariantsIn(evaluated, plan, registry).map(toCorrection);
	return [...correctedServices(plan, registry), ...invariants.filter(({ version }) => version > 1)];
}

/** False if no plan that is compiled from this text can have a correction. Far cheaper than compiling one. */
export function mayHaveCorrections(text: string, registry: ServiceRegistry): boolean {
	return [...registry.values()].some(
		({ name, versionIn, invariants = [] }) =>
			(versionIn !== undefined && text.includes(name)) ||
			invariants.some((invariant) => invariantVersion(invariant) > 1 && text.includes(invariant.name)),
	);
}
