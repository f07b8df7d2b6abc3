/** Measures how long visitors wait, with the web servers behind the balancer replaced by copies of the first one. */
import { balancerService, readBalancerConfig } from "../../../os/balancer/config.ts";
import { readCrowdConfig } from "../../../os/crowd/config.ts";
import { visitSpan } from "../../../os/crowd/crowd.ts";
import { registry } from "../../../os/registry.ts";
import { readWebServerConfig } from "../../../os/web-server/config.ts";
import type { PlainMap, PlainValue } from "../../../shared/encoding/plain-value.ts";
import { required } from "../../../shared/errors.ts";
import { namedNodes } from "../../../shared/lab/service-calls.ts";
import type { NodePlan, Plan } from "../../../shared/plan/plan.ts";
import { globMatches } from "../../../shared/plan/plan-index.ts";
import { visitorRateMin, visitorRateText } from "../../../shared/plan/visitor-rate.ts";
import { pluralise } from "../../../shared/plural.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { tallySpans } from "./span-tally.ts";
import {
	type BaseLab,
	type Cluster,
	configOf,
	type Method,
	namesOf,
	patternsFor,
	runsService,
	silenceShells,
} from "./trial.ts";

const serversMax = 100;
const defaultPointsMax = 8;
/** With less work than this many servers can do, the curve would be flat. */
const defaultLoadMin = 5;
const defaultRateMax = 1_000;
/** Lets the queues fill, and the first visitors time out. */
const warmUpUs = 3 * usPerSecond;
const visitsPerRun = 2_000;
const measuredSeconds = { min: 3, max: 300 };

interface Site {
	readonly crowds: readonly NodePlan[];
	/** Those that send requests to the servers directly. */
	readonly balancers: readonly [NodePlan, ...NodePlan[]];
	readonly servers: readonly [NodePlan, ...NodePlan[]];
}

function targetsOf({ nodes }: Plan, node: NodePlan, service: string): readonly NodePlan[] {
	const { settings = [] } = required(registry.get(service), "a built-in service");
	return namedNodes(nodes, node.name, settings, configOf(node, service)) as readonly NodePlan[];
}

/** @returns null unless all visitors reach the same web servers, through balancers */
function findSite(plan: Plan): Site | null {
	const crowds = plan.nodes.filter((node) => runsService(node, "crowd") && node.startsOff !== true);
	const reached = new Set(crowds.flatMap((crowd) => targetsOf(plan, crowd, "crowd")));
	const pools = new Map<NodePlan, readonly NodePlan[]>();
	for (const node of reached) {
		if (!runsService(node, balancerService)) return null;
		const targets = targetsOf(plan, node, balancerService);
		if (targets.every((target) => runsService(target, "web-server"))) pools.set(node, targets);
		else for (const target of targets) reached.add(target);
	}
	const [balancer, ...balancers] = pools.keys();
	const [server, ...servers] = new Set([...pools.values()].flat());
	if (balancer === undefined || server === undefined) return null;
	const isShared = [...pools.values()].every(({ length }) => length === servers.length + 1);
	return isShared ? { crowds, balancers: [balancer, ...balancers], servers: [server, ...servers] } : null;
}

const crowdConfigOf = (crowd: NodePlan) => readCrowdConfig(configOf(crowd, "crowd"));
const totalRateOf = (crowds: readonly NodePlan[]): number =>
	crowds.reduce((sum, crowd) => sum + crowdConfigOf(crowd).ratePerSecond, 0);

/** The visitors a second that one server's cores can serve, within the balancer's limit. */
function capacityOf({ crowds, balancers: [balancer], servers: [server] }: Site): number {
	const ownUs = readWebServerConfig(configOf(server, "web-server")).meanWorkUs;
	const workUs = Math.max(...crowds.map((crowd) => crowdConfigOf(crowd).meanWorkUs ?? ownUs));
	const { maxUtilisation = 1 } = readBalancerConfig(configOf(balancer, balancerService));
	return (server.cores * maxUtilisation * usPerSecond) / Math.max(1, workUs);
}

