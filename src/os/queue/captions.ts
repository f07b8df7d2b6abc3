/** Captions for queues: how many messages wait, and which message each worker has. Pure. */
import { bad, captionEach, plain, summarised, warning } from "../../shared/view/captions.ts";
import type { Caption, CaptionSource } from "../../shared/view/view.ts";
import { queueService, workerService } from "./fact-names.ts";
import { listDetails } from "./view/details.ts";
import { countOf, listConclusions, type QueueModel, queueFacts, readQueues, type WorkerModel } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { hasShelves, readShelves } from "./view/shelves.ts";
import { queueStrings as labels } from "./view/strings.ts";

export { profiles } from "./profile.ts";

function describeQueue(queue: QueueModel): Caption | null {
	if (!queue.isLoaded) return queue.capacity === 0 ? null : warning(labels.loading);
	if (queue.used >= queue.capacity) return bad(labels.full);
	const dead = countOf([queue], "dead");
	return dead > 0 ? warning(labels.deadLetters(dead)) : null;
}

function describeWorker({ step, hasMessage }: WorkerModel): Caption {
	if (step?.value.step === "failed") return warning(labels.failed(step.value.number));
	const text = step !== undefined && hasMessage ? labels.message(step.value.number) : labels.idle;
	return summarised(plain(text), labels.takesMessages);
}

export const captions: CaptionSource = {
	services: [queueService, workerService],
	factNames: queueFacts,
	outline,
	read(props) {
		const queues = readQueues(props);
		const workers = queues.flatMap((queue) => queue.workers);
		const byNode = new Map([...captionEach(workers, describeWorker), ...captionEach(queues, describeQueue)]);
		const busyWorkers = captionEach(workers, ({ step, hasMessage }) =>
			step !== undefined && hasMessage ? plain(labels.working(step.value.deliveries)) : null,
		);
		return {
			byNode,
			...(hasShelves(props.plan) && {
				shelves: readShelves(queues),
				besideGauges: new Map([...byNode, ...busyWorkers]),
			}),
			detailsOf: (node) => listDetails(queues, node),
			whileStopped: captionEach(workers, ({ status, step, hasMessage }) =>
				status === "down" && step !== undefined && hasMessage ? bad(labels.had(step.value.number)) : null,
			),
			gauges: readGauges(queues),
			conclusion: listConclusions(props)[0],
		};
	},
};
