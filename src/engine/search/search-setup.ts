/**
 * Validates a search, and resolves its defaults: the checks to watch, the kinds of faults, and their targets and times.
 */

import { builtInCheck } from "../../core/checks/program-errors.ts";
import { ClusterTracker } from "../../core/cluster-tracker.ts";
import { collectInvariants } from "../../core/invariants.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import { parseTargets, verticesOf } from "../../shared/command/command-targets.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { LabOverrides } from "../../shared/lab/compile.ts";
import { invariantCheck } from "../../shared/lab/invariant-names.ts";
import { clientRoles } from "../../shared/plan/client-roles.ts";
import type { CheckPlan, Plan } from "../../shared/plan/plan.ts";
import type { FaultKind } from "../../shared/search/fault-kinds.ts";
import { isTest, type SearchSpec } from "../../shared/search/search-spec.ts";
import { suggestionHint } from "../../shared/text/nearest.ts";
import type { EngineContext, ServiceTables } from "../context.ts";
import { type DesignTest, planDesignTest } from "../design-test/design-test.ts";
import type { FaultSpace } from "../faults/fault-space.ts";
import { findSwitchOns, scenarioFaults } from "../faults/scenario-faults.ts";
import { soleNodes } from "../faults/sole-nodes.ts";
import { type RunLimits, runLimitsDefault } from "../run/headless-run.ts";
import { compile, type LabText } from "../run/lab-text.ts";
import type { SearchTargets } from "./search-kinds.ts";
import { testKinds, toleratedKinds } from "./search-kinds.ts";

export interface WatchedCheck extends CheckPlan {
	/** The invariant that it tests, if any. */
	readonly invariant: string | null;
	/** True for an invariant that the lab does not check. */
	readonly isAdded: boolean;
	/** True for a check that is about neither an invariant nor program errors, so that no service promises it. */
	readonly isGoal: boolean;
}

/** All that the runs of a seed need. Plain data. */
export interface SeedSetup {
	/** Identifies the plan in the threads' caches. */
	readonly id: string;
	readonly lab: LabText;
	readonly plan: Plan;
	readonly spec: SearchSpec;
	readonly checks: readonly WatchedCheck[];
	readonly space: Omit<FaultSpace, "plan">;
	readonly limits: RunLimits;
	/** Targets whose faults do not count against goals. */
	readonly soleNodes: readonly string[];
	/** Set for a Maelstrom workload. Its runs are long, and each seed has one, whose faults are known beforehand. */
	readonly isWorkload?: true;
	/** Set for the test of a design. Each seed has one run, whose faults come from the task. */
	readonly design?: DesignTest;
}

export interface SearchSetup extends SeedSetup {
	/** The ids of the checks that only the run without added faults watches. */
	readonly withoutFaultsOnly: readonly string[];
	readonly warnings: readonly string[];
	/** The report describes a run with the whole scenario, because a mark stores only the seed and the added faults. */
	readonly keepsScenario?: true;
	/** The same test with requests only until shortly after this time; null if that saves little. */
	readonly shorten?: (failedUs: number) => SearchSetup | null;
}

export function labOverridesOf({
	variant,
	settings,
	untilUs,
	story,
	exploreRaces,
	withoutScenario,
}: SearchSpec): LabOverrides {
	const parameters = Object.fromEntries(settings.map(({ name, value }) => [name, value]));
	return {
		variant,
		parameters,
		untilUs: untilUs ?? undefined,
		story,
		exploreRaces: exploreRaces || undefined,
		withoutScenario,
	};
}

/** The lab's checks, the built-in one, and then the other invariants of its services. */
function searchableChecks(services: ServiceTables, plan: Plan): readonly WatchedCheck[] {
	const own = [...plan.checks, builtInCheck(plan) ?? []].flat().map((check): WatchedCheck => {
		const { subject } = parseCheck(check.expression, plan);
		return {
			...check,
			invariant: subject.kind === "invariant" ? (plan.names[subject.name] ?? null) : null,
			isAdded: false,
			isGoal: subject.kind !== "invariant" && subject.kind !== "programErrors",
		};
	});
	const others = collectInvariants(plan, services.registry).filter(
		({ name }) => plan.names.includes(name) && !own.some(({ invariant }) => invariant === name),
	);
	return [
		...own,
		...others.map(({ name }) => ({
			...invariantCheck(name, plan, [...services.registry.values()]),
			invariant: name,
			isAdded: true,
			isGoal: false,
		})),
	];
}

