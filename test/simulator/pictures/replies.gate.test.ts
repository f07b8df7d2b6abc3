/** Compares the table of remembered replies with the run's messages, which know nothing of the facts that it reads. */
import { expect, test } from "vitest";
import type { HttpRequest } from "../../../src/os/common/http/contract.ts";
import { queueChanged } from "../../../src/os/web-server/fact-names.ts";
import { countExecutions, readReplyTable } from "../../../src/renderer/views/web/drawing-model.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { start } from "../../browser/window/view-run.ts";
import { EventList, type ListedEvent } from "../../support/kernel/event-list.ts";
import { type Config, databasePlan, nodeWith } from "../../support/services/database-run.ts";

/** Replies get lost, retries overlap executions, and the server crashes with and without a queue. */
const faults = [
	"set link client server lossRatio 0.3",
	"slow server 4x",
	"crash server",
	"restart server",
	"slow server 1x",
	"crash server for 1ms",
	"pause server for 300ms",
];

function callsPlan(callIds: string, server: Config = { publishReplies: "on" }): Plan {
	const otherNodes = {
		client: nodeWith("crowd", { target: "server", ratePerSecond: 3, timeout: "150ms", retries: 3, callIds }),
		server: nodeWith("web-server", { meanWork: "80ms", shape: "constant", publish: "on", ...server }),
	};
	return databasePlan({ shards: {}, monitor: null, otherNodes, seconds: 20 });
}

/** The calls that each start of the server has received, with the number of their requests and replies. */
function readCalls({ events }: EventList): readonly Map<string, { requests: number; replies: number }>[] {
	const starts = [new Map<string, { requests: number; replies: number }>()];
	const requests = events.filter(({ kind, node }) => kind === "messageSent" && node === "client");
	const idOf = (sequence: unknown): string =>
		(requests.find(({ fields }) => fields.sequence === sequence)!.body as HttpRequest).callId ?? `#${sequence}`;
	for (const { kind, node, fields } of events) {
		if (node !== "server") continue;
		if (kind === "nodeCrashed") starts.push(new Map());
		if (kind !== "messageDelivered" && kind !== "messageSent") continue;
		const id = idOf(kind === "messageSent" ? fields.inReplyTo : fields.sequence);
		const call = starts.at(-1)!.get(id) ?? { requests: 0, replies: 0 };
		call[kind === "messageSent" ? "replies" : "requests"]++;
		starts.at(-1)!.set(id, call);
	}
	return starts;
}

function readHistory(events: EventList): Parameters<typeof countExecutions>[0] {
	const facts = events.of("factStated").filter(({ fields }) => fields.name === queueChanged);
	return {
		facts: facts.map(({ atUs, body }, index) => ({ node: 0, name: 0, key: "", index, atUs, value: body })),
		nameOf: () => queueChanged,
	};
}

test.each(["on", "off"])("with call ids %s, the table and the executions agree with the messages", (callIds) => {
	const plan = callsPlan(callIds);
	const events = new EventList(plan);
	const run = start(plan, [events]);
	const seen = new Set<string>();
	for (const fault of faults)
		for (let step = 0; step < 20; step++) {
			const props = run(70_001, ...(step === 0 ? [fault] : []));
			// A paused server has not read the requests that were delivered to it.
			if (props.cluster.nodes.some(({ status }) => status === "paused")) continue;
			const starts = readCalls(events);
			const answered = starts.flatMap((calls) => [...calls.values()]).filter(({ replies }) => replies > 0);
			expect(countExecutions(readHistory(events))).toBe(answered.length);
			const remembered = callIds === "on" ? starts.at(-1)! : new Map<string, never>();
			const { rows, isLost } = readReplyTable(props);
			expect(rows).toHaveLength(Math.min(4, remembered.size));
			expect(isLost).toBe(callIds === "on" && remembered.size === 0 && starts.length > 1);
			if (isLost) seen.add("lost");
			for (const { value } of rows) {
				const { requests, replies } = remembered.get(value.callId)!;
				expect(value).toMatchObject({ client: "client", retries: requests - 1, status: replies > 0 ? 200 : null });
				if (value.retries > 0) seen.add(`retry, ${value.status}`);
			}
		}
	expect([...seen].sort()).toEqual(callIds === "on" ? ["lost", "retry, 200", "retry, null"] : []);
});

test("publishing the table changes no message", () => {
	const messagesOf = (plan: Plan): readonly Pick<ListedEvent, "atUs" | "body">[] => {
		const events = new EventList(plan);
		const run = start(plan, [events]);
		for (const fault of faults) run(1_000_000, fault);
		return events.of("messageSent").map(({ atUs, body }) => ({ atUs, body }));
	};
	expect(messagesOf(callsPlan("on"))).toEqual(messagesOf(callsPlan("on", {})));
});
