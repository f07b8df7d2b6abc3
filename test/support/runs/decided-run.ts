/** A run's decisions, beside what its nodes really did. */
import { vi } from "vitest";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { PendingCalls } from "../../../src/core/node/pending-calls.ts";
import type { NodeContext, ServiceRegistry } from "../../../src/core/node-api.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { TurningPointFold } from "../../../src/shared/account/turning-point-fold.ts";
import { type DecodedEvent, decodeRecord, kindId, recordKindWord } from "../../../src/shared/events/event-record.ts";
import { type Decision, decisionText, groupDecisions } from "../../../src/shared/narration/decision.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";

/** As the service made it, which the log does not say of a timeout. */
export interface ExpiredCall {
	readonly from: string;
	readonly to: string;
	readonly name: string;
	readonly timeoutUs: number;
	/** By the node's own clock. A busy node notices a timeout late. */
	readonly waitedUs: number;
}

/** For each pending call, what describes it at the moment that it expires. */
type MadeCalls = WeakMap<object, () => ExpiredCall>;

export interface DecidedRun {
	readonly plan: Plan;
	readonly decisions: readonly Decision[];
	/** By log index: the fired timers, the events that shift timers, and the messages at which something was decided. */
	readonly events: ReadonlyMap<number, DecodedEvent>;
	/** In the order of each node. */
	readonly expiredCalls: readonly ExpiredCall[];
}

const keptKinds = (["timerFired", "nodePaused", "nodeSlowed", "clockDriftChanged"] as const).map((kind) =>
	kindId(kind),
);

function recordingCalls(registry: ServiceRegistry, made: MadeCalls): ServiceRegistry {
	const watch = (ctx: NodeContext): NodeContext => {
		const call: NodeContext["call"] = Object.getPrototypeOf(ctx).call.bind(ctx);
		ctx.call = <Body>(...parameters: Parameters<NodeContext["call"]>) => {
			const pending = call<Body>(...parameters);
			const [to, name, , { timeoutUs }] = parameters;
			const sentUs = ctx.monoUs();
			made.set(pending, () => ({ from: ctx.self.name, to, name, timeoutUs, waitedUs: ctx.monoUs() - sentUs }));
			return pending;
		};
		return ctx;
	};
	return new Map(
		[...registry].map(([name, service]) => [
			name,
			{ ...service, start: (ctx, config) => service.start(watch(ctx), config) },
		]),
	);
}

/** @param execute runs the plan with these services and observers */
export function decidedRun(
	{ plan, registry }: { readonly plan: Plan; readonly registry: ServiceRegistry },
	execute: (services: ServiceRegistry, observers: readonly EventObserver[]) => void,
): DecidedRun {
	const decisions: Decision[] = [];
	const events = new Map<number, DecodedEvent>();
	const made: MadeCalls = new WeakMap();
	const expiredCalls: ExpiredCall[] = [];
	const fold = new TurningPointFold(plan, serviceTables, (decision) => decisions.push(decision));
	const onEvent: EventObserver["onEvent"] = (words, start, index) => {
		const isKept = keptKinds.includes(words[start + recordKindWord] as number) || decisions.at(-1)?.index === index;
		if (isKept) events.set(index, decodeRecord(words, start) as DecodedEvent);
	};
	const { expire } = PendingCalls.prototype;
	const spy = vi.spyOn(PendingCalls.prototype, "expire").mockImplementation(function (this: PendingCalls, call) {
		const describe = made.get(call);
		if (describe !== undefined) expiredCalls.push(describe());
		expire.call(this, call);
	});
	try {
		execute(recordingCalls(registry, made), [fold, { onEvent }]);
		return { plan, decisions, events, expiredCalls };
	} finally {
		spy.mockRestore();
	}
}

/** One sentence for each code, node and other node. */
export function sentencesOf({ plan, decisions }: DecidedRun): readonly string[] {
	const groups = Map.groupBy(decisions, ({ code, node, about }) => `${code} ${node} ${about}`);
	return [...groups.values()].map((group) =>
		decisionText(groupDecisions(group), (node) => plan.nodes[node]?.name ?? ""),
	);
}
