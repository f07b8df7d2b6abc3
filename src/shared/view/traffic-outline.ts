/**
 * Derives who calls whom from the services' profiles. A service's `needs` cannot serve here: the window does not load
 * them, and they also list the messages that go back from the data to the clients. Pure.
 */
import { asMap } from "../encoding/plain-value.ts";
import { appliesTo, providerOf } from "../lab/service-needs.ts";
import { clientRoles } from "../plan/client-roles.ts";
import type { ConfigCondition } from "../plan/config-condition.ts";
import { findProgramEntry, type Plan } from "../plan/plan.ts";
import { programNodesOf, runsJudge } from "../projection/program-nodes.ts";
import { usPerSecond } from "../units.ts";
import type { Calls, ServiceOutline } from "./outline.ts";
import { type Instance, instancesOf, nodesWith, runsAny, selectNodes } from "./plan-nodes.ts";
import { readDurationUs, readNames, readNumber } from "./values.ts";

interface ServiceCallees extends ConfigCondition {
	readonly service: string;
	readonly orElse?: string;
	/** Ignored if the lab gives this setting. */
	readonly unlessGiven?: string;
}

interface NamedCallees {
	readonly setting: string;
	readonly default?: string;
	/** The service that has the setting, if it is not the caller. */
	readonly of?: string;
}

export interface TrafficProfile {
	/** The nodes to which it sends requests, towards the data. */
	readonly calls?: readonly (ServiceCallees | NamedCallees)[];
	readonly isCalledByPrograms?: boolean;
	/** How the nodes with this service relate to each other. */
	readonly members?: "peers" | "firstCallsOthers" | "othersCallFirst";
	/** Messages that are sent all the time, such as heartbeats. */
	readonly routineNames?: readonly string[];
	/** The setting with a client's requests a second or, if its default is a duration, the time between two. */
	readonly rate?: { readonly setting: string; readonly default: number | string };
}

export interface ServiceWithTraffic {
	readonly name: string;
	readonly traffic?: TrafficProfile;
}

function findCallees(plan: Plan, caller: Instance, callees: ServiceCallees | NamedCallees): readonly number[] {
	if ("setting" in callees) {
		const owners = callees.of === undefined ? [caller] : instancesOf(plan, callees.of);
		return owners.flatMap(({ config }) => selectNodes(plan, readNames(config, callees.setting, callees.default)));
	}
	const config = asMap(caller.config);
	if (!appliesTo(callees, config) || (callees.unlessGiven !== undefined && callees.unlessGiven in config)) return [];
	const provider = providerOf(callees, (service) => runsAny(plan, service));
	return nodesWith(plan, provider);
}

function listCalls(plan: Plan, { name, traffic = {} }: ServiceWithTraffic): readonly Calls[] {
	const members = nodesWith(plan, name);
	const alike = Map.groupBy(instancesOf(plan, name), ({ config }) => JSON.stringify(config));
	const calls: Calls[] = [...alike.values()].map((callers) => ({
		from: callers.map(({ node }) => node),
		to: (traffic.calls ?? []).flatMap((callees) => {
			const found = findCallees(plan, callers[0] as Instance, callees);
			// Nodes that run both services are in one tier, even if their settings differ.
			return "service" in callees ? found.filter((node) => !members.includes(node)) : found;
		}),
	}));
	if (traffic.members === "firstCallsOthers") calls.push({ from: members.slice(0, 1), to: members.slice(1) });
	if (traffic.members === "othersCallFirst") calls.push({ from: members.slice(1), to: members.slice(0, 1) });
	if (traffic.isCalledByPrograms) calls.push({ from: programNodesOf(plan), to: members });
	return calls;
}

/** What a program sends is unknown, so its node's role decides. Servers with the same program are peers. */
function outlinePrograms(plan: Plan): Required<Pick<ServiceOutline, "calls" | "peers">> {
	const programs = new Set(programNodesOf(plan));
	const nodes = plan.nodes.map((each, node) => ({ ...each, node }));
	const servers = nodes.filter(({ node, role }) => programs.has(node) && !clientRoles.includes(role));
	const clients = nodes.filter((each) => runsJudge(each) || (programs.has(each.node) && !servers.includes(each)));
	const indicesOf = (some: typeof nodes): readonly number[] => some.map(({ node }) => node);
	return {
		calls: [{ from: indicesOf(clients), to: indicesOf(servers) }],
		peers: [...Map.groupBy(servers, findProgramEntry).values()].map(indicesOf),
	};
}

function listRates(plan: Plan, { name, traffic: { rate } = {} }: ServiceWithTraffic): readonly number[] {
	if (rate === undefined) return [];
	return instancesOf(plan, name).map(({ config }) => {
		if (typeof rate.default === "number") return readNumber(config, rate.setting, rate.default);
		const periodUs = readDurationUs(config, rate.setting, rate.default);
		// Without a pause, the rate depends on the servers.
		return periodUs === 0 ? 0 : usPerSecond / periodUs;
	});
}

/** One entry for each set of callees, without the calls that stay within a tier. */
function mergeCalls(calls: readonly Calls[]): readonly Calls[] {
	const ascending = (nodes: readonly number[]): readonly number[] => [...new Set(nodes)].sort((a, b) => a - b);
	const between = calls
		.map(({ from, to }) => ({ from, to: ascending(to).filter((node) => !from.includes(node)) }))
		.filter(({ from, to }) => from.length > 0 && to.length > 0);
	return [...Map.groupBy(between, ({ to }) => to.join()).values()].map((same) => ({
		from: ascending(same.flatMap(({ from }) => from)),
		to: (same[0] as Calls).to,
	}));
}

export function outlineTraffic(plan: Plan, services: readonly ServiceWithTraffic[]): ServiceOutline {
	const used = services.filter(({ name }) => runsAny(plan, name));
	const programs = outlinePrograms(plan);
	const peers = used.filter(({ traffic }) => traffic?.members === "peers").map(({ name }) => nodesWith(plan, name));
	const peerSets = new Map([...programs.peers, ...peers].map((nodes) => [nodes.join(), nodes]));
	return {
		calls: mergeCalls([...used.flatMap((service) => listCalls(plan, service)), ...programs.calls]),
		peers: [...peerSets.values()].filter((nodes) => nodes.length > 1),
		routineNames: [...new Set(used.flatMap(({ traffic }) => traffic?.routineNames ?? []))],
		usualRate: used.flatMap((service) => listRates(plan, service)).reduce((sum, rate) => sum + rate, 0),
	};
}
