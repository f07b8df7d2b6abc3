/** One start of a program on one node: passes events into the sandbox and applies the effects that come out. */
import type { Inspection, Message, NodeContext, Sandbox, SandboxStop, Timer } from "../../core/node-api.ts";
import { fail } from "../../shared/errors.ts";
import { formatLogEntry, type SandboxObstacle } from "../../shared/events/recorded-texts.ts";
import { nodesMax } from "../../shared/plan/plan.ts";
import type { MaelstromBody } from "../../shared/program/message.ts";
import type { Program, ProgramConfig } from "../../shared/program/program.ts";
import { ApiMessages } from "./api-messages.ts";
import { Backlog, itemBytesWith } from "./backlog.ts";
import { isJsonObject, parseEffect, tryParseJson } from "./effects.ts";
import { judgeFailedFact, judgePassedFact } from "./fact-names.ts";
import { type Cause, describeFailure, type Failure, messageCause, resumedStartCause, startCause } from "./failure.ts";
import { type GuestPort, type Incoming, timeoutName } from "./guest-port.ts";
import { type ForwardedMessage, Outbox } from "./outbox.ts";
import { ProgramDisk } from "./program-disk.ts";
import { ProgramLog, shorten } from "./program-log.ts";
import { ProgramMeasures } from "./program-measures.ts";
import { ProgramTimers } from "./program-timers.ts";
import { ProgramUsage, type SandboxResult } from "./program-usage.ts";
import type { Effect, GuestEvent, GuestInput, ProgramMode, StartInfo } from "./protocol.ts";
import { publishReport } from "./reports.ts";
import { scriptsOf } from "./scripts.ts";
import { StdioMessages } from "./stdio-messages.ts";
import { latestProtocolVersion } from "./stdio-protocol.ts";

/** As in Maelstrom. */
const initTimeoutUs = 10_000_000;
const measureAddress = "measure";
const explanationLengthMax = 2_000;
const noEntryPoint =
	"the program neither exports a default function nor reads stdin. Start it with: export default function (node) { ... }";
const noInitReply =
	"the program did not answer init with init_ok within 10 seconds. Does each message on stdout end with a newline?";

function describeStart(ctx: NodeContext, { entry, config, isJudge }: ProgramConfig, { main }: Program): StartInfo {
	const addresses = ctx.nodes.map(({ name }) => name);
	return {
		entry: main ?? entry,
		id: ctx.self.name,
		nodes: ctx.nodes.filter(({ program }) => program === entry).map(({ name }) => name),
		addresses,
		config,
		isJudge,
		seed: [0, 1, 2, 3].map(() => Math.floor(ctx.random.ratio() * 0x1_0000_0000)),
		pid: ctx.incarnation * nodesMax + addresses.indexOf(ctx.self.name),
	};
}

/** The parts of a message that are needed to deliver it. */
type Received = Pick<Message<ForwardedMessage>, "from" | "sequence" | "body">;

function parseMessage({ from, sequence, body: [type, json, src] }: Received): Incoming | null {
	const body = tryParseJson(json);
	return isJsonObject(body) ? { from, src, sequence, json, body, cause: messageCause(from, type, json) } : null;
}

export class RunningProgram implements GuestPort {
	cause: Cause = startCause;
	readonly #ctx: NodeContext;
	readonly #program: Program;
	readonly #info: StartInfo;
	readonly #sandbox: Sandbox;
	/** True for modules, and in every test with a workload. */
	readonly #hasLatestProtocol: boolean;
	readonly #showsReports: boolean;
	readonly #log: ProgramLog;
	readonly #usage = new ProgramUsage();
	readonly #outbox: Outbox;
	readonly #measures: ProgramMeasures;
	readonly #backlog: Backlog;
	readonly #disk: ProgramDisk;
	readonly #timers: ProgramTimers;
	readonly #api: ApiMessages;
	readonly #stdio: StdioMessages;
	/** Null until the program's top level has shown which kind it is. */
	#mode: ProgramMode | null = null;
	/**
	 * Messages that arrived before the program was ready; null once it is. They are unparsed, because JSON can parse to
	 * many times its size.
	 */
	#queued: Received[] | null = [];
	#startDeadline: Timer | null = null;
	#isInitSent = false;
	#loggedObstacle: SandboxObstacle | undefined;
	#clocks: readonly [monoUs: number, wallUs: number] = [0, 0];

