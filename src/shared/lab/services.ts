/**
 * Binds services to nodes: applies a variant's config overrides, and validates service names and configs against the catalogue that
 * the caller supplies. Pure.
 */
import type { PlainValue } from "../codec.ts";
import { suggestionHint } from "../nearest.ts";
import type { NodePlan, ServicePlan } from "../plan.ts";
import { globMatches } from "../plan-index.ts";
import { type LabContext, SettingError } from "./lab-context.ts";
import type { Path } from "./problems.ts";
import type { VariantFile } from "./schema.ts";
import type { Setting } from "./settings.ts";
import type { Entry } from "./shape.ts";
import type { LabSource } from "./source.ts";
import { type DraftNode, substituteNumber, type Topology } from "./topology.ts";

/** The part of a service definition that the compiler needs. */
export interface ServiceInfo {
	readonly name: string;
	/** The message, timer, span, measurement and fact names that the service may use; they go into `Plan.names`. */
	readonly names: readonly string[];
	readonly settings?: readonly Setting[];
	/** Validates a config. Throws an Error that says what was expected; a SettingError also gives the location. */
	configure(config: PlainValue, lab?: LabContext): unknown;
}

type ConfigMap = { readonly [key: string]: PlainValue };
/** A variant's override of one service's config on the matching nodes. */
type ServiceOverride = Exclude<VariantFile["services"], undefined>[number];

function isConfigMap(value: PlainValue | undefined): value is ConfigMap {
	return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);
}

/** Deep-merges two configs. Lists are replaced as a whole; null removes a key. */
function mergeConfigs(base: ConfigMap, override: ConfigMap): ConfigMap {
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
function findDefiningLayer(layers: ServiceInstance["layers"], key: string | number | undefined): ServiceInstance["layers"][number] | undefined {
	return key === undefined ? undefined : layers.findLast(({ config }) => Object.hasOwn(config, key));
}

export class ServiceBinder {
	/** Warnings to show the user before the run. */
	readonly warnings = new Set<string>();
	readonly #source: LabSource;
	readonly #services: ReadonlyMap<string, ServiceInfo>;
	readonly #overrides: readonly Entry<ServiceOverride>[];
	readonly #appliedOverrides = new Set<Entry<ServiceOverride>>();
	readonly #instances: ServiceInstance[] = [];
	readonly #usesDefault: (path: Path) => boolean;

	/** @param usesDefault whether the value at a path comes from a parameter's default */
	constructor(source: LabSource, services: Iterable<ServiceInfo>, overrides: readonly Entry<ServiceOverride>[], usesDefault: (path: Path) => boolean) {
		this.#source = source;
		this.#services = new Map([...services].map((service) => [service.name, service]));
		this.#overrides = overrides;
		this.#usesDefault = usesDefault;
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
			const remark = (key: string, text: string): void => this.#warn(instance, key, text);
			this.#validate(instance, isComplete ? { self: instance.node, nodes: boundNodes, untilUs, remark } : undefined);
		}
		return boundNodes;
	}

	#bindNode(node: DraftNode, regions: readonly string[]): NodePlan {
		const { plan, entry, number } = node;
		const services: ServicePlan[] = [];
		for (const [index, declared] of (entry.value.services ?? []).entries()) {
			const path = [...entry.path, "services", index];
			if (services.some((other) => other.service === declared.service))
				this.#source.report([...path, "service"], `the node has the service ${declared.service} twice`);
			const layers = [
				{
					config: substituteNumber((declared.config ?? {}) as ConfigMap, number) as ConfigMap,
					path: declared.config === undefined ? path : [...path, "config"],
				},
			];
			for (const override of this.#overrides) {
				if (override.value.service !== declared.service || !matchesTarget(override.value.nodes, plan, regions)) continue;
				this.#appliedOverrides.add(override);
				layers.push({ config: substituteNumber(override.value.config as ConfigMap, number) as ConfigMap, path: [...override.path, "config"] });
			}
			const config = layers.slice(1).reduce((base, layer) => mergeConfigs(base, layer.config), (layers[0] as (typeof layers)[0]).config);
			services.push({ service: declared.service, config });
			this.#instances.push({ node: plan.name, plan: { service: declared.service, config }, namePath: [...path, "service"], layers });
		}
		return { ...plan, services };
	}

	#validate({ plan: { service: name, config }, namePath, layers }: ServiceInstance, lab: LabContext | undefined): void {
		const service = this.#services.get(name);
		if (service === undefined) {
			this.#source.report(namePath, `unknown service: "${name}"${suggestionHint(name, [...this.#services.keys()])}`);
			return;
		}
		try {
			service.configure(config, lab);
		} catch (error) {
			const reason = (error as Error).message || "no reason given";
			const message = `invalid options for the service ${name}: ${reason.startsWith(`${name}: `) ? reason.slice(name.length + 2) : reason}`;
			const [innerPath, isKey] = error instanceof SettingError ? [error.path, error.isKey] : [[], false];
			const layer = findDefiningLayer(layers, innerPath[0]) ?? layers.at(-1);
			const path = [...(layer?.path ?? namePath), ...innerPath];
			if (isKey) this.#source.reportKey(path.slice(0, -1), String(path.at(-1)), message);
			else this.#source.report(path, message);
		}
	}

	/** Records a warning, unless the value is a parameter default, which the lab's author chose deliberately. */
	#warn({ node, layers }: ServiceInstance, key: string, text: string): void {
		const layer = findDefiningLayer(layers, key);
		if (layer !== undefined && !this.#usesDefault([...layer.path, key])) this.warnings.add(`${node}: ${text}`);
	}

	/** All names that the services of these nodes may use, sorted by code unit. */
	collectNames(nodes: readonly NodePlan[]): readonly string[] {
		const used = new Set(nodes.flatMap((node) => node.services.map(({ service }) => service)));
		const names = new Set([...used].flatMap((service) => [...(this.#services.get(service)?.names ?? [])]));
		return [...names].sort();
	}
}

function matchesTarget(target: string, node: NodePlan, regions: readonly string[]): boolean {
	return target.startsWith("@") ? regions[node.region] === target.slice(1) : globMatches(target, node.name);
}
