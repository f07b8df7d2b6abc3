/**
 * The shell with `unix: on`: the terminal of one big computer. Lines run one after the other. Everything that the shell
 * knows of the cluster arrives in messages, and a fault only makes it wait, until its patience ends in an I/O error.
 *
 * Must not know: which nodes are up, and where blocks or tasks are, unless the user asks the store.
 */
import type { NodeContext, Service, Signal, Task } from "../../../core/node-api.ts";
import type { FactValue } from "../../../shared/fact.ts";
import { StoreClient } from "../../database/store-client.ts";
import { blocksServiceName } from "../../files/blocks/block-server.ts";
import { renameSpan } from "../../files/client.ts";
import { readMachines } from "../../jobs/machines.ts";
import { rangeLimitMax } from "../../store/contract.ts";
import type { ShellConfig } from "../config.ts";
import { commandSpan, commandsKnown, fileUsed, interruptLine, lineTyped, routeTaken } from "../fact-names.ts";
import { typeScript } from "../script.ts";
import { answerOf } from "./answer.ts";
import { ClusterFiles, retryTimer, retryUs } from "./cluster-files.ts";
import type { ShellParts } from "./cluster-reports.ts";
import { ClusterSystem } from "./cluster-system.ts";
import { unixCommands } from "./commands/table.ts";
import { interpret } from "./interpreter.ts";
import { ProcessTable } from "./process-table.ts";
import { patienceTimer, RunningLine } from "./running-line.ts";
import { catchShellError, ShellError } from "./shell-error.ts";
import { commandLineOf, firstWordOf, lineLengthMax } from "./syntax.ts";
import type { Process } from "./system.ts";

export const unixNames: readonly string[] = [commandSpan, fileUsed, routeTaken, patienceTimer, retryTimer, renameSpan];

const historyMax = 200;
const waitingLinesMax = 100;
/** The keys of a node's lines grow across its restarts. */
const linesPerBoot = 1_000_000;

type LineFact = FactValue<typeof lineTyped>;

export class UnixShell {
	readonly #ctx: NodeContext;
	readonly #config: ShellConfig;
	readonly #parts: ShellParts;
	readonly #history: string[] = [];
	/** The running line, and those that wait behind it. */
	readonly #lines: { readonly line: RunningLine; readonly answered: Signal<null> }[] = [];
	#directory = "";
	#lastKey: number;
	#isClusterListed = false;

