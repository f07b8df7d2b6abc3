/**
 * Compares the visitors of a lab with the processor time of its web servers and with the times of its faults, using mean
 * values. Pure.
 */
import type { PlainValue } from "../../shared/codec.ts";
import { targetsOf } from "../../shared/command/command-resolution.ts";
import { verticesOf } from "../../shared/command/command-targets.ts";
import type { Path } from "../../shared/lab/problems.ts";
import type { NodePlan } from "../../shared/plan/plan.ts";
import { selectsNode } from "../../shared/plan/plan-index.ts";
import { tryParseRatio } from "../../shared/text/quantities.ts";
import { formatDurationText } from "../../shared/time-text.ts";
import { formatThousands, tryParseDurationUs, usPerSecond } from "../../shared/units.ts";
import { readGraph } from "../lab-graph.ts";
import { asMap, asText, mapsAt, stringsWithin } from "../raw-data.ts";
import { isRepairing } from "../scenario/dry-run.ts";
import { readLines, type Trap, type TrapContext } from "./traps.ts";

/** Queues absorb a short burst that leaves less work than this. */
const backlogUsMax = 500_000;

const formatRate = (perSecond: number): string =>
	perSecond < 10 ? String(Math.round(perSecond * 100) / 100) : formatThousands(Math.round(perSecond));
const runs = (node: NodePlan, service: string): boolean => node.services.some((entry) => entry.service === service);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
const toUs = (value: PlainValue | undefined): number | undefined =>
	typeof value === "number" ? value : tryParseDurationUs(asText(value));

/** A node's setting, or the service's declared default. */
function settingOf({ services }: TrapContext, node: NodePlan, service: string, key: string): PlainValue | undefined {
	const written = asMap(node.services.find((entry) => entry.service === service)?.config)[key];
	return (
		written ?? services.find(({ name }) => name === service)?.settings?.find((setting) => setting.key === key)?.default
	);
}

interface Pool {
	readonly servers: readonly NodePlan[];
	/** The share of the servers' time that a balancer uses at most. */
	readonly usableRatio: number;
}

/** The web servers behind a crowd's target; undefined if other services share the work. */
function poolOf(context: TrapContext, target: NodePlan): Pool | undefined {
	if (runs(target, "web-server")) return { servers: [target], usableRatio: 1 };
	if (!runs(target, "balancer")) return undefined;
	const patterns = stringsWithin(settingOf(context, target, "balancer", "servers"));
	const servers = context.plan.nodes.filter(
		(node) => node !== target && patterns.some(({ value }) => selectsNode(value, node)),
	);
	if (servers.length === 0 || !servers.every((server) => runs(server, "web-server"))) return undefined;
	return { servers, usableRatio: tryParseRatio(asText(settingOf(context, target, "balancer", "maxUtilisation"))) ?? 1 };
}

/** Requests of this crowd that the pool can answer per second. */
function capacityPerSecond(context: TrapContext, crowd: NodePlan, { servers, usableRatio }: Pool): number {
	const rates = servers.map((server) => {
		const workUs =
			toUs(settingOf(context, crowd, "crowd", "meanWork") ?? settingOf(context, server, "web-server", "meanWork")) ?? 1;
		const concurrency = Number(settingOf(context, server, "web-server", "concurrency")) || server.cores;
		return (Math.min(server.cores, concurrency) * usPerSecond) / workUs;
	});
	return sum(rates) * usableRatio;
}

function ratePath({ outline: { data }, plan }: TrapContext, crowd: NodePlan): Path {
	const entry = readGraph(data, plan.parameters).vertex(crowd.name)?.path ?? ["nodes"];
	const service = mapsAt(data, [...entry, "services"]).find(({ value }) => value.service === "crowd");
	return service === undefined ? entry : [...service.path, "config", "ratePerSecond"];
}

function arrivalsOf(
	context: TrapContext,
	crowd: NodePlan,
): { readonly rate: number; readonly startUs: number; readonly endUs: number } {
	const setting = (key: string): PlainValue | undefined => settingOf(context, crowd, "crowd", key);
	const rate = Number(setting("ratePerSecond"));
	const startUs = toUs(setting("start")) ?? 0;
	const endUs = Math.min(context.plan.untilUs, startUs + (Number(setting("visitors")) / rate) * usPerSecond);
	return { rate, startUs, endUs };
}

