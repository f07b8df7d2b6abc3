/**
 * Binds services to nodes: applies a variant's config overrides, and validates service names and configs against the
 * catalogue that the caller supplies. Pure.
 */
import type { MeasuredService } from "../check/service-measures.ts";
import type { PlainValue } from "../codec.ts";
import type { ServiceFreePlay } from "../plan/free-play.ts";
import type { NodePlan, Plan, ServicePlan } from "../plan/plan.ts";
import { globMatches } from "../plan/plan-index.ts";
import { isOfferedService, type ProgramConfig, programService } from "../program/program.ts";
import { isWasmPath } from "../program/source-path.ts";
import { findIgnoringCase, suggestionHint } from "../text/nearest.ts";
import { normaliseDashes } from "../text/typed-text.ts";
import { formatDurationUs } from "../units.ts";
import type { DesignFile } from "./design-section.ts";
import { type LabContext, SettingError, SettingErrors, type SettingProblem } from "./lab-context.ts";
import type { SettingCause } from "./problem-cause.ts";
import type { Path, Problems, SourceRange } from "./problems.ts";
import { isProgramReference, parseProgramReference } from "./program-references.ts";
import type { LabPrograms } from "./programs.ts";
import type { NodeFile, VariantFile } from "./schema.ts";
import {
	describeConflict,
	describeUnserved,
	findCalls,
	findConflicts,
	findCycle,
	type ServiceCall,
} from "./service-calls.ts";
import type { ServiceNeeds } from "./service-needs.ts";
import { type ConfigMap, formatCondition, isConfigMap, type Setting } from "./settings.ts";
import { type Entry, valueAt } from "./shape.ts";
import type { FileSource } from "./source.ts";
import { type DraftNode, substituteNumber, type Topology } from "./topology.ts";
import { repairConfig } from "./value-repair.ts";

/** The part of a service definition that the compiler needs. */
export interface ServiceInfo extends MeasuredService {
	/** The message, timer, span, measurement and fact names that the service may use; they go into `Plan.names`. */
	readonly names: readonly string[];
	/** See `ServiceDefinition`. */
	optionalNames?(config: PlainValue): readonly string[];
	readonly freePlay?: ServiceFreePlay;
	readonly settings?: readonly Setting[];
	readonly needs?: ServiceNeeds;
	readonly invariants?: readonly { readonly name: string; readonly shows?: string; readonly isAboutEnd?: boolean }[];
	/** See `ServiceDefinition`. */
	findUnmetNeed?(config: PlainValue, self: string, plan: Plan): string | undefined;
	/** Validates a config. Throws an Error that says what was expected; a SettingError also gives the location. */
	configure(config: PlainValue, lab?: LabContext): unknown;
}

export const endInvariantsOf = ({ invariants = [] }: ServiceInfo): string[] =>
	invariants.filter(({ isAboutEnd }) => isAboutEnd).map(({ name }) => name);

/** A variant's override of one service's config on the matching nodes. */
type ServiceOverride = Exclude<VariantFile["services"], undefined>[number];

/** Deep-merges two configs. Lists are replaced as a whole; null removes a key. */
export function mergeConfigs(base: ConfigMap, override: ConfigMap): ConfigMap {
	const result: { [key: string]: PlainValue } = { ...base };
	for (const [key, value] of Object.entries(override)) {
		const existing = result[key];
		if (value === null) delete result[key];
		else if (isConfigMap(value) && isConfigMap(existing)) result[key] = mergeConfigs(existing, value);
		else result[key] = value;
	}
	return result;
}

/** A service on a node, with its locations in the file. */
interface ServiceInstance {
	readonly node: string;
	readonly plan: ServicePlan & { readonly config: ConfigMap };
	readonly namePath: Path;
	/** The configs that were merged: the node's own, then the variant's overrides. Later layers take precedence. */
	readonly layers: readonly { readonly config: ConfigMap; readonly path: Path }[];
}