	constructor(ctx: NodeContext, config: ShellConfig) {
		const { patienceUs, blockWorkUs } = config;
		const store = new StoreClient(ctx, { patienceUs, needsRaft: true });
		this.#ctx = ctx;
		this.#config = config;
		this.#lastKey = (ctx.incarnation - 1) * linesPerBoot;
		this.#parts = {
			ctx,
			store,
			files: new ClusterFiles(ctx, patienceUs),
			processes: new ProcessTable(ctx, store, patienceUs),
			history: this.#history,
			blockWorkUs,
			waitForCluster: (line) => this.#waitForCluster(line),
		};
	}

	service(): Service {
		return {
			boot: () => this.#boot(),
			ask: (line) => this.#ask(line),
			inspect: () => ({
				directory: `/${this.#directory}`,
				processes: this.#parts.processes.running.map(({ pid, commandLine }) => `${pid}: ${commandLine}`),
				history: this.#history.slice(-20),
			}),
		};
	}

	*#boot(): Task {
		const ctx = this.#ctx;
		const words = unixCommands.map(({ word, usage, means }) => ({ word, usage, means, options: [] }));
		ctx.fact(commandsKnown, { words, isUnix: true });
		if (ctx.incarnation > 1) ctx.spawn(this.#parts.processes.removeLeftovers());
		yield* typeScript(ctx, this.#config, this.#parts.store, (line) => this.#ask(line));
	}

	/** Before the steward has listed all machines, `top` would show too few, and a file's copies would be too close. */
	*#waitForCluster(line: RunningLine): Task {
		line.publishRoute({ kind: "names" });
		while (!this.#isClusterListed) {
			const count = this.#ctx.nodes.filter(({ services }) => services.includes(blocksServiceName)).length;
			const machines = yield* readMachines(this.#parts.store);
			this.#isClusterListed = machines !== null && machines.length >= Math.min(count, rangeLimitMax);
			if (!this.#isClusterListed) yield* this.#ctx.sleep(retryUs, retryTimer);
			line.throwIfEnded();
		}
	}

	*#ask(typed: string): Task<string> {
		if (typed === interruptLine && this.#lines.length > 0) {
			for (const { line } of this.#lines) line.interrupt();
			return "";
		}
		// One character more than the limit is enough to refuse the line.
		const text = typed.slice(0, lineLengthMax + 1).toWellFormed();
		const line = new RunningLine(this.#ctx, { key: String(++this.#lastKey), text }, this.#config.patienceUs);
		if (this.#lines.length > waitingLinesMax) {
			line.end(new ShellError("full", `sh: ${waitingLinesMax} lines are already waiting; this one was not run`));
			return yield* this.#run(line);
		}
		const previous = this.#lines.at(-1);
		const answered = this.#ctx.signal<null>();
		this.#lines.push({ line, answered });
		if (previous !== undefined) {
			this.#publish(line, { state: "queued" });
			yield* previous.answered.wait();
		}
		const answer = yield* this.#run(line);
		this.#lines.shift();
		answered.fire(null);
		return answer;
	}

	*#run(line: RunningLine): Task<string> {
		const ctx = this.#ctx;
		const span = ctx.startSpan(commandSpan);
		const startedUs = ctx.monoUs();
		const hasStarted = !line.hasEnded;
		if (hasStarted) {
			this.#publish(line, { state: "running", span: span.sequence });
			ctx.spawn(this.#interpret(line));
		}
		const outcome = yield* line.outcome();
		if (hasStarted) line.publishRoute({ kind: "local" });
		const isError = outcome instanceof ShellError;
		if (isError && line.pid !== undefined) this.#parts.processes.kill(line.pid);
		if (!isError) this.#directory = outcome.directory;
		const answer = answerOf(isError ? outcome : outcome.output);
		this.#publish(line, {
			...answer,
			span: span.sequence,
			tookUs: ctx.monoUs() - startedUs,
			changes: line.changes,
			reports: line.reports,
			...(line.pid === undefined ? {} : { pid: line.pid }),
			...(!isError && outcome.clearsScreen ? { clearsScreen: true } : {}),
		});
		if (!isError && outcome.background !== null) ctx.spawn(this.#printResult(line.text, outcome.background));
		span.finish(answer.state === "ioError" ? "error" : "ok", { word: firstWordOf(line.text), state: answer.state });
		return answer.answer;
	}

	*#interpret(line: RunningLine): Task {
		if (line.text === interruptLine) return line.end(new ShellError("interrupted", ""));
		if (line.text.trim() !== "" && this.#history.push(line.text) > historyMax) this.#history.shift();
		line.noteProgress();
		line.end(yield* catchShellError(interpret(line.text, new ClusterSystem(this.#parts, line), this.#directory)));
	}

	*#printResult(text: string, process: Process<string>): Task {
		const ctx = this.#ctx;
		const span = ctx.startSpan(commandSpan);
		const startedUs = ctx.monoUs();
		const result = answerOf(yield* catchShellError(process.result()));
		const verdict = { done: "Done", interrupted: "Terminated", ioError: "Failed", refused: "Failed" }[result.state];
		const heading = `[${process.pid}] ${verdict}  ${commandLineOf(text)}`;
		const answer = result.answer === "" ? heading : `${heading}\n${result.answer}`;
		const tookUs = ctx.monoUs() - startedUs;
		const entry = { key: String(++this.#lastKey), text };
		this.#publish(entry, { ...result, answer, span: span.sequence, tookUs, pid: process.pid, isResult: true });
		ctx.log(answer);
		span.finish(result.state === "ioError" ? "error" : "ok", { word: firstWordOf(text), state: result.state });
	}

	#publish({ key, text }: Pick<RunningLine, "key" | "text">, fields: Partial<LineFact>): void {
		const unanswered = { answer: null, ok: true, span: 0, tookUs: 0 };
		const directory = `/${this.#directory}`;
		this.#ctx.fact(lineTyped, { key, line: text, word: firstWordOf(text), directory, ...unanswered, ...fields });
	}
}