function findOverload(context: TrapContext, target: NodePlan, crowds: readonly NodePlan[]): Trap | undefined {
	const pool = poolOf(context, target);
	if (pool === undefined) return undefined;
	const loads = crowds.map((crowd) => {
		const { rate, startUs, endUs } = arrivalsOf(context, crowd);
		return { crowd, rate, startUs, endUs, utilisation: rate / capacityPerSecond(context, crowd, pool) };
	});
	// The load only rises when a crowd starts.
	for (const { crowd, startUs } of loads) {
		const active = loads.filter((load) => load.startUs <= startUs && startUs < load.endUs);
		const utilisation = sum(active.map((load) => load.utilisation));
		const backlogUs = (utilisation - 1) * (Math.min(...active.map(({ endUs }) => endUs)) - startUs);
		if (!(utilisation > 1 && backlogUs > backlogUsMax)) continue;
		const rate = sum(active.map((load) => load.rate));
		const subject = pool.servers[0] === target ? target.name : `the servers of ${target.name}`;
		const limit = pool.usableRatio < 1 ? ` at its maxUtilisation of ${Math.round(pool.usableRatio * 100)}%` : "";
		const message =
			`more load than capacity: ${formatRate(rate)} visitors arrive per second, but ${subject} can answer about ${formatRate(rate / utilisation)}${limit}. ` +
			"Requests will wait longer and longer, or fail. Lower ratePerSecond or meanWork, or add servers or cores";
		return { path: ratePath(context, crowd), message };
	}
	return undefined;
}

/** Judges one crowd whose servers all append to the same queue, by the CPU time of the workers alone. */
function findFullQueue(context: TrapContext, crowd: NodePlan): Trap | undefined {
	const { nodes } = context.plan;
	const target = nodes.find(({ name }) => name === settingOf(context, crowd, "crowd", "target"));
	const servers = (target && poolOf(context, target))?.servers ?? [];
	const [name, ...others] = new Set(servers.map((server) => settingOf(context, server, "web-server", "queue")));
	const queue = nodes.find((node) => node.name === name && runs(node, "queue"));
	if (queue === undefined || others.length > 0) return undefined;
	const workers = nodes.filter((node) => settingOf(context, node, "queue-worker", "queue") === name);
	const done = sum(workers.map((node) => usPerSecond / (toUs(settingOf(context, node, "queue-worker", "work")) ?? 1)));
	const { rate, startUs, endUs } = arrivalsOf(context, crowd);
	const appended = rate * (1 - (tryParseRatio(asText(settingOf(context, crowd, "crowd", "idempotentRatio"))) ?? 1));
	const backlog = ((appended - done) * (endUs - startUs)) / usPerSecond;
	if (!(backlog > Number(settingOf(context, queue, "queue", "capacity")))) return undefined;
	const message =
		`${queue.name} will fill up: it gets about ${formatRate(appended)} messages per second, but its workers can finish ${formatRate(done)}. ` +
		"Add workers, shorten their work, or send fewer POST requests";
	return { path: ratePath(context, crowd), message };
}

export function findOverloads(context: TrapContext): readonly Trap[] {
	const { nodes } = context.plan;
	const crowdsByTarget = Map.groupBy(
		nodes.filter((node) => runs(node, "crowd")),
		(crowd) => settingOf(context, crowd, "crowd", "target"),
	);
	return nodes.flatMap((target) => {
		const crowds = crowdsByTarget.get(target.name);
		const overload = crowds && findOverload(context, target, crowds);
		return overload ?? crowds?.flatMap((crowd) => findFullQueue(context, crowd) ?? []) ?? [];
	});
}

/** Arrivals are random, so the last one can be this much later than the mean. */
const lateArrivalFactor = 1.1;
const webServices: readonly string[] = ["crowd", "balancer", "web-server"];

/** A fault after the last visitor breaks no check, which looks as if the lab tolerated it. */
export function findIdleFaults(context: TrapContext): readonly Trap[] {
	const { plan } = context;
	const crowds = plan.nodes.filter((node) => runs(node, "crowd"));
	const hasOtherWork = plan.nodes.some(({ services }) =>
		services.some(({ service }) => !webServices.includes(service)),
	);
	if (crowds.length === 0 || hasOtherWork) return [];
	const endUs = Math.max(...crowds.map((crowd) => arrivalsOf(context, crowd).endUs));
	const lines = readLines(context).flatMap(({ meaning, path }) => (meaning === null ? [] : [{ ...meaning, path }]));
	// A crowd that restarts sends its visitors again.
	const isCrowd = (vertex: number): boolean => crowds.some((crowd) => crowd === plan.nodes[vertex]);
	if (lines.some(({ template }) => "nodes" in template && verticesOf(targetsOf(template)).some(isCrowd))) return [];
	const end = formatDurationText(Number(endUs.toPrecision(2)));
	const message = `the last visitor arrives at about ${end}, so this fault meets no new requests; use an earlier time or more visitors`;
	return lines
		.filter(
			({ atUs, template }) => atUs > endUs * lateArrivalFactor && atUs < plan.untilUs && !isRepairing(template, plan),
		)
		.map(({ path }) => ({ path, message, cause: { code: "no-visitors-left" } }));
}
