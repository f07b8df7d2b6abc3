/**
 * Binds services to nodes: applies a variant's option overrides, and validates service names and options against the catalogue that
 * the caller supplies. Pure.
 */
import type { PlainValue } from "../codec.ts";
import { suggestionHint } from "../nearest.ts";
import type { NodePlan, ServicePlan } from "../plan.ts";
import { globMatches } from "../plan-index.ts";
import { type LabContext, SettingError } from "./lab-context.ts";
import type { Path } from "./problems.ts";
import type { VariantFile } from "./schema.ts";
import type { Entry } from "./shape.ts";
import type { LabSource } from "./source.ts";
import { type DraftNode, substituteNumber, type Topology } from "./topology.ts";

/** The part of a service definition that the compiler needs. */
export interface ServiceInfo {
	readonly name: string;
	readonly names: readonly string[];
	/** Throws an Error that says what was expected; a SettingError also gives the location. */
	configure(config: PlainValue, lab?: LabContext): unknown;
}

type Fields = { readonly [key: string]: PlainValue };
type Overlay = Exclude<VariantFile["services"], undefined>[number];

function isFields(value: PlainValue | undefined): value is Fields {
	return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);
}

/** Deep-merges options. Lists are replaced as a whole; null removes an option. */
function mergeOptions(base: Fields, override: Fields): Fields {
	const result: { [key: string]: PlainValue } = { ...base };
	for (const [key, value] of Object.entries(override)) {
		const existing = result[key];
		if (value === null) delete result[key];
		else if (isFields(value) && isFields(existing)) result[key] = mergeOptions(existing, value);
		else result[key] = value;
	}
	return result;
}

/** A service on a node, with its locations in the file. */
interface ServiceUse {
	readonly node: string;
	readonly plan: ServicePlan & { readonly config: Fields };
	readonly namePath: Path;
	/** The sources of the merged options; later layers override earlier ones. */
	readonly layers: readonly { readonly config: Fields; readonly path: Path }[];
}

function layerOf(layers: ServiceUse["layers"], key: string | number | undefined): ServiceUse["layers"][number] | undefined {
	return key === undefined ? undefined : layers.findLast(({ config }) => Object.hasOwn(config, key));
}

export class ServiceBinder {
	/** Warnings to show the user before the run. */
	readonly warnings = new Set<string>();
	readonly #source: LabSource;
	readonly #services: ReadonlyMap<string, ServiceInfo>;
	readonly #overlays: readonly Entry<Overlay>[];
	readonly #usedOverlays = new Set<Entry<Overlay>>();
	readonly #uses: ServiceUse[] = [];
	readonly #usesDefault: (path: Path) => boolean;

	/** @param usesDefault whether the value at a path comes from a parameter's default */
	constructor(source: LabSource, services: Iterable<ServiceInfo>, overlays: readonly Entry<Overlay>[], usesDefault: (path: Path) => boolean) {
		this.#source = source;
		this.#services = new Map([...services].map((service) => [service.name, service]));
		this.#overlays = overlays;
		this.#usesDefault = usesDefault;
	}

	/** @returns the nodes with their services */
	bind({ nodes, regions, complete }: Topology, untilUs: number): readonly NodePlan[] {
		const bound = nodes.map((node) => this.#bindNode(node, regions));
		for (const overlay of this.#overlays) {
			if (this.#usedOverlays.has(overlay) || !complete) continue;
			const { nodes: target, service } = overlay.value;
			this.#source.report(overlay.path, `no node that matches ${target} has the service ${service}`);
		}
		// If invalid entries were skipped, omit the context: an unknown node name could be a follow-on error.
		for (const use of this.#uses) {
			const remark = (key: string, text: string): void => this.#warn(use, key, text);
			this.#check(use, complete ? { self: use.node, nodes: bound, untilUs, remark } : undefined);
		}
		return bound;
	}

	#bindNode(node: DraftNode, regions: readonly string[]): NodePlan {
		const { plan, entry, number } = node;
		const services: ServicePlan[] = [];
		for (const [index, use] of (entry.value.services ?? []).entries()) {
			const path = [...entry.path, "services", index];
			if (services.some((other) => other.service === use.service)) this.#source.report([...path, "service"], `the node has the service ${use.service} twice`);
			const layers = [
				{ config: substituteNumber((use.config ?? {}) as Fields, number) as Fields, path: use.config === undefined ? path : [...path, "config"] },
			];
			for (const overlay of this.#overlays) {
				if (overlay.value.service !== use.service || !matchesTarget(overlay.value.nodes, plan, regions)) continue;
				this.#usedOverlays.add(overlay);
				layers.push({ config: substituteNumber(overlay.value.config as Fields, number) as Fields, path: [...overlay.path, "config"] });
			}
			const config = layers.slice(1).reduce((base, override) => mergeOptions(base, override.config), (layers[0] as (typeof layers)[0]).config);
			services.push({ service: use.service, config });
			this.#uses.push({ node: plan.name, plan: { service: use.service, config }, namePath: [...path, "service"], layers });
		}
		return { ...plan, services };
	}

	#check({ plan: { service: name, config }, namePath, layers }: ServiceUse, lab: LabContext | undefined): void {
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
			const layer = layerOf(layers, innerPath[0]) ?? layers.at(-1);
			const path = [...(layer?.path ?? namePath), ...innerPath];
			if (isKey) this.#source.reportKey(path.slice(0, -1), String(path.at(-1)), message);
			else this.#source.report(path, message);
		}
	}

	/** Records a warning, unless the value is a parameter default, which the lab's author chose deliberately. */
	#warn({ node, layers }: ServiceUse, key: string, text: string): void {
		const layer = layerOf(layers, key);
		if (layer !== undefined && !this.#usesDefault([...layer.path, key])) this.warnings.add(`${node}: ${text}`);
	}

	/** All names that the services of these nodes may use, sorted by code unit. */
	namesOf(nodes: readonly NodePlan[]): readonly string[] {
		const used = new Set(nodes.flatMap((node) => node.services.map(({ service }) => service)));
		const names = new Set([...used].flatMap((service) => [...(this.#services.get(service)?.names ?? [])]));
		return [...names].sort();
	}
}

function matchesTarget(target: string, node: NodePlan, regions: readonly string[]): boolean {
	return target.startsWith("@") ? regions[node.region] === target.slice(1) : globMatches(target, node.name);
}
