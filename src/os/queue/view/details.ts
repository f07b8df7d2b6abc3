/** The inspector's rows for a queue or a worker. Pure. */

import type { Detail } from "../../../shared/view/shelves.ts";
import { listedMessagesMax } from "../fact-names.ts";
import type { QueueModel, Row, WorkerModel } from "./model.ts";
import { queueStrings as labels } from "./strings.ts";

function describeRow({ kind, count, boxes }: Row): Detail {
	const texts = boxes.slice(-listedMessagesMax).map(({ number, note }) => `${number} ${note}`.trim());
	if (count > texts.length) texts.push(kind === "once" ? labels.earlier : labels.more(count - texts.length));
	return { label: labels.details[kind], text: texts.join("; "), event: boxes.at(-1)?.index };
}

function describeQueue({ isLoaded, used, capacity, messages, effects }: QueueModel): readonly Detail[] {
	const rows = [...(isLoaded ? messages : []), ...effects].filter(({ count }) => count > 0).map(describeRow);
	return isLoaded ? [{ label: labels.details.capacity, text: labels.used(used, capacity) }, ...rows] : rows;
}

function describeWorker({ step, hasMessage, isAlive }: WorkerModel): readonly Detail[] {
	if (step === undefined || !hasMessage) return [];
	const { number, deliveries, step: stage, isAcknowledged } = step.value;
	const texts = [
		isAlive ? labels.message(number) : labels.had(number),
		labels.delivery(deliveries),
		stage === "saving" || stage === "saved" || stage === "skipped" ? labels[stage] : labels.unsaved,
		isAcknowledged ? labels.acknowledged : labels.unacknowledged,
	];
	return [{ label: labels.details.progress, text: texts.join(", "), event: step.index }];
}

export function listDetails(queues: readonly QueueModel[], node: number): readonly Detail[] {
	return queues.flatMap((queue) => [
		...(queue.node === node ? describeQueue(queue) : []),
		...queue.workers.filter((worker) => worker.node === node).flatMap(describeWorker),
	]);
}
