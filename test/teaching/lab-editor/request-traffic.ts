/** Observes where the requests of a run go, as an independent source of truth for the editor's marks. */
import { type DecodedEvent, decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import { runPlan } from "../../support/runs/lab-run.ts";
import { pairOf } from "./traffic.ts";

interface Message {
	readonly from: string;
	readonly to: string;
	readonly name: string;
	readonly isReply: boolean;
	/** The switches that forwarded it. */
	readonly via: string[];
	isDelivered: boolean;
}

export interface RequestTraffic {
	readonly nodes: ReadonlySet<string>;
	/** As `pairOf`. */
	readonly links: ReadonlySet<string>;
}

function recordMessages(plan: Plan, untilUs: number): readonly Message[] {
	const { vertexNames } = planIndexOf(plan);
	const nameOf = (vertex: unknown): string => vertexNames[vertex as number] ?? "";
	const messages = new Map<string, Message>();
	const onEvent = (words: Int32Array, start: number): void => {
		const { kind, node, fields } = decodeRecord(words, start) as DecodedEvent & { fields: Record<string, unknown> };
		const key = `${kind === "messageDelivered" ? fields.from : node} ${fields.sequence}`;
		const message = messages.get(key);
		if (kind === "messageSent") {
			const name = plan.names[fields.name as number] ?? "";
			const isReply = fields.inReplyTo !== 0;
			messages.set(key, { from: nameOf(node), to: nameOf(fields.to), name, isReply, via: [], isDelivered: false });
		} else if (kind === "messageForwarded") message?.via.push(nameOf(fields.vertex));
		else if (message !== undefined) message.isDelivered = true;
	};
	const kindIds = new Set([kindId("messageSent"), kindId("messageForwarded"), kindId("messageDelivered")]);
	runPlan(plan, 1, { untilUs, observers: [{ kindIds, onEvent }] });
	return [...messages.values()].filter(({ isDelivered }) => isDelivered);
}

/** A message counts if a client sent it, or a node that has got a counted request, or if it answers one of these. */
export function observeRequests(plan: Plan, clients: readonly string[], untilUs: number): RequestTraffic {
	const messages = recordMessages(plan, untilUs);
	const working = new Set(clients);
	// A ping sets off no work.
	const requests = Map.groupBy(
		messages.filter(({ isReply, name }) => !isReply && name !== "ping.echo"),
		({ from }) => from,
	);
	for (const node of working) for (const { to } of requests.get(node) ?? []) working.add(to);
	const counted = messages.filter(({ isReply, from, to }) => working.has(isReply ? to : from));
	const hops = counted.flatMap(({ from, via, to }) =>
		[from, ...via].map((vertex, index) => pairOf(vertex, via[index] ?? to)),
	);
	return { nodes: new Set([...clients, ...counted.map(({ to }) => to)]), links: new Set(hops) };
}
