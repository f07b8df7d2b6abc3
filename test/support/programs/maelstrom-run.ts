/** Runs Maelstrom's clients against servers that are plain functions, without the sandbox. */
import type { Invariant, Message, NodeContext } from "../../../src/core/node-api.ts";
import { clientService } from "../../../src/os/maelstrom/config.ts";
import { History } from "../../../src/os/maelstrom/history.ts";
import type { workloadInvariants } from "../../../src/os/maelstrom/invariants.ts";
import { registry } from "../../../src/os/registry.ts";
import { type MaelstromBody, type ProgramMessage, programMessageName } from "../../../src/shared/program/message.ts";
import { EventList } from "../kernel/event-list.ts";
import { service, tinyPlan } from "../kernel/tiny-plan.ts";
import { runWithInvariants } from "../runs/checked-run.ts";
import type { Config, Scenario } from "../runs/cluster-run.ts";

/** Returns the reply's fields, its whole JSON with `ID` in place of the request's number, or undefined for no reply. */
export type Handler = (body: MaelstromBody, from: string) => object | string | undefined;

export interface FakeNode {
	readonly id: string;
	readonly peers: readonly string[];
	send(to: string, body: MaelstromBody): void;
	every(periodUs: number, action: () => void): void;
}

export interface WorkloadRun {
	/** By the key of each invariant: its violation, `passed` or `undecided`. */
	readonly results: { readonly [key in keyof typeof workloadInvariants]: string };
	readonly invariants: ReturnType<ReturnType<typeof runWithInvariants>["invariants"]["verdicts"]>;
	readonly operations: History["operations"];
}

function fakeServer(create: (node: FakeNode) => Handler) {
	return service("fake", [programMessageName, "fake.timer"], (ctx: NodeContext) => {
		const sendJson = (to: string, json: string): void => ctx.send(to, programMessageName, ["", json]);
		const handle = create({
			id: ctx.self.name,
			peers: ctx.peers.filter(({ role }) => role === "server").map(({ name }) => name),
			send: (to, body) => sendJson(to, JSON.stringify(body)),
			every: (periodUs, action) => void ctx.every(periodUs, "fake.timer", action),
		});
		const receive = ({ from, body: [, json] }: Message<ProgramMessage>): void => {
			const body = JSON.parse(json) as MaelstromBody;
			const reply = handle(body, from);
			if (typeof reply === "string") sendJson(from, reply.replace("ID", String(body.msg_id)));
			else if (reply !== undefined)
				sendJson(from, JSON.stringify({ type: `${body.type}_ok`, in_reply_to: body.msg_id, ...reply }));
		};
		return { on: { [programMessageName]: receive } };
	});
}

/** Three servers and three clients. The load lasts until 1 s, and the final requests begin at 1.5 s. */
export function runWorkload(
	config: Config,
	create: (node: FakeNode) => Handler,
	{ story = [] as Scenario, seed = 1, untilUs = 2_500_000 } = {},
): WorkloadRun {
	const services = new Map([...registry, ["fake", fakeServer(create)]]);
	const clientConfig = { rate: 40, startAfter: "0us", timeLimit: "1s", recovery: "500ms", timeout: "50ms", ...config };
	const nodes = Object.fromEntries([
		...["n0", "n1", "n2"].map((name) => [name, { role: "server", services: ["fake"] }]),
		...["c1", "c2", "c3"].map((name) => [
			name,
			{ role: "client", services: [{ service: clientService, config: clientConfig }] },
		]),
	]);
	const plan = tinyPlan({ nodes, story, untilUs }, services);
	const list = new EventList(plan);
	const invariants = runWithInvariants({ plan, registry: services, seed }, list).invariants.verdicts();
	const crash = list.of("nodeCrashed").find(({ fields }) => fields.reason === "exception");
	if (crash !== undefined) throw new Error(`a node crashed: ${String(crash.body)}`);
	const history = new History();
	const facts = ["maelstrom.invoked", "maelstrom.completed"].flatMap((name) =>
		list.facts(name).map((fact) => ({ node: fact.node, name, atUs: fact.atUs, value: fact.body })),
	);
	for (const fact of facts) history.add(fact);
	const keyOf = ({ name }: Pick<Invariant, "name">): string => name.replace("maelstrom.", "");
	const results = invariants.map((result) => [
		keyOf(result),
		result.violation?.description ?? (result.undecided === "" ? "passed" : "undecided"),
	]);
	return { results: Object.fromEntries(results), invariants, operations: history.operations };
}
