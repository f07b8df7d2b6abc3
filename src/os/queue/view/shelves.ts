/** The messages that queues have delivered, the one at each worker, and their effects in the database. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { isAboutCalls } from "../../common/view/web-settings.ts";
import { serverService } from "../../database/fact-names.ts";
import { queueService, workerService } from "../fact-names.ts";
import { countOf, type QueueModel, type Row, type WorkerModel } from "./model.ts";
import { queueShelfStrings as labels, queueStrings } from "./strings.ts";

const deliveredSlots = 2;
const effectSlots = 6;
/** The other slots show that the work goes on. */
const troubledEffectsMax = 3;

export const hasShelves = (plan: Plan): boolean => !isAboutCalls(plan);

export function placeMessages(plan: Plan): readonly ShelfPlace[] {
	if (!hasShelves(plan)) return [];
	const queues = nodesWith(plan, queueService);
	const database = nodesWith(plan, serverService, "store");
	const look = { owner: "node", sample: labels.number(999), noun: labels.noun } as const;
	const effects = queues.map(
		(node): ShelfPlace => ({
			id: placeId("effects", node),
			owner: database.length === 0 ? "lab" : "group",
			nodes: database,
			slots: effectSlots,
			sample: labels.effect({ number: 999, times: 2 }),
			title: queues.length === 1 ? labels.title : labels.titleOf(plan.nodes[node]?.name ?? ""),
			hasNote: true,
			noun: labels.noun,
		}),
	);
	return [
		...queues.map((node) => ({ ...look, id: placeId("delivered", node), nodes: [node], slots: deliveredSlots })),
		...nodesWith(plan, workerService).map((node) => ({ ...look, id: placeId("job", node), nodes: [node], slots: 1 })),
		...effects,
	];
}

const states = {
	waiting: "held",
	delivered: "pending",
	dead: "bad",
	once: "held",
	repeated: "bad",
	lost: "missing",
} as const;

type Box = Row["boxes"][number] & Pick<Row, "kind">;

function listBoxes(rows: readonly Row[], ...kinds: readonly Row["kind"][]): readonly Box[] {
	return rows.flatMap(({ kind, boxes }) => (kinds.includes(kind) ? boxes.map((box) => ({ ...box, kind })) : []));
}

function toToken({ kind, number, times = 1, note, index }: Box, slot: number): Token {
	return {
		slot,
		text: labels.effect({ number, times }),
		state: states[kind],
		legend: labels.legends[kind],
		description: [queueStrings.message(number), labels.legends[kind], note].filter(Boolean).join(", "),
		event: index,
	};
}

/** A gauge has the messages that wait. */
function readDelivered(queue: QueueModel): Shelf {
	const place = placeId("delivered", queue.node);
	if (!queue.isLoaded) return { place, tokens: [] };
	const tokens = listBoxes(queue.messages, "delivered", "dead").map(toToken);
	return { place, tokens, unlistedCount: queue.used - countOf([queue], "waiting") - tokens.length };
}

function readJob({ node, step, hasMessage, isAlive }: WorkerModel): Shelf {
	const place = placeId("job", node);
	if (step === undefined || !hasMessage || !isAlive) return { place, tokens: [] };
	const { number, deliveries } = step.value;
	const token: Token = {
		slot: 0,
		text: labels.number(number),
		state: "new",
		legend: labels.inProgress,
		description: `${queueStrings.message(number)}, ${queueStrings.delivery(deliveries)}`,
		event: step.index,
	};
	return { place, tokens: [token] };
}

function readEffects(queue: QueueModel): Shelf {
	const troubled = listBoxes(queue.effects, "repeated", "lost")
		.toSorted((a, b) => a.index - b.index)
		.slice(-troubledEffectsMax);
	const latest = listBoxes(queue.effects, "once").slice(troubled.length - effectSlots);
	const counts = { repeated: countOf([queue], "repeated"), lost: countOf([queue], "lost") };
	return {
		place: placeId("effects", queue.node),
		tokens: [...troubled, ...latest].sort((a, b) => a.number - b.number).map(toToken),
		note: troubled.length === 0 ? undefined : { texts: [labels.damage(counts)], tone: "bad" },
	};
}

export function readShelves(queues: readonly QueueModel[]): readonly Shelf[] {
	return queues.flatMap((queue) => [readDelivered(queue), ...queue.workers.map(readJob), readEffects(queue)]);
}
