/** The work of a queue: each message, from its append until it takes effect. Pure. */
import type { PlainValue } from "../../shared/codec.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { theService, type WorkDeclaration } from "../../shared/health/work.ts";
import type { RunEvents } from "../../shared/narration/narration.ts";
import { usPerSecond } from "../../shared/units.ts";
import { configOf } from "../common/work.ts";
import { layoutOf } from "../database/obstacles.ts";
import { readWorkerConfig, type WorkerConfig } from "./config.ts";
import { workerService } from "./fact-names.ts";
import { type FateListener, MessageFates } from "./message-fates.ts";

export const messageWorkId = "queue.message";

/** Enough for a second delivery after the default visibility timeout. */
const redeliveryUs = 3 * usPerSecond;

/** What happens to a node, as `MessageFates` needs it. */
export const nodeEventKinds = [
	["nodeBooted", "booted"],
	["nodeCrashed", "crashed"],
	["diskWiped", "wiped"],
	["driveFailed", "driveFailed"],
	["nodePaused", "paused"],
	["nodeResumed", "resumed"],
] as const;

interface LoggedNodeEvent {
	readonly node: string;
	readonly kind: (typeof nodeEventKinds)[number][1];
	readonly atUs: number;
	readonly fields: { readonly [field: string]: number | string };
}

export function feedNodeEvent(fates: MessageFates, { node, kind, atUs, fields }: LoggedNodeEvent): void {
	if (kind === "paused" || kind === "resumed") fates.setPaused(node, kind === "paused", atUs);
	else fates.onNodeEvent({ node, kind, atUs, drive: Number(fields.drive ?? 0) });
}

export function watchFates(run: RunEvents, listener: FateListener): void {
	const fates = new MessageFates(layoutOf(run.plan), listener);
	for (const name of MessageFates.facts)
		run.onFact<PlainValue>(name, (value, { name: node, atUs }) => fates.onFact({ node, name, value, atUs }));
	for (const [eventKind, kind] of nodeEventKinds)
		run.onEvent(eventKind, ({ fields }, { name: node, atUs }) => feedNodeEvent(fates, { node, kind, atUs, fields }));
}

/** For `configOf`, whose fallback to the defaults would fail on the required setting. */
export const readWorkerLeniently = (given: PlainValue): WorkerConfig =>
	readWorkerConfig({ queue: "?", ...asMap(given) });

/** The CPU time of a message at the slowest worker. */
export function longestWorkUs(run: Pick<RunEvents, "plan">): number {
	const workUsOf = (node: number): number =>
		configOf(run, { node, service: workerService }, readWorkerLeniently).workUs;
	const isWorker = ({ service }: { readonly service: string }): boolean => service === workerService;
	return Math.max(
		0,
		...run.plan.nodes.flatMap(({ services }, node) => (services.some(isWorker) ? workUsOf(node) : [])),
	);
}

export const queueWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		id: messageWorkId,
		noun: { one: "message", many: "messages" },
		success: { one: "took effect", many: "took effect" },
		keyWord: "in",
		isQueued: true,
		patienceUs: redeliveryUs + 2 * longestWorkUs(run),
	});
	watchFates(run, (fate, { id, queue }) => {
		if (fate === "appended") book.begin(id, { asker: theService, key: queue });
		else if (fate === "done") book.end(id, "served");
		else if (fate === "lost") book.end(id, "failed", { reason: "it was lost" });
		else if (fate === "dead") book.end(id, "failed", { reason: "it went to the dead-letter queue", canReopen: true });
		else if (fate === "returned") book.reopen(id);
	});
};