/** Leaves out the added invariants that the lab cannot decide, such as that of a judge if it has none. */
export function defaultChecks(services: ServiceTables, plan: Plan): readonly WatchedCheck[] {
	const cluster = new ClusterTracker(plan);
	const undecidable = collectInvariants(plan, services.registry).filter(
		(invariant) => invariant.appliesTo?.(cluster) === false,
	);
	return searchableChecks(services, plan).filter(
		({ isAdded, invariant }) => !isAdded || !undecidable.some(({ name }) => name === invariant),
	);
}

function selectChecks(services: ServiceTables, plan: Plan, names: readonly string[]): readonly WatchedCheck[] {
	if (names.length === 0) return defaultChecks(services, plan);
	const all = searchableChecks(services, plan);
	const selected = names.map((name) => {
		const check = all.find(({ id }) => id === name) ?? all.find(({ invariant }) => invariant === name);
		if (check !== undefined) return check;
		const ids = all.map(({ id }) => id);
		throw new QuorateError("usage", `unknown check: "${name}"${suggestionHint(name, ids)}`);
	});
	return all.filter((check) => selected.includes(check));
}

/**
 * A test always watches for program errors. They come first, because the first failed check is reported, and they
 * explain later failures.
 */
function selectTestChecks(services: ServiceTables, plan: Plan, names: readonly string[]): readonly WatchedCheck[] {
	const isAboutErrors = ({ expression }: WatchedCheck): boolean =>
		parseCheck(expression, plan).subject.kind === "programErrors";
	return [
		...searchableChecks(services, plan).filter(isAboutErrors),
		...selectChecks(services, plan, names).filter((check) => !isAboutErrors(check)),
	];
}

/**
 * The checks that a search leaves out unless it is asked for them. A goal such as "no errors between 5s and 11s"
 * presumes the scenario's faults at that time and no others.
 */
function checksWithoutFaults(
	services: ServiceTables,
	spec: SearchSpec,
	checks: readonly WatchedCheck[],
	targets: SearchTargets,
): readonly WatchedCheck[] {
	if (isTest(spec) || spec.checks.length > 0) return [];
	const { plan } = targets;
	const hasScenario = spec.withoutScenario || scenarioFaults(plan.story, plan, services.registry).length > 0;
	return checks.filter(({ invariant, isGoal, expression }) => {
		if (invariant !== null)
			return spec.kinds.length === 0 && toleratedKinds(services, [invariant], targets).length === 0;
		const { from, to } = parseCheck(expression, plan).when;
		const isWholeRun = from.kind === "at" && from.us === 0 && to.kind === "end";
		return isGoal && hasScenario && !isWholeRun;
	});
}

function selectKinds(
	services: ServiceTables,
	spec: SearchSpec,
	checks: readonly WatchedCheck[],
	targets: SearchTargets,
): readonly FaultKind[] {
	if (spec.withoutAddedFaults === true && (isTest(spec) || spec.kinds.length === 0)) return [];
	if (spec.kinds.length > 0) return spec.kinds;
	const invariants = checks.flatMap(({ invariant }) => invariant ?? []);
	const kinds = isTest(spec) ? testKinds(invariants) : toleratedKinds(services, invariants, targets);
	if (kinds.length > 0) return kinds;
	throw new QuorateError("usage", "No kind of fault is inside the fault models of all these checks", {
		advice: "Select one check, or the kinds of faults.",
	});
}

function parseNodes(text: string, plan: Plan): readonly number[] {
	const targets = parseTargets(text, plan);
	if (targets.some(({ standing }) => standing !== null))
		throw new QuorateError("usage", `A search needs fixed nodes, and "${text}" changes during a run`, {
			advice: "Use names, patterns, regions or roles.",
		});
	return verticesOf(targets);
}