	constructor(ctx: NodeContext, config: ProgramConfig) {
		this.#ctx = ctx;
		this.#program =
			ctx.programs.find(({ entry }) => entry === config.entry) ??
			fail(`program: the lab has no program ${config.entry}`);
		this.#info = describeStart(ctx, config, this.#program);
		const { wasm } = this.#program;
		this.#sandbox = wasm === undefined ? ctx.openSandbox(scriptsOf(this.#program)) : ctx.openModule(wasm);
		this.#hasLatestProtocol = wasm !== undefined || config.config.protocolVersion === latestProtocolVersion;
		this.#showsReports = config.showsReports === true;
		// The log of an exercise's script is not refilled, because its lines count towards a tight limit on events.
		this.#log = new ProgramLog((text, level) => ctx.log(text, level), this.#hasLatestProtocol);
		this.#outbox = new Outbox(ctx);
		this.#measures = new ProgramMeasures(ctx, this.#program.measures);
		this.#backlog = new Backlog(ctx, this);
		this.#disk = new ProgramDisk(ctx, this, this.#backlog);
		this.#timers = new ProgramTimers(ctx, this, this.#backlog);
		this.#api = new ApiMessages(ctx, this, this.#backlog);
		this.#stdio = new StdioMessages(this, this.#info, this.#hasLatestProtocol);
	}

