/** The messages that queues have delivered, the one at each worker, and their effects in the database. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { formatThousands } from "../../../shared/units.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { isAboutCalls } from "../../common/view/web-settings.ts";
import { serverService } from "../../database/fact-names.ts";
import { queueService, workerService } from "../fact-names.ts";
import { countOf, type QueueModel, type Row, type WorkerModel } from "./model.ts";
import { type EffectWords, queueShelfStrings as labels, queueStrings, workWords } from "./strings.ts";

const effectSlots = 6;
/** The other slots show that the work goes on. */
const troubledEffectsMax = 3;
/** Tells a message that waits from one that is done. */
const waitingHue = 2;

export const hasShelves = (plan: Plan): boolean => !isAboutCalls(plan);

export interface ShelfOptions {
	readonly words: EffectWords;
	/** A worker's token also says how far the effect has got. */
	readonly showsSteps?: boolean;
	/** The messages on a queue's own shelf, and its room for them. */
	readonly queued: { readonly kinds: readonly Row["kind"][]; readonly slots: number };
}

/** A gauge has the messages that wait. */
const besideGauge: ShelfOptions = { words: workWords, queued: { kinds: ["delivered", "dead"], slots: 2 } };

export function placeMessages(plan: Plan, { words, queued, showsSteps } = besideGauge): readonly ShelfPlace[] {
	const queues = nodesWith(plan, queueService);
	const database = nodesWith(plan, serverService, "store");
	const look = { owner: "node", sample: labels.number(999), noun: labels.noun } as const;
	const job = showsSteps ? { ...look, sample: labels.step(9, words.steps.skipped) } : look;
	const effects = queues.map(
		(node): ShelfPlace => ({
			id: placeId("effects", node),
			owner: database.length === 0 ? "lab" : "group",
			nodes: database,
			slots: effectSlots,
			sample: labels.effect({ number: 999, times: 2 }),
			title: queues.length === 1 ? words.title : labels.titleOf(plan.nodes[node]?.name ?? ""),
			hasNote: true,
			noun: labels.noun,
		}),
	);
	return [
		...queues.map((node) => ({ ...look, id: placeId("delivered", node), nodes: [node], slots: queued.slots })),
		...nodesWith(plan, workerService).map((node) => ({ ...job, id: placeId("job", node), nodes: [node], slots: 1 })),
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

function toTokens(boxes: readonly Box[], { legends }: EffectWords): readonly Token[] {
	return boxes.map(({ kind, number, times = 1, note, index }, slot) => ({
		slot,
		text: labels.effect({ number, times }),
		state: states[kind],
		hue: kind === "waiting" ? waitingHue : undefined,
		legend: legends[kind],
		description: [queueStrings.message(number), legends[kind], note].filter(Boolean).join(", "),
		event: index,
	}));
}

function readQueued(queue: QueueModel, { words, queued: { kinds } }: ShelfOptions): Shelf {
	const place = placeId("delivered", queue.node);
	if (!queue.isLoaded) return { place, tokens: [] };
	const boxes = kinds.flatMap((kind) => listBoxes(queue.messages, kind));
	const count = kinds.reduce((sum, kind) => sum + countOf([queue], kind), 0);
	return { place, tokens: toTokens(boxes, words), unlistedCount: count - boxes.length };
}

function readJob({ node, step, hasMessage, isAlive }: WorkerModel, { words, showsSteps }: ShelfOptions): Shelf {
	const place = placeId("job", node);
	if (step === undefined || !hasMessage || !isAlive) return { place, tokens: [] };
	const { number, deliveries, step: stage } = step.value;
	const effect = words.steps[stage === "saving" || stage === "saved" || stage === "skipped" ? stage : "unsaved"];
	const token: Token = {
		slot: 0,
		text: showsSteps ? labels.step(number, effect) : labels.number(number),
		state: "new",
		legend: labels.inProgress,
		description: `${queueStrings.message(number)}, ${queueStrings.delivery(deliveries)}`,
		event: step.index,
	};
	return { place, tokens: [token] };
}

function readEffects(queue: QueueModel, words: EffectWords): Shelf {
	const troubled = listBoxes(queue.effects, "repeated", "lost")
		.toSorted((a, b) => a.index - b.index)
		.slice(-troubledEffectsMax);
	const latest = listBoxes(queue.effects, "once").slice(troubled.length - effectSlots);
	const damage = (["repeated", "lost"] as const)
		.filter((kind) => countOf([queue], kind) > 0)
		.map((kind) => `${formatThousands(countOf([queue], kind))} ${words.damage[kind]}`);
	const boxes = [...troubled, ...latest].sort((a, b) => a.number - b.number);
	return {
		place: placeId("effects", queue.node),
		tokens: toTokens(boxes, words),
		note: troubled.length === 0 ? undefined : { texts: [damage.join(", ")], tone: "bad" },
	};
}

export function readShelves(queues: readonly QueueModel[], options = besideGauge): readonly Shelf[] {
	return queues.flatMap((queue) => [
		readQueued(queue, options),
		...queue.workers.map((worker) => readJob(worker, options)),
		readEffects(queue, options.words),
	]);
}