/** Finds the last layer that sets `key`. */
function findDefiningLayer(
	layers: ServiceInstance["layers"],
	key: string | number | undefined,
): ServiceInstance["layers"][number] | undefined {
	return key === undefined ? undefined : layers.findLast(({ config }) => Object.hasOwn(config, key));
}

/** The author of so large a number without a unit probably meant microseconds. */
const intendedMicrosecondsMin = 100_000;

/** Zero is the same in every unit. */
function lacksUnit({ type }: Setting, value: PlainValue | undefined): value is number {
	return type.kind === "duration" && typeof value === "number" && value > 0;
}

/** A duration that has no unit, written with one. */
function findUnitExample(setting: Setting | undefined, value: PlainValue | undefined): string | undefined {
	return setting?.type.kind === "duration" && /^\d+(\.\d+)?$/.test(String(value)) ? `${value}ms` : undefined;
}

const unitAdvice = (example: string | undefined): string =>
	example === undefined ? "" : `; add a unit, for example ${example}`;

/** What `configure` has thrown, as a problem of this service. */
function toSettingProblem(service: string, error: Error): SettingProblem {
	if (!(error instanceof SettingError)) return { service, path: [], reason: error.message || "no reason given" };
	// The settings of another service keep its name.
	const { problem, message } = error;
	return problem.service === service ? problem : { ...problem, reason: message, requirement: undefined };
}

/**
 * Where the value at a path comes from: the file itself, parameters with their defaults, or a parameter that the user
 * has set.
 */
export type ValueOrigin = "literal" | "parameterDefault" | "user";

type ServiceEntry = Exclude<NodeFile["services"], undefined>[number];

export interface BinderOptions {
	/** Receives the programs that nodes run. */
	readonly programs: LabPrograms;
	/** Gives each service the settings that it declares for free play. */
	readonly isFreePlay: boolean;
	readonly design: Pick<DesignFile, "settings"> | undefined;
	/** Those of free play, then those of the selected variant. */
	readonly overrides: readonly Entry<ServiceOverride>[];
	/** Those of all variants. */
	readonly allOverrides: readonly ServiceOverride[];
	originOf(path: Path): ValueOrigin;
}

export class ServiceBinder {
	/** Warnings about settings that will not take full effect, each with its node's name. */
	readonly remarks = new Set<string>();
	/** The same by position in the file. */
	readonly locatedRemarks: Problems;
	readonly #source: FileSource;
	readonly #services: ReadonlyMap<string, ServiceInfo>;
	readonly #overrides: readonly Entry<ServiceOverride>[];
	readonly #appliedOverrides = new Set<Entry<ServiceOverride>>();
	readonly #instances: ServiceInstance[] = [];
	/** A parameter that several nodes use is reported at its first use only. */
	readonly #parameterWarnings = new Set<string>();
	readonly #allOverrides: BinderOptions["allOverrides"];
	readonly #originOf: BinderOptions["originOf"];
	readonly #programs: LabPrograms;
	readonly #isFreePlay: boolean;
	readonly #design: BinderOptions["design"];

	constructor(
		source: FileSource,
		services: Iterable<ServiceInfo>,
		{ programs, isFreePlay, design, overrides, allOverrides, originOf }: BinderOptions,
	) {
		this.#source = source;
		this.locatedRemarks = source.warnings.createEmpty();
		this.#services = new Map([...services].map((service) => [service.name, service]));
		this.#overrides = overrides;
		this.#allOverrides = allOverrides;
		this.#originOf = originOf;
		this.#programs = programs;
		this.#isFreePlay = isFreePlay;
		this.#design = design;
	}

