/**
 * Finds the nodes whose services only answer requests and will never get one: not in any variant, and not with
 * another value of a parameter. Pure.
 */
import { listNames, namesNodes } from "../../shared/lab/service-calls.ts";
import type { Receivers } from "../../shared/lab/service-needs.ts";
import type { ServiceInfo } from "../../shared/lab/services.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { readGraph } from "../lab-graph.ts";
import type { Outline } from "../model.ts";
import { asMap, changeSets, mapsAt, type RawMap } from "../raw-data.ts";
import { hasParameter } from "../scenario/scenario-line.ts";
import { followRequests, runs } from "./request-flow.ts";
import { servicePath } from "./service-needs.ts";
import type { Trap } from "./traps.ts";

export interface CompiledLabs {
	readonly outline: Outline;
	readonly plan: Plan;
	readonly variantPlans: readonly Plan[];
	readonly services: readonly ServiceInfo[];
}

const isOpen = (value: unknown): boolean => hasParameter(JSON.stringify(value ?? null));

/** The entries of the file that configure a service: those of nodes, and the overrides of variants. */
function serviceEntries({ data }: Outline): readonly RawMap[] {
	const owners = [...mapsAt(data, ["nodes"]), ...changeSets(data)];
	return owners.flatMap(({ path }) => mapsAt(data, [...path, "services"]).map(({ value }) => value));
}

/** Whether a parameter decides which services run, or which nodes they name. */
function hasOpenReceivers(outline: Outline, services: readonly ServiceInfo[]): boolean {
	const hasOpenRole = mapsAt(outline.data, ["nodes"]).some(({ value }) => isOpen(value.role));
	return (
		hasOpenRole ||
		serviceEntries(outline).some(({ service, config }) => {
			const settings = services.find(({ name }) => name === service)?.settings ?? [];
			return isOpen(service) || settings.some((setting) => namesNodes(setting) && isOpen(asMap(config)[setting.key]));
		})
	);
}

/** Drops the conditions on settings that come from a parameter, because some value may meet them. */
function withOpenConditionsMet(declaration: ServiceInfo, entries: readonly RawMap[]): ServiceInfo {
	const own = entries.filter(({ service }) => service === declaration.name);
	const sendsTo = (declaration.needs?.sendsTo ?? []).map((receivers): Receivers => {
		const { onlyWith, unless, ...unconditional } = receivers;
		const key = (onlyWith ?? unless)?.key;
		return key !== undefined && own.some(({ config }) => isOpen(asMap(config)[key])) ? unconditional : receivers;
	});
	return { ...declaration, needs: { ...declaration.needs, sendsTo } };
}

function findAddressedNodes({ outline, plan, variantPlans, services }: CompiledLabs): ReadonlySet<string> {
	const entries = serviceEntries(outline);
	const declarations = services.map((declaration) => withOpenConditionsMet(declaration, entries));
	return new Set([plan, ...variantPlans].flatMap(({ nodes }) => [...followRequests(nodes, declarations).reached]));
}

export function findUnusedServices(labs: CompiledLabs): readonly Trap[] {
	const { outline, plan, services } = labs;
	const passive = new Set(services.filter(({ needs }) => needs?.isPassive === true).map(({ name }) => name));
	const waiting = plan.nodes.filter((node) => node.services.every(({ service }) => passive.has(service)));
	// A lab that has no client yet is unfinished, not wrong.
	if (waiting.length === 0 || waiting.length === plan.nodes.length || hasOpenReceivers(outline, services)) return [];
	const addressed = findAddressedNodes(labs);
	const unused = waiting
		.filter(({ name }) => !addressed.has(name))
		.flatMap(({ name, services: own }) => own.map(({ service }, index) => ({ node: name, service, index })));
	if (unused.length === 0) return [];
	const graph = readGraph(outline.data, plan.parameters);
	const located = unused.map((instance) => ({ ...instance, path: servicePath(graph, instance.node, instance.index) }));
	const hasWebServer = plan.nodes.some((node) => runs(node, "web-server"));
	const adviceFor = (service: string): string =>
		service === "store" && hasWebServer
			? "web servers cannot use a Raft database, so replace the service by db-server, and set their database to primary"
			: "check the settings of the services that should use it, or remove it";
	return [...Map.groupBy(located, ({ path }) => path.join()).values()].flatMap((group) => {
		const nodes = listNames(group.map(({ node }) => node));
		return group.slice(0, 1).map(
			({ path, service }): Trap => ({
				path,
				message: `nothing in this lab sends requests to the service ${service} on ${nodes}; ${adviceFor(service)}`,
				cause: { code: "service-unused" },
			}),
		);
	});
}