	boot(): void {
		this.#disk.countKeys();
		this.step(["start", this.#info], startCause);
		if (this.#queued === null) return;
		this.#startDeadline = this.#ctx.after(initTimeoutUs, timeoutName, () =>
			this.fail({ message: this.#mode === null ? noEntryPoint : noInitReply }, startCause),
		);
	}

	receive(received: Received): void {
		const message = parseMessage(received);
		if (message === null) return;
		if (this.#queued === null || (this.#isInitSent && this.#stdio.passesDuringInit(message))) this.#deliver(message);
		else {
			this.cause = startCause;
			this.#backlog.add("queuedMessages", itemBytesWith(received.body[1]));
			this.#queued.push(received);
		}
	}

	inspect(): Inspection {
		if (this.#mode !== "api") return {};
		const input: GuestInput = [...this.#clocks, ["show"]];
		const { output, stop } = this.#sandbox.peek(JSON.stringify(input));
		const effects = output.map(parseEffect);
		const failure = findFailure(effects, stop);
		if (failure !== null) return { error: describeFailure(failure, this.#program, startCause).split("\n")[0] ?? "" };
		return (effects.findLast((effect) => effect[0] === "shown")?.[1] ?? {}) as Inspection;
	}

	step(event: GuestEvent, cause: Cause): void {
		this.cause = cause === startCause && event[0] === "result" ? resumedStartCause : cause;
		this.#clocks = [this.#ctx.monoUs(), this.#ctx.wallUs()];
		this.#log.earn();
		const input: GuestInput = [...this.#clocks, event, this.#log.linesLeft];
		const result = this.#sandbox.call(JSON.stringify(input));
		const effects = result.output.map(parseEffect);
		const failure = findFailure(effects, this.#account(result, effects));
		this.#log.beginStep();
		if (failure !== null) this.#failStep(effects, failure);
		for (const effect of effects) this.#apply(effect);
		if (this.#queued !== null) this.#continueStart(this.#queued);
	}

	send(to: string, body: MaelstromBody, src?: string): void {
		// Maelstrom's protocol has only messages.
		const isMeasure = to === measureAddress && !this.#info.addresses.includes(to);
		const problem = isMeasure ? this.#measures.record(body.name, body.value) : this.#outbox.send(to, body, src);
		if (problem !== null) this.fail({ message: problem });
		// A message to a peer can have the same type as a report.
		if (this.#showsReports && !this.#info.nodes.includes(to)) publishReport(this.#ctx, body);
		this.#log.earn();
	}

	fail(failure: Failure, cause: Cause = this.cause): never {
		return this.#ctx.crash(describeFailure(failure, this.#program, cause));
	}

	/** Records what a step has used and missed. Returns its stop, with what filled the limit. */
	#account(result: SandboxResult, effects: readonly Effect[]): SandboxStop | null {
		const { stop } = result;
		this.#usage.addStep(this.#clocks[0], this.cause, result);
		const obstacle = findObstacle(result, effects);
		if (obstacle !== undefined && obstacle !== this.#loggedObstacle && this.#hasLatestProtocol) {
			this.#loggedObstacle = obstacle;
			this.#ctx.log(formatLogEntry({ code: "sandboxObstacle", obstacle }), "warn");
		}
		return stop && { ...stop, message: stop.message + this.#usage.explain(stop, effects, this.#backlog.waitingCount) };
	}

	/** Of a step that failed, only the log lines before the error take effect. */
	#failStep(effects: readonly Effect[], failure: Failure): never {
		for (const effect of effects) {
			if (effect[0] === "log") this.#apply(effect);
			if (effect[0] !== "failed") continue;
			// A handler that waited for a promise of the program's own resumes in a step with another cause.
			const [, , , from, type] = effect;
			const { message } = this.cause;
			const isOtherMessage = from !== "" && (message?.from !== from || message.type !== type);
			this.fail(failure, isOtherMessage ? { message: { from, type, json: "" }, isTimer: false } : this.cause);
		}
		return this.fail(failure);
	}

	#continueStart(queued: readonly Received[]): void {
		if (this.#mode === null) {
			if (this.#timers.isIdle) this.fail({ message: noEntryPoint }, startCause);
		} else if (this.#mode === "stdio" && !this.#isInitSent) {
			this.#isInitSent = true;
			this.#stdio.sendInit();
		} else if (this.#mode === "api" || this.#stdio.isInitialised) {
			this.#queued = null;
			this.#startDeadline?.cancel();
			this.#backlog.clear("queuedMessages");
			for (const received of queued) this.receive(received);
		}
	}

	#deliver(message: Incoming): void {
		(this.#mode === "api" ? this.#api : this.#stdio).receive(message);
	}

	#apply(effect: Effect): void {
		switch (effect[0]) {
			case "send":
			case "call":
			case "reply":
				this.#api.apply(effect);
				return;
			case "after":
			case "every":
			case "sleep":
			case "cancel":
				this.#timers.apply(effect);
				return;
			case "get":
			case "put":
			case "remove":
			case "keys":
			case "sync":
				this.#ctx.spawn(this.#disk.run(effect));
				return;
			case "stdout":
				this.#stdio.write(effect[1], effect[2]);
				return;
			case "log":
				this.#log.write(effect[1], effect[2]);
				return;
			case "measure": {
				const problem = this.#measures.record(effect[1], effect[2]);
				if (problem !== null) this.fail({ message: problem });
				return;
			}
			case "judgeFail":
			case "judgePass":
				if (!this.#info.isJudge) this.fail({ message: "only a program with judge: true in the lab can decide a run" });
				if (effect[0] === "judgePass") this.#ctx.fact(judgePassedFact, true);
				else this.#ctx.fact(judgeFailedFact, shorten(effect[1], explanationLengthMax));
				return;
			case "mode":
				this.#mode ??= effect[1];
				return;
			case "shown":
			case "failed":
				return;
		}
	}
}

function findObstacle({ obstacle, stop }: SandboxResult, effects: readonly Effect[]): SandboxObstacle | undefined {
	if (obstacle !== undefined) return obstacle;
	const refusals = effects.flatMap((effect) => (effect[0] === "failed" ? [effect[5]] : []));
	if (refusals.includes(true)) return "node";
	const missed = (["threads", "files", "packages"] as const).find((name) => name === refusals[0]);
	if (missed !== undefined) return missed;
	if (stop?.reason === "fuel") return "step";
	return stop?.reason === "work" || stop?.reason === "memory" ? stop.reason : undefined;
}

function findFailure(effects: readonly Effect[], stop: SandboxStop | null): Failure | null {
	const failed = effects.find((effect) => effect[0] === "failed");
	return failed === undefined ? stop : { message: failed[1], stack: failed[2] };
}
