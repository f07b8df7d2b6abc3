/**
 * Records a small cluster that speaks the protocol of programs. A built-in service stands in for the sandbox, which
 * keeps tests fast.
 */

import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { Message, NodeContext, Service, ServiceRegistry } from "../../../src/core/node-api.ts";
import { newSession } from "../../../src/main/run/options.ts";
import { collectServiceVersions } from "../../../src/main/run/parts.ts";
import type { LogLocation } from "../../../src/main/session-store/log-location.ts";
import { CommandRecorder } from "../../../src/main/simulation/command-recorder.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import {
	type MaelstromBody,
	type ProgramMessage,
	programMessageName,
	toProgramMessage,
} from "../../../src/shared/program/message.ts";
import type { SessionDetail } from "../../../src/shared/session/session.ts";
import { registryOf, service, type TinyPlan, tinyPlan } from "../kernel/tiny-plan.ts";
import { DirectRecorder } from "../sessions/direct-recorder.ts";

export const programError = `add.js:12: TypeError: ${"very ".repeat(60)}wrong.\nwhile handling explode from c1: {}\ncalled from add.js:30`;
const names = [programMessageName, "program.timer"];

/** Adds the number of each `add` to its sum, gossips it to the other servers and replies. */
function startServer(ctx: NodeContext, reply: string): Service {
	const state = { sum: 0, seen: [] as number[], ticks: 0 };
	const send = (to: string, body: MaelstromBody): void => ctx.send(to, programMessageName, toProgramMessage(body));
	const receive = ({ from, body: [type, json] }: Message<ProgramMessage>): void => {
		const { value, msg_id } = JSON.parse(json) as { readonly value: number; readonly msg_id: number };
		if (type === "explode") ctx.crash(programError);
		state.sum += value;
		state.seen.push(value);
		if (type !== "add") return;
		ctx.log(`adding ${value}`);
		for (const { name } of ctx.nodes)
			if (name.startsWith("n") && name !== ctx.self.name) send(name, { type: "gossip", value });
		send(from, { type: reply, in_reply_to: msg_id });
	};
	return {
		boot: () => void ctx.every(250_000, "program.timer", () => void state.ticks++),
		on: { [programMessageName]: receive },
		inspect: () => ({ ...state, seen: [...state.seen] }),
	};
}

/** Sends `add` with the values 1, 2, ... to n0 every 100 ms. `ask c1 TYPE` sends that type to n1. */
function startClient(ctx: NodeContext): Service {
	let value = 0;
	return {
		boot: () =>
			void ctx.every(100_000, "program.timer", () =>
				ctx.send("n0", programMessageName, toProgramMessage({ type: "add", value: ++value, msg_id: 100 + value })),
			),
		on: { [programMessageName]: () => {} },
		ask(type) {
			ctx.send("n1", programMessageName, toProgramMessage({ type, value: 0 }));
			return "sent";
		},
	};
}

/** @param reply another type stands for another version of the service */
export const programRegistry = (reply = "add_ok"): ServiceRegistry =>
	registryOf(
		service("program", names, (ctx) => startServer(ctx, reply)),
		service("process", names, (ctx) => startServer(ctx, reply)),
		service("client", names, startClient),
	);

/** The nodes n0, n1, n2 and c1, for one second. */
export function programPlan(overrides: Partial<TinyPlan> = {}, serverService = "program"): Plan {
	const server = { services: [serverService] };
	return tinyPlan(
		{ nodes: { n0: server, n1: server, n2: server, c1: { services: ["client"] } }, ...overrides },
		programRegistry(),
	);
}

/** A run that is being recorded. */
export class ProgramRecording {
	readonly kernel: Kernel;
	readonly checks: CheckSet;
	readonly #path: string;
	readonly #recorder: DirectRecorder;

	constructor(
		path: string,
		plan: Plan,
		detail: SessionDetail = "full",
		registry: ServiceRegistry = programRegistry(),
		seed = 1,
	) {
		const created = newSession({ plan, seed, labText: "", detail, executor: "inline", createdMs: 0 });
		const session = {
			...created,
			header: { ...created.header, serviceVersions: collectServiceVersions(plan, registry) },
		};
		this.#path = path;
		this.#recorder = new DirectRecorder({ kind: "create", path, session });
		this.kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
		this.checks = new CheckSet(plan, registry);
		this.kernel.log.addSink(this.#recorder);
		this.kernel.log.observe(this.checks);
		this.kernel.log.observe(new CommandRecorder(this.kernel, (command) => this.#recorder.onCommand(command)));
	}

	advance(untilUs: number): LogLocation {
		this.kernel.advance({ untilUs });
		this.kernel.flush();
		this.#recorder.commit();
		return { path: this.#path, branch: 0, salvage: false, committedEvents: this.kernel.log.eventCount };
	}

	finish(): LogLocation {
		const { untilUs } = this.kernel.plan;
		const location = this.advance(untilUs);
		this.#recorder.close({
			untilUs,
			finished: true,
			verdicts: JSON.parse(JSON.stringify(this.checks.verdicts(untilUs))),
		});
		this.kernel.close();
		return location;
	}
}
