/** View model for queues: the messages of each queue, the steps of its workers, and the effects. Pure. */
import { asMap } from "../../../shared/encoding/plain-value.ts";
import { atLeast } from "../../../shared/view/captions.ts";
import { isInMemory, listMembers, type Member, selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import type { CaptionProps, ServiceConclusion } from "../../../shared/view/view.ts";
import { effectCounted, queueChanged, queueService, workerService, workerStepped } from "../fact-names.ts";
import { type EffectWords, queueStrings as labels } from "./strings.ts";

export const queueFacts: readonly string[] = [queueChanged, workerStepped, effectCounted];

/** Messages, oldest first. `lost`: a worker acknowledged them, and dropped them before it sent their effect. */
export interface Row {
	readonly kind: keyof EffectWords["legends"];
	/** Of those with one effect, only the latest are known. */
	readonly count: number;
	/** `index` is that of the source event. Only effects have `times`. */
	readonly boxes: readonly {
		readonly index: number;
		readonly number: number;
		readonly note: string;
		readonly times?: number;
	}[];
}

export interface WorkerModel extends Member {
	/** Its latest step since it started. A worker that is down keeps the one at which it crashed. */
	readonly step: TypedEntry<typeof workerStepped> | undefined;
	readonly hasMessage: boolean;
}

export interface QueueModel extends Member {
	/** False from a crash until the queue has read the database. The messages are then from before the crash. */
	readonly isLoaded: boolean;
	readonly used: number;
	/** 0 until the queue has first started. */
	readonly capacity: number;
	readonly messages: readonly Row[];
	readonly workers: readonly WorkerModel[];
	readonly effects: readonly Row[];
}

export function readQueues(props: CaptionProps): readonly QueueModel[] {
	return listMembers(props, queueService).map((queue) => {
		const change = selectFacts(props, queueChanged).find(({ node }) => node === queue.node);
		const messages = (["waiting", "delivered", "dead"] as const).map((kind): Row => {
			const listed = change?.value.listed.filter(({ state }) => state === kind) ?? [];
			const boxes = listed.map((one) => ({ index: change?.index ?? 0, number: one.number, note: labels.note(one) }));
			return { kind, count: change?.value[kind] ?? 0, boxes };
		});
		const workers = readWorkers(props, queue.name);
		return {
			...queue,
			isLoaded: change !== undefined && isInMemory(props, change),
			used: messages.reduce((sum, { count }) => sum + count, 0),
			capacity: change?.value.capacity ?? 0,
			messages,
			workers,
			effects: readEffects(props, queue.name, workers),
		};
	});
}

function readWorkers(props: CaptionProps, queue: string): readonly WorkerModel[] {
	const steps = selectFacts(props, workerStepped);
	return listMembers(props, workerService).flatMap((worker) => {
		const config = props.plan.nodes[worker.node]?.services.find(({ service }) => service === workerService)?.config;
		if (asMap(config ?? null).queue !== queue) return [];
		const restartedUs = props.cluster?.nodes[worker.node]?.restartedUs ?? 0;
		const step = steps.find(({ node, atUs }) => node === worker.node && atUs >= restartedUs);
		const isOver = step?.value.step === "finished" || step?.value.step === "failed";
		return { ...worker, step, hasMessage: step !== undefined && !isOver };
	});
}

function readEffects(props: CaptionProps, queue: string, workers: readonly WorkerModel[]): readonly Row[] {
	const heldIds = workers.map(({ isAlive, hasMessage, step }) => isAlive && hasMessage && step?.value.id);
	const reports = selectFacts(props, effectCounted).filter(({ value }) => value.queue === queue);
	// Several workers can have had the same message. The highest count comes last, and replaces the others.
	const byId = new Map(reports.toSorted((a, b) => a.value.times - b.value.times).map((one) => [one.value.id, one]));
	const effects = reports.filter((report) => byId.get(report.value.id) === report);
	const toRow = (kind: Row["kind"], isIncluded: (times: number, id: string) => boolean): Row => {
		const included = effects.filter(({ value }) => isIncluded(value.times, value.id));
		const boxes = included.map(({ index, value }) => ({
			index,
			number: value.number,
			times: value.times,
			note: labels.times(value.times),
		}));
		return { kind, count: boxes.length, boxes };
	};
	const lost = toRow("lost", (times, id) => times === 0 && !heldIds.includes(id));
	const rows = [toRow("once", (times) => times === 1), toRow("repeated", (times) => times > 1)];
	return lost.count > 0 ? [...rows, lost] : rows;
}

export function countOf(queues: readonly QueueModel[], kind: Row["kind"]): number {
	const rows = queues.flatMap(({ messages, effects }) => [...messages, ...effects]);
	return rows.reduce((sum, row) => sum + (row.kind === kind ? row.count : 0), 0);
}

/** The problems come first. A worker cannot report every loss, so none of these says that all is well. */
export function listConclusions(props: CaptionProps): readonly ServiceConclusion[] {
	const queues = readQueues(props);
	const problems = queues.flatMap(({ name, status, isLoaded, used, capacity }) => {
		if (status === "up" && isLoaded) return used >= capacity ? [labels.isFull(name)] : [];
		const isStarting = capacity === 0 && (status === "up" || status === "booting");
		return isStarting ? [] : [labels.isStopped(name)];
	});
	for (const kind of ["repeated", "lost"] as const)
		if (countOf(queues, kind) > 0) problems.push(atLeast(props, labels[kind](countOf(queues, kind))));
	const waiting = { text: labels.areWaiting(countOf(queues, "waiting")) };
	return [...problems.map((text) => ({ text, isProblem: true })), waiting];
}