	/** @returns the nodes with their services */
	bind({ nodes, regions, isComplete }: Topology, untilUs: number): readonly NodePlan[] {
		const boundNodes = nodes.map((node) => this.#bindNode(node, regions));
		for (const override of this.#overrides) {
			if (this.#appliedOverrides.has(override) || !isComplete) continue;
			const { nodes: target, service } = override.value;
			this.#source.report(override.path, `no node that matches ${target} has the service ${service}`);
		}
		// If invalid entries were skipped, omit the context: an unknown node name could be a follow-on error.
		for (const instance of this.#instances) {
			const remark = (key: string, text: string): void => this.#remark(instance, key, text);
			const warnOfWeakness = (text: string): void => {
				const range = this.#source.locate(instance.namePath);
				this.#source.warnings.add(range.offset, text, range);
			};
			const lab = { self: instance.node, nodes: boundNodes, untilUs, remark };
			const context = this.#design === undefined ? { ...lab, warnOfWeakness } : lab;
			this.#validate(instance, isComplete ? context : undefined);
		}
		return boundNodes;
	}

	/** Warns of the calls that cannot work, once for each service in the file. */
	checkCalls(nodes: readonly NodePlan[]): void {
		const catalogue = [...this.#services.values()];
		const calls = findCalls(nodes, catalogue);
		const rangeOf = ({ node, caller }: Pick<ServiceCall, "node" | "caller">): SourceRange =>
			this.#source.locate(
				this.#instances.find((each) => each.node === node && each.plan.service === caller)?.namePath ?? [],
			);
		// Not an error, because sessions and designs with such a node were saved, and their runs must stay as they are.
		const warnedOffsets = new Set<number>();
		for (const conflict of findConflicts(nodes, catalogue)) {
			const range = rangeOf({ node: conflict.node, caller: conflict.second });
			if (!warnedOffsets.has(range.offset)) this.#source.warnings.add(range.offset, describeConflict(conflict), range);
			warnedOffsets.add(range.offset);
		}
		const unserved = calls.filter((call) => call.unserved.length > 0);
		for (const [offset, [call]] of Map.groupBy(unserved, (each) => rangeOf(each).offset)) {
			const { message, cause } = describeUnserved(call as ServiceCall, catalogue);
			this.#source.warnings.add(offset, message, { ...rangeOf(call as ServiceCall), cause });
		}
		const cycle = findCycle(calls);
		const [first] = cycle;
		if (first === undefined) return;
		const route = [...cycle, first].map(({ node }) => node).join(" -> ");
		const message = cycle.every(({ caller }) => caller === "balancer")
			? `requests would go round in a cycle of balancers: ${route}. Remove one of them from the servers of another, which are role:web by default`
			: `requests would go round in a cycle: ${route}. Remove one of these nodes from the calls or servers of the one before it`;
		const range = rangeOf(first);
		this.#source.warnings.add(range.offset, message, { ...range, cause: { code: "balancer-cycle" } });
	}

	#bindNode(node: DraftNode, regions: readonly string[]): NodePlan {
		const { plan, entry, number } = node;
		const services: ServicePlan[] = [];
		for (const [index, declared] of (entry.value.services ?? []).entries()) {
			const path = [...entry.path, "services", index];
			const service = this.#serviceName(declared.service);
			const settings = this.#services.get(service)?.settings ?? [];
			const readLayer = (config: unknown, configPath: Path): ServiceInstance["layers"][number] => ({
				config: repairConfig(
					substituteNumber(config as ConfigMap, number) as ConfigMap,
					settings,
					valueAt(this.#source.data, configPath) as PlainValue,
				),
				path: configPath,
			});
			const layers = [readLayer(declared.config ?? {}, declared.config === undefined ? path : [...path, "config"])];
			const freePlayConfig = this.#isFreePlay ? this.#services.get(service)?.freePlay?.config : undefined;
			if (freePlayConfig !== undefined) layers.push({ config: freePlayConfig, path });
			for (const override of this.#overrides) {
				if (
					this.#serviceName(override.value.service) !== service ||
					!matchesTarget(override.value.nodes, plan, regions)
				)
					continue;
				this.#appliedOverrides.add(override);
				layers.push(readLayer(override.value.config, [...override.path, "config"]));
			}
			const config = layers
				.slice(1)
				.reduce((base, layer) => mergeConfigs(base, layer.config), (layers[0] as (typeof layers)[0]).config);
			const bound = this.#toServicePlan({ value: declared, path }, config);
			if (bound === undefined) continue;
			if (services.some((other) => other.service === bound.service))
				this.#source.report(
					[...path, "service"],
					bound.service === programService
						? "a node can run only one program"
						: `the node has the service ${service} twice`,
				);
			services.push(bound);
			this.#instances.push({ node: plan.name, plan: bound, namePath: [...path, "service"], layers });
		}
		return { ...plan, services };
	}

	/** @returns undefined for an invalid reference to a program */
	#toServicePlan(
		{ value: { service: written, judge, showReports }, path }: Entry<ServiceEntry>,
		config: ConfigMap,
	): ServiceInstance["plan"] | undefined {
		if (this.#isProgram(written)) {
			const entry = this.#programs.add(written, [...path, "service"]);
			if (judge === true && isWasmPath(entry ?? ""))
				this.#source.reportKey(
					path,
					"judge",
					"a WebAssembly module cannot be a judge; write it in JavaScript or Python",
				);
			if (entry === undefined) return undefined;
			const reports = showReports === true && { showsReports: showReports };
			return {
				service: programService,
				config: { entry, config, isJudge: judge === true, ...reports } satisfies ProgramConfig,
			};
		}
		const service = this.#serviceName(written);
		if (judge !== undefined) this.#source.reportKey(path, "judge", "only a program such as ./judge.js can be a judge");
		if (showReports !== undefined)
			this.#source.reportKey(path, "showReports", "only a program such as ./raft.js sends reports");
		if (service !== programService) return { service, config };
		this.#source.report([...path, "service"], "expected the program's file, such as ./lock.ts");
		return undefined;
	}

	#isProgram(written: string): boolean {
		return !this.#services.has(written) && isProgramReference(written);
	}

	/**
	 * The registered name that `written` spells, possibly in another case or with a long dash. For a program, its entry.
	 */
	#serviceName(written: string): string {
		if (this.#services.has(written)) return written;
		const reference = isProgramReference(written) ? parseProgramReference(written) : undefined;
		if (reference !== undefined && "entry" in reference) return reference.entry;
		return findIgnoringCase(normaliseDashes(written), [...this.#services.keys()]) ?? written;
	}

	#validate(instance: ServiceInstance, lab: LabContext | undefined): void {
		const { service: name, config } = instance.plan;
		const service = this.#services.get(name);
		if (service === undefined) {
			this.#source.report(
				instance.namePath,
				`unknown service: "${name}"${suggestionHint(name, [...this.#services.keys()].filter(isOfferedService))}`,
			);
			return;
		}
		try {
			service.configure(config, lab);
			for (const setting of service.settings ?? []) this.#warnIfIgnored(instance, service, setting);
		} catch (error) {
			for (const each of error instanceof SettingErrors ? error.errors : [error as Error])
				this.#reportError(instance, service, each);
		}
		for (const setting of service.settings ?? []) {
			const value = config[setting.key];
			if (!lacksUnit(setting, value)) continue;
			const range = this.#source.locate([
				...(findDefiningLayer(instance.layers, setting.key)?.path ?? []),
				setting.key,
			]);
			const unitExample = value >= intendedMicrosecondsMin ? formatDurationUs(value) : findUnitExample(setting, value);
			const message = `${setting.key}: ${value} means ${formatDurationUs(value)}${unitAdvice(unitExample)}`;
			this.#source.warnings.add(range.offset, message, { ...range, cause: { code: "unit-missing", unitExample } });
		}
	}

	/**
	 * A lab that lets its user choose the algorithm has the settings of each. There, only a value from the user or the
	 * variant is reported.
	 */
	#warnIfIgnored(
		{ plan: { config }, layers }: ServiceInstance,
		{ name, settings }: ServiceInfo,
		{ key, onlyWith }: Setting,
	): void {
		const layer = findDefiningLayer(layers, key);
		if (onlyWith === undefined || layer === undefined || (config[key] ?? null) === null) return;
		const choice = String(config[onlyWith.key] ?? settings?.find((setting) => setting.key === onlyWith.key)?.default);
		if (onlyWith.choices.includes(choice)) return;
		// A student can neither change nor remove a design's other settings.
		if (this.#design !== undefined && this.#design.settings?.includes(`${name}.${key}`) !== true) return;
		const isSelectable =
			layers.some(({ path }) => this.#originOf([...path, onlyWith.key]) !== "literal") ||
			this.#allOverrides.some(
				(override) => this.#serviceName(override.service) === name && Object.hasOwn(override.config, onlyWith.key),
			);
		const path = [...layer.path, key];
		const isFromUser = this.#originOf(path) === "user";
		if (isSelectable && layer === layers[0] && !isFromUser) return;
		const message = `${key} has no effect with ${onlyWith.key}: ${choice}; it needs ${formatCondition(onlyWith)}`;
		if (isFromUser && this.#parameterWarnings.has(message)) return;
		if (isFromUser) this.#parameterWarnings.add(message);
		const range = this.#source.locate(path);
		this.#source.warnings.add(range.offset, message, range);
	}

	#reportError(
		{ plan: { config }, namePath, layers }: ServiceInstance,
		{ name, settings }: ServiceInfo,
		error: Error,
	): void {
		const { path: innerPath, isKey, code = "setting-invalid", reason, requirement } = toSettingProblem(name, error);
		const key = String(innerPath[0] ?? "");
		const setting = settings?.find((candidate) => candidate.key === key);
		const unitExample = findUnitExample(setting, config[key]);
		const advice = unitAdvice(unitExample);
		const cause: SettingCause = {
			code,
			key,
			reason: reason + advice,
			requirement: requirement?.concat(advice),
			unitExample,
		};
		const message = `invalid options for the service ${name}: ${cause.reason}`;
		const layer = findDefiningLayer(layers, innerPath[0]) ?? layers.at(-1);
		const path = [...(layer?.path ?? namePath), ...innerPath];
		if (isKey) this.#source.reportKey(path.slice(0, -1), String(path.at(-1)), message, cause);
		else this.#source.report(path, message, cause);
	}

	/** Records a remark, unless the value is a parameter default, which the lab's author chose deliberately. */
	#remark({ node, layers }: ServiceInstance, key: string, text: string): void {
		const layer = findDefiningLayer(layers, key);
		if (layer === undefined || this.#originOf([...layer.path, key]) === "parameterDefault") return;
		this.remarks.add(`${node}: ${text}`);
		const range = this.#source.locate([...layer.path, key]);
		this.locatedRemarks.add(range.offset, text, range);
	}

	/** All names that the services of these nodes may use, sorted by code unit. */
	collectNames(nodes: readonly NodePlan[]): readonly string[] {
		const used = new Set(nodes.flatMap((node) => node.services.map(({ service }) => service)));
		const names = new Set([...used].flatMap((service) => [...(this.#services.get(service)?.names ?? [])]));
		return [...names].sort();
	}

	/** The names that only some configs need. A config with a mistake, which `bind` has reported, adds none. */
	collectOptionalNames(nodes: readonly NodePlan[]): readonly string[] {
		const names = nodes
			.flatMap((node) => node.services)
			.flatMap(({ service, config }) => {
				try {
					return this.#services.get(service)?.optionalNames?.(config) ?? [];
				} catch (error) {
					if (this.#source.problems.count === 0) throw error;
					return [];
				}
			});
		return [...new Set(names)].sort();
	}
}

function matchesTarget(target: string, node: NodePlan, regions: readonly string[]): boolean {
	return target.startsWith("@") ? regions[node.region] === target.slice(1) : globMatches(target, node.name);
}
