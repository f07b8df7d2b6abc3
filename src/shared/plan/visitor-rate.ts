/** The rate of a crowd's visitors: the lab's value, and the request that changes it during a run. Pure. */
import { asMap } from "../encoding/plain-value.ts";
import { formatThousands } from "../units.ts";
import type { Plan } from "./plan.ts";

export const visitorRateDefault = 100;
export const visitorRateMax = 1_000_000;
/** The lowest rate above 0. */
export const visitorRateMin = 0.001;

/** Visitors a second as the lab has set them; undefined unless the node is a crowd. */
export function labVisitorRate({ nodes }: Pick<Plan, "nodes">, node: number): number | undefined {
	const crowd = nodes[node]?.services.find(({ service }) => service === "crowd");
	return crowd && Number(asMap(crowd.config).ratePerSecond ?? visitorRateDefault);
}

export const formatRateRequest = (perSecond: number): string => `rate ${perSecond}`;

/** @returns null unless the request is `rate N` with a valid number */
export function parseRateRequest(request: string): number | null {
	const number = /^rate\s+(\d+(?:\.\d+)?)$/.exec(request.trim())?.[1];
	if (number === undefined) return null;
	const perSecond = Number(number);
	return perSecond === 0 || (perSecond >= visitorRateMin && perSecond <= visitorRateMax) ? perSecond : null;
}

/** The rate that a request to a node sets; null unless it is `rate N` for a crowd. */
export function rateOfRequest(node: number, request: unknown, plan: Plan): number | null {
	return typeof request === "string" && labVisitorRate(plan, node) !== undefined ? parseRateRequest(request) : null;
}

/** "400 visitors a second" */
export function visitorRateText(perSecond: number): string {
	if (perSecond === 0) return "no visitors";
	const number = Number.isInteger(perSecond) ? formatThousands(perSecond) : String(perSecond);
	return `${number} ${perSecond === 1 ? "visitor" : "visitors"} a second`;
}