/** The cluster with one group of `count` servers, which has the settings and the links of the first server. */
function withServers(
	{ plan, cluster }: BaseLab,
	{ servers }: Site,
	count: number,
): Cluster & { names: readonly string[] } {
	const old = new Set(servers.map(({ name }) => name));
	const first = servers[0].name;
	const firstEntry = required(
		cluster.nodes.find((entry) => namesOf(entry).includes(first)),
		"a server has an entry",
	);
	const { position: _position, members: _members, spare: _spare, ...template } = firstEntry;
	const name = template.count === undefined ? `${first.replace(/-?\d+$/, "")}-{n}` : String(template.name);
	const others = [...plan.nodes, ...plan.switches].map((vertex) => vertex.name).filter((each) => !old.has(each));
	const skip = namesOf({ name, count: count + others.length }).flatMap((each, index) =>
		others.includes(each) ? [index + 1] : [],
	);
	const group = { ...template, name, count, skip };
	const names = namesOf(group);

	/** A name, pattern or region stands for all new servers if it had the first one, and else for none. */
	const retarget = (target: PlainValue | undefined): readonly string[] => {
		const text = String(target);
		const region = text.startsWith("@") ? plan.regions.indexOf(text.slice(1)) : undefined;
		const matches =
			region === undefined
				? [first, ...others].filter((each) => globMatches(text, each))
				: plan.nodes.filter((node) => node.region === region).map((node) => node.name);
		return matches.flatMap((each) => (each === first ? names : old.has(each) ? [] : [each]));
	};
	const relink = (link: PlainMap): readonly PlainMap[] => {
		const ends = (link.between as readonly PlainValue[]).map((end) => [end].flat().flatMap(retarget));
		const hasPair = ends.every(({ length }) => length > 0) && new Set(ends.flat()).size > 1;
		return hasPair ? [{ ...link, between: ends }] : [];
	};
	const runs = (node: string, service: PlainValue | undefined): boolean =>
		plan.nodes.some(
			(each) => each.name === (names.includes(node) ? first : node) && runsService(each, String(service)),
		);
	return {
		names,
		nodes: cluster.nodes.flatMap((entry) => {
			if (entry === firstEntry) return [group];
			return namesOf(entry).some((each) => old.has(each)) ? [] : [entry];
		}),
		links: cluster.links.flatMap(relink),
		linkChanges: cluster.linkChanges.flatMap(relink),
		serviceChanges: cluster.serviceChanges.flatMap((change) => {
			const changed = retarget(change.nodes).filter((node) => runs(node, change.service));
			return patternsFor(changed, [...others, ...names]).map((nodes) => ({ ...change, nodes }));
		}),
	};
}

export const waiting: Method<"servers"> = {
	offer({ plan }) {
		const site = findSite(plan);
		if (site === null) return null;
		const capacity = capacityOf(site);
		const labRate = totalRateOf(site.crowds);
		const wantedRate =
			labRate >= (defaultLoadMin / 2) * capacity ? labRate : Number((defaultLoadMin * capacity).toPrecision(1));
		const ratePerSecond = Math.max(visitorRateMin, Math.min(defaultRateMax, (serversMax / 2) * capacity, wantedRate));
		const load = ratePerSecond / capacity;
		const step = Math.ceil(load / defaultPointsMax);
		const first = Math.max(1, Math.ceil(load) - 2 * step);
		const counts = Array.from({ length: defaultPointsMax }, (_, index) => first + index * step);
		return {
			question: { kind: "servers", counts, isFreePlay: plan.freePlay !== undefined, ratePerSecond },
			countMax: serversMax,
			seeds: 3,
		};
	},

	trial(base, { ratePerSecond }, { count }) {
		const site = required(findSite(base.plan) ?? undefined, "the question fits the lab");
		const { names, ...cluster } = withServers(base, site, count);
		const scale = ratePerSecond / totalRateOf(site.crowds);
		const visitors = site.crowds.map((crowd) => {
			const rate = Math.max(visitorRateMin, crowdConfigOf(crowd).ratePerSecond * scale);
			return { nodes: crowd.name, service: "crowd", config: { ratePerSecond: rate, endless: "on", start: null } };
		});
		const pools = site.balancers.map(({ name }) => ({
			nodes: name,
			service: balancerService,
			config: { servers: names, weights: null },
		}));
		const seconds = Math.min(measuredSeconds.max, Math.max(measuredSeconds.min, visitsPerRun / ratePerSecond));
		return {
			title: `${pluralise(count, "server")} for ${visitorRateText(ratePerSecond)}`,
			cluster: {
				...cluster,
				serviceChanges: [...cluster.serviceChanges, ...silenceShells(base), ...visitors, ...pools],
			},
			story: [],
			durationUs: warmUpUs + Math.ceil(seconds) * usPerSecond,
		};
	},

	probe(plan) {
		const visits = tallySpans(plan, visitSpan, ({ endedUs }) => endedUs >= warmUpUs);
		return {
			...visits.observer,
			read() {
				const { count, failed, totalUs } = visits.tally;
				return {
					"mean wait": count === 0 ? null : Math.round(totalUs / count),
					"share of failed visits": count === 0 ? null : failed / count,
					"measured time": plan.untilUs - warmUpUs,
				};
			},
		};
	},
};