function selectNodes(plan: Plan, targets: readonly string[], spared: readonly string[]): readonly string[] {
	const named = new Set(targets.flatMap((text) => parseNodes(text, plan)));
	const selected = plan.nodes.filter(({ name, role }, node) =>
		// Clients produce the load and report the results, so a crash there would only blind the checks.
		targets.length > 0 ? named.has(node) : !clientRoles.includes(role) && !spared.includes(name),
	);
	const candidates = selected.length > 0 ? selected : plan.nodes;
	// No fault can hit a spare that stays off.
	const switchedOn = new Set([...findSwitchOns(plan.story, plan).values()].flat().map((node) => plan.nodes[node]));
	const running = candidates.filter((node) => !node.startsOff || switchedOn.has(node));
	return (running.length > 0 ? running : candidates).map(({ name }) => name);
}

/** A task promises its students that only its own checks and faults count. */
function designSpec(spec: SearchSpec, plan: Plan, { runs, machines }: DesignTest): SearchSpec {
	const checks = plan.checks.map(({ id }) => id);
	return { ...spec, seeds: runs.length, checks, nodes: machines.map(({ name }) => name), withoutAddedFaults: true };
}

/**
 * Starts no run.
 * @throws QuorateError `usage`, `lab-invalid`, `command-invalid`, `check-invalid`
 */
export function prepareSearch(
	context: EngineContext,
	lab: LabText,
	requested: SearchSpec,
	limits: RunLimits = runLimitsDefault,
): SearchSetup {
	const { services } = context;
	const overrides = labOverridesOf(requested);
	const { plan, warnings, description } = compile(lab, services.registry, overrides);
	const isDesignTest = isTest(requested) && description.isDesignTask === true;
	const design = isDesignTest ? planDesignTest(services, lab.text, plan, requested.firstSeed) : undefined;
	const spec = design === undefined ? requested : designSpec(requested, plan, design);
	if (spec.firstSeed > Number.MAX_SAFE_INTEGER - (spec.seeds - 1))
		throw new QuorateError("usage", `The last seed is above ${Number.MAX_SAFE_INTEGER}`);
	const checks = isTest(spec)
		? selectTestChecks(services, plan, spec.checks)
		: selectChecks(services, plan, spec.checks);
	const vertices = [...plan.nodes, ...plan.switches].map(({ name }) => name);
	const sparedVertices = new Set(spec.spared?.flatMap((text) => parseNodes(text, plan)));
	const spared = vertices.filter((_, vertex) => sparedVertices.has(vertex));
	const nodes = selectNodes(plan, spec.nodes, isTest(spec) ? [] : spared);
	const leftOut = checksWithoutFaults(services, spec, checks, { plan, nodes });
	const watched = checks.filter((check) => !leftOut.includes(check));
	const space: SearchSetup["space"] = {
		nodes,
		linkOnlyTargets: vertices.filter((name) => !nodes.includes(name) && !spared.includes(name)),
		kinds: selectKinds(services, spec, watched, { plan, nodes }),
		faultsMax: spec.faultsMax,
		wipesMax: 1,
		fromUs: 0,
		// By default the last third is left for recovery, which checks about the end need.
		healUs: Math.max(1, Math.min(plan.untilUs, spec.faultsUntilUs ?? Math.ceil((plan.untilUs * 2) / 3))),
		faultDurationUsMax: Math.max(1, spec.faultDurationUsMax ?? Math.ceil(plan.untilUs / 8)),
		withoutAimedRestarts: spec.aimedRestarts === false,
		...(!isTest(spec) && { strict: { spared, boundsAmnesia: spec.faultDurationUsMax !== null } }),
	};
	const eventsMax = Math.min(limits.eventsMax, spec.testEventsMax ?? limits.eventsMax);
	const prefersRedundant = !isTest(spec) && spec.nodes.length === 0 && watched.some(({ isGoal }) => isGoal);
	return {
		id: context.sha256Hex(canonicalJson([lab.text, overrides])),
		lab,
		spec,
		checks,
		space,
		limits: { ...limits, eventsMax },
		soleNodes: prefersRedundant ? soleNodes(plan, nodes) : [],
		plan,
		withoutFaultsOnly: leftOut.map(({ id }) => id),
		warnings,
		...(design !== undefined && { design }),
	};
}
