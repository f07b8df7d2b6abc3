/**
 * What the visitors of a website experience. The servers' load does not show it: a load balancer that caps the load
 * turns visitors away while every server looks healthy. Uses the expressions of checks, as lesson texts do.
 */
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import type { Flow } from "../../../shared/events/traffic.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";

export interface Visitors {
	/** The time up to which the log was read. */
	readonly untilUs: number;
	/** Visits that ended in the second before the displayed time. */
	readonly answered: number;
	readonly errors: number;
	/** Since the start of the run. */
	readonly answeredTotal: number;
	readonly errorsTotal: number;
	/** Length of the load balancer's queue, from its report in that second. */
	readonly queuing: number;
	/** Whether the load balancer has reported refusals in that second. */
	readonly isRefusing: boolean;
}

type ChartQuery = (request: Omit<CallRequest<"log.chart">, "runId">) => Promise<CallReply<"log.chart"> | undefined>;

const visitExpressions = ["throughput of visit", "errors of visit"];
const recentExpressions = [...visitExpressions, "highest balancer.waiting", "highest balancer.refused"];

export const hasVisitors = ({ nodes }: Plan): boolean =>
	nodes.some(({ services }) => services.some(({ service }) => service === "crowd"));

export const noVisitors: Visitors = {
	untilUs: 0,
	answered: 0,
	errors: 0,
	answeredTotal: 0,
	errorsTotal: 0,
	queuing: 0,
	isRefusing: false,
};

/**
 * @param previous an earlier result for the same log, which saves reading a large log from its start
 * @returns undefined if a query was cancelled or has failed
 */
export async function readVisitors(
	query: ChartQuery,
	atUs: number,
	previous = noVisitors,
): Promise<Visitors | undefined> {
	if (atUs === 0) return noVisitors;
	if (atUs === previous.untilUs) return previous;
	const fromUs = Math.max(0, atUs - usPerSecond);
	const counted = previous.untilUs < atUs ? previous : noVisitors;
	const [recent, added] = await Promise.all([
		query({ fromUs, toUs: atUs, points: 1, expressions: recentExpressions }),
		query({ fromUs: counted.untilUs, toUs: atUs, points: 1, expressions: visitExpressions }),
	]);
	if (recent === undefined || added === undefined) return undefined;
	// A measure has no value without a report, or in a lab without a load balancer.
	const [perSecond = 0, errors = 0, queuing = 0, refused = 0] = recent.series.map(({ numbers }) => numbers[0] ?? 0);
	const [addedPerSecond = 0, addedErrors = 0] = added.series.map(({ numbers }) => numbers[0] ?? 0);
	return {
		untilUs: Math.min(atUs, added.reachUs),
		answered: Math.round((perSecond * (atUs - fromUs)) / usPerSecond),
		errors,
		answeredTotal: counted.answeredTotal + Math.round((addedPerSecond * (atUs - counted.untilUs)) / usPerSecond),
		errorsTotal: counted.errorsTotal + addedErrors,
		queuing,
		isRefusing: refused > 0 && errors > 0,
	};
}

/** Whether there were visitors, but none has come or left in the last second. A site that stalls still gets requests. */
export function hasTrafficEnded(plan: Plan, visitors: Visitors, flows: readonly Flow[] | undefined): boolean {
	const { answered, errors, answeredTotal, errorsTotal } = visitors;
	if (flows === undefined || answered + errors > 0 || answeredTotal + errorsTotal === 0) return false;
	const crowds = nodesWith(plan, "crowd");
	return !flows.some(({ from, count }) => count > 0 && crowds.includes(from));
}

const queueFiguresMax = 25;
const visitorsPerFigureMin = 20;

/** A queue as a row of figures. The scale is coarse, so that a longer queue mostly looks longer. */
export function scaleQueue(length: number): { readonly figureCount: number; readonly visitorsPerFigure: number } {
	let visitorsPerFigure = visitorsPerFigureMin;
	while (length > visitorsPerFigure * queueFiguresMax) visitorsPerFigure *= 2;
	return { figureCount: Math.ceil(length / visitorsPerFigure), visitorsPerFigure };
}
