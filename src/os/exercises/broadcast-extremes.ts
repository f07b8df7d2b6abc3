/**
 * Runs in which the broadcast's judge reaches the limits of the lesson: its longest fault and its most messages. They
 * catch programs that repeat only their recent messages, or let one peer hold up the other.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { deliveryUs } from "./broadcast-invariants.ts";
import type { DrawnFaults } from "./drawn-faults.ts";
import { judgeTimer, ms, sleepBetween, sleepUntil } from "./judging.ts";
import type { WorkloadRequests } from "./workload-requests.ts";

const messagesMax = 120;
const broadcastGap = { minUs: 2 * ms, maxUs: 8 * ms };
/** Lets the first copies of the latest broadcast meet the fault. */
const lossUs = 200 * ms;
const deadlineUs = deliveryUs + 20 * ms;
/** Beyond the deadline, so that a program may send a backlog one by one and wait for each acknowledgement. */
const backlogGraceUs = 5_000 * ms;
/** The lesson gives no grace to a backlog of up to 40 messages. */
const successorsMax = 39;
/** A backlog comes late, because some correct programs repeat each message until the run ends. */
const backlogSpreadUs = 5_000 * ms;
const predecessorsMax = 15;
const broadcastsPerIsolation = 4;

interface ExtremeOptions {
	readonly nodes: readonly string[];
	readonly requests: WorkloadRequests;
	readonly faults: DrawnFaults;
	/** The last fault ends at about this time. */
	readonly endUs: number;
}

/** Draws one of the runs. It returns when the last deadline has passed, and the caller then reads at every node. */
export function runExtreme(ctx: NodeContext, { nodes, requests, faults, endUs }: ExtremeOptions): Task {
	const { random } = ctx;
	const backlogAtUsMax = endUs - backlogGraceUs - messagesMax * broadcastGap.maxUs;
	const backlogAtUs = backlogAtUsMax - random.below(backlogSpreadUs);
	const drawOther = (node: string): string => random.shuffle(nodes).find((other) => other !== node) ?? node;

	function* sendMany(node: string, size: number): Task {
		for (let count = 0; count < size; count++) {
			// A program could shorten the backlog with slow answers, if the judge waited for them.
			ctx.spawn(requests.send(node, { type: "broadcast", message: requests.drawValue() }));
			yield* sleepBetween(ctx, broadcastGap);
		}
		yield* ctx.sleep(lossUs, judgeTimer);
	}

	function* sendFiltered(node: string): Task {
		const message = requests.drawValue();
		yield* faults.filter("all", message);
		yield* requests.send(node, { type: "broadcast", message });
	}

	function* loseUntil(node: string, repairAtUs: number): Task {
		yield* sendFiltered(node);
		yield* sleepUntil(ctx, repairAtUs);
		faults.repair();
		yield* ctx.sleep(deadlineUs, judgeTimer);
	}

	/** When the filter ends, the lost broadcast is old and has many successors, and no ping has failed. */
	function* loseEarlyOfMany(node: string): Task {
		const predecessorCount = random.below(predecessorsMax + 1);
		yield* sendMany(node, predecessorCount);
		yield* sendFiltered(node);
		yield* sleepUntil(ctx, backlogAtUs);
		yield* sendMany(node, messagesMax - 1 - predecessorCount);
		faults.repair();
		yield* ctx.sleep(deadlineUs + backlogGraceUs, judgeTimer);
	}

	/** The lost broadcast has a random position and time. Repeats of the delivered ones must not hold it up. */
	function* loseLateOfMany(node: string): Task {
		const successorCount = random.below(successorsMax + 1);
		yield* sleepUntil(ctx, backlogAtUs);
		yield* sendMany(node, messagesMax - 1 - successorCount);
		yield* ctx.sleep(backlogGraceUs, judgeTimer);
		yield* sendFiltered(node);
		yield* sendMany(node, successorCount);
		faults.repair();
		yield* ctx.sleep(deadlineUs, judgeTimer);
	}

	/** A broadcast that follows many others needs as many retries as the first. */
	function* loseLateForLong(node: string): Task {
		yield* sleepUntil(ctx, random.below(backlogAtUs));
		yield* sendMany(node, random.below(messagesMax));
		yield* loseUntil(node, endUs);
	}

	/** The largest backlog without grace, among many delivered messages. A random sample misses some of it. */
	function* loseLastOfMany(node: string): Task {
		const lostCount = successorsMax + 1;
		yield* sleepUntil(ctx, backlogAtUs);
		yield* sendMany(node, messagesMax - lostCount);
		yield* ctx.sleep(backlogGraceUs, judgeTimer);
		faults.isolate(node);
		yield* sendMany(node, lostCount);
		faults.isolate(drawOther(node));
		yield* ctx.sleep(deadlineUs, judgeTimer);
	}

	/** The backlog for a peer that is still cut off must not hold up that for the other. */
	function* loseAll(node: string): Task {
		yield* sleepUntil(ctx, backlogAtUs);
		faults.isolate(node);
		yield* sendMany(node, messagesMax);
		faults.isolate(drawOther(node));
		yield* ctx.sleep(deadlineUs + backlogGraceUs, judgeTimer);
	}

	/** All nodes then have the same number of messages, and no ping has failed. */
	function* loseOneAtEachNode(): Task {
		yield* sleepUntil(ctx, backlogAtUs);
		const messages = nodes.map((receiver, index) => ({
			receiver,
			sender: nodes.at(index - 1) ?? receiver,
			message: requests.drawValue(),
		}));
		for (const { receiver, message } of messages) yield* faults.filter(receiver, message);
		for (const { sender, message } of messages) ctx.spawn(requests.send(sender, { type: "broadcast", message }));
		// The lost message is then not the latest of its sender.
		const successorCount = random.below(broadcastsPerIsolation);
		for (const node of nodes) yield* sendMany(node, successorCount);
		yield* ctx.sleep(lossUs + random.below(deliveryUs), judgeTimer);
		faults.repair();
		yield* ctx.sleep(deadlineUs, judgeTimer);
	}

	/** Each broadcast has exactly its deadline to reach the one peer that its node can reach next. */
	function* rotateIsolation(first: string): Task {
		let node = first;
		faults.isolate(node);
		while (ctx.monoUs() < endUs - deliveryUs) {
			yield* sendMany(node, broadcastsPerIsolation);
			node = drawOther(node);
			faults.isolate(node);
			yield* ctx.sleep(deadlineUs, judgeTimer);
			for (const server of nodes) yield* requests.send(server, { type: "read" });
		}
	}

	const run = random.pick([
		(node: string) => loseUntil(node, endUs),
		// A fixed end would let a program retry by the clock.
		(node: string) => loseUntil(node, endUs - random.below(Math.floor(endUs / 2))),
		loseEarlyOfMany,
		loseLateOfMany,
		loseLateForLong,
		loseLastOfMany,
		loseAll,
		loseOneAtEachNode,
		rotateIsolation,
	]);
	return run(random.pick(nodes));
}
