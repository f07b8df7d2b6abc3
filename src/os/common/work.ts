/** Building blocks for declarations of work; see shared/health/work.ts. Pure. */
import type { PlainValue } from "../../shared/codec.ts";
import { QuorateError } from "../../shared/errors.ts";
import {
	theService,
	type UnitEnding,
	type WorkBook,
	type WorkKind,
	type WorkOutcome,
} from "../../shared/health/work.ts";
import type { FinishedSpan, RunEvents, Source } from "../../shared/narration/narration.ts";
import { usPerSecond } from "../../shared/units.ts";

export const servesOthers = { noneBecause: "serves other services, whose work shows how it fares" };

export const requestKind: WorkKind = { noun: { one: "request", many: "requests" }, story: {} };

/** For work whose duration depends on its size. */
export const bulk = { isBulk: true, patienceUs: 5 * usPerSecond } as const;

type SpanEnding = UnitEnding & { readonly outcome?: WorkOutcome };

/**
 * Declares each span of this name as a unit.
 * @param describe can also replace the outcome, which is otherwise the span's status
 */
export function declareSpans(
	run: RunEvents,
	book: WorkBook,
	name: string,
	describe?: (span: FinishedSpan, source: Source) => SpanEnding,
): void {
	run.onSpanStart(name, (id) => book.begin(id));
	run.onSpan(name, (span, source) => {
		const ending = describe?.(span, source);
		book.end(span.id, ending?.outcome ?? (span.isOk ? "served" : "failed"), ending);
	});
}

export const isRunning = (run: RunEvents, node: number): boolean => run.faults.on(node, "down", "paused") === null;

/** The settings of a service on a node. A session of another version can have invalid ones, and gets the defaults. */
export function configOf<Config>(
	run: Pick<RunEvents, "plan">,
	{ node, service }: { readonly node: number; readonly service: string },
	read: (given: PlainValue) => Config,
): Config {
	try {
		return read(run.plan.nodes[node]?.services.find((candidate) => candidate.service === service)?.config ?? {});
	} catch (error) {
		if (error instanceof QuorateError) return read({});
		throw error;
	}
}

interface Demand {
	readonly asker: number;
	/** The nodes that can begin the work. */
	readonly nodes: readonly number[];
	/** Whether there is more work to do. */
	isNeeded(): boolean;
}

/** Where the service asks for its own work, nothing asks while its nodes are stopped, but the demand waits. */
export function declareDemand(run: RunEvents, book: WorkBook, { asker, nodes, isNeeded }: Demand): void {
	run.onFault(({ node }) => {
		if (!nodes.includes(node)) return;
		if (nodes.some((other) => isRunning(run, other))) book.excuseDemand(asker);
		else if (isNeeded()) book.beginDemand(asker);
	});
}

/** A node that runs the work by itself: a crash destroys its units, and the demand waits until it works again. */
export function declareOwnAsker(run: RunEvents, book: WorkBook, node: number, isNeeded: () => boolean): void {
	run.onEvent("nodeCrashed", (_event, source) => {
		if (source.node === node) book.endAllOf(node, "failed");
	});
	declareDemand(run, book, { asker: node, nodes: [node], isNeeded });
}

/** Peers that are their own users. In free play they always have more to do. */
export function declarePeerDemand(run: RunEvents, book: WorkBook, service: string): void {
	const nodes = run.nodesOf(service);
	declareDemand(run, book, { asker: theService, nodes, isNeeded: () => run.plan.freePlay !== undefined });
}

/** For work that only running nodes are owed: a pause ends their streams, as a crash does. */
export function closeWhenPaused(run: RunEvents, book: WorkBook): void {
	run.onEvent("nodePaused", (_event, { node }) => book.close(node));
}
