/**
 * The work of a Unix shell: each line that needs the cluster, by its file or program. A line may compute for any time,
 * so it is late only if a request or its process stops advancing. Only an I/O error is a failure. Pure.
 */

import type { FactValue } from "../../../shared/fact.ts";
import type { Stall, WorkBook, WorkDeclaration, WorkOutcome } from "../../../shared/health/work.ts";
import type { FinishedSpan, RunEvents, Source } from "../../../shared/narration/narration.ts";
import { RecentMap } from "../../../shared/narration/recent-map.ts";
import { isOneComputer } from "../../../shared/plan/node-noun.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { isOrdinaryError } from "../../files/client/refusal.ts";
import { isPoolTask } from "../../jobs/records.ts";
import { commandSpan, fileUsed, isLineStart, lineTyped, processAdvanced, routeTaken } from "../fact-names.ts";
import { backgroundOf, type FollowedProcess, isFinished, Processes, type TaskChange, titleOf } from "./processes.ts";
import { requestSpans } from "./request-spans.ts";

export const commandWorkId = "shell.command";

const requestPatienceUs = 5 * usPerSecond;
/** Long enough to notice a crash, and to repeat the steps since a checkpoint on another machine. */
const processPatienceUs = 10 * usPerSecond;

type LineFact = FactValue<typeof lineTyped>;

/** A line that runs, or a process in the background. */
interface Command {
	/** That of its span. */
	readonly id: number;
	readonly lineKey: string;
	/** Undefined until it needs a file or a program. */
	key: string | undefined;
	usesCluster: boolean;
	/** Since when it has waited for an answer of the cluster; null if it does not. */
	requestedUs: number | null;
	/** The names of the requests that have failed, and that it repeats. */
	readonly failing: Set<string>;
	/** The most that one try to read or write its file has moved. */
	bytes: number;
	process: FollowedProcess | undefined;
	/** When its process last advanced; null if it waits for none. */
	advancedUs: number | null;
}

function newCommand(id: number, lineKey: string): Command {
	const idle = { requestedUs: null, process: undefined, advancedUs: null };
	return { id, lineKey, key: undefined, usesCluster: false, failing: new Set(), bytes: 0, ...idle };
}

function stallOf({ requestedUs, advancedUs }: Command): Stall | null {
	const request = requestedUs === null ? null : { sinceUs: requestedUs, dueUs: requestedUs + requestPatienceUs };
	const process = advancedUs === null ? null : { sinceUs: advancedUs, dueUs: advancedUs + processPatienceUs };
	return request === null || (process !== null && process.dueUs < request.dueUs) ? process : request;
}

function outcomeOf({ state }: LineFact, { usesCluster }: Command): WorkOutcome {
	if (state === "ioError") return "failed";
	return state === "done" && usesCluster ? "served" : "void";
}

class UnixWork {
	readonly #book: WorkBook;
	readonly #processes: Processes;
	/** By laptop. */
	readonly #foreground = new Map<number, Command>();
	readonly #background = new Map<FollowedProcess, Command>();
	/** By laptop, the latest span of a line or of a background process. */
	readonly #latestSpans = new Map<number, number>();
	/** By laptop, the processes that get the next spans. */
	readonly #detached = new Map<number, { readonly command: Command; readonly title: string }[]>();
	/** By the id of their span. */
	readonly #requests = new RecentMap<number, Command>();

	constructor(run: RunEvents, book: WorkBook) {
		this.#book = book;
		this.#processes = new Processes(run, (change, source) => this.#onTask(change, source));
		run.onSpanStart(commandSpan, (id, source) => this.#onCommandSpan(id, source));
		run.onFact(lineTyped, (line, source) => this.#onLine(line, source));
		run.onFact(routeTaken, (route, source) => this.#onRoute(route, source));
		run.onFact(processAdvanced, ({ pid }, source) => this.#onReport(pid, source));
		for (const name of requestSpans) {
			run.onSpanStart(name, (id, source, parentId) => this.#onRequest({ id, parentId }, source));
			run.onSpan(name, (span, source) => this.#onReply(name, span, source));
		}
		const usedPaths = new Map<number, string>();
		run.onFact(fileUsed, ({ file }, { node }) => {
			if (file !== null) usedPaths.set(node, file.path);
			else book.retire(usedPaths.get(node) ?? "");
		});
		run.onEvent("nodeCrashed", (_event, { node }) => {
			this.#foreground.delete(node);
			for (const process of this.#background.keys()) if (process.laptop === node) this.#background.delete(process);
		});
	}

	#update(command: Command): void {
		this.#book.setStall(command.id, stallOf(command));
	}

	#onCommandSpan(id: number, { node }: Source): void {
		const { command, title } = this.#detached.get(node)?.shift() ?? {};
		this.#latestSpans.set(node, id);
		if (command?.process === undefined) return;
		const continued = { ...command, id, requestedUs: null };
		this.#background.set(command.process, continued);
		this.#book.begin(id, { title, key: command.key });
		this.#update(continued);
	}

	#onLine(line: LineFact, { node }: Source): void {
		if (isLineStart(line)) this.#onStart(line, node);
		if (line.answer === null || line.state === "output") return;
		if (line.isResult) this.#onResult(line, node);
		else this.#onAnswer(line, node);
	}

	#onStart(line: LineFact, node: number): void {
		const command = newCommand(this.#latestSpans.get(node) ?? -1, line.key);
		this.#foreground.set(node, command);
		this.#book.begin(command.id, { title: titleOf(line.line) });
		this.#update(command);
	}

	#onAnswer(line: LineFact, node: number): void {
		const command = this.#foreground.get(node);
		if (command?.lineKey !== line.key) return;
		this.#foreground.delete(node);
		const detached = backgroundOf(line).map((pid) => ({
			command: { ...command, process: this.#processes.find(node, pid) },
			title: titleOf(line.line),
		}));
		this.#detached.set(node, detached);
		const isDetached = line.state === "done" && detached.some((each) => each.command.process !== undefined);
		// `wait` also ends when its processes have failed, and they are units of their own.
		const outcome = isDetached || line.word === "wait" ? "void" : outcomeOf(line, command);
		this.#book.end(command.id, outcome, { key: command.key });
	}

	#onResult(line: LineFact, laptop: number): void {
		for (const [process, command] of this.#background) {
			if (process.laptop !== laptop || process.pid !== line.pid) continue;
			this.#background.delete(process);
			this.#book.end(command.id, outcomeOf(line, command));
		}
	}

	#onRoute({ kind, word, path, bytes }: FactValue<typeof routeTaken>, { node, atUs }: Source): void {
		const command = this.#foreground.get(node);
		if (command === undefined || kind === "local") return;
		const key = path ?? (kind === "tasks" ? word : command.key);
		if (key !== command.key) command.bytes = 0;
		command.key = key;
		command.usesCluster = true;
		if (kind === "tasks") return;
		command.requestedUs = bytes > command.bytes ? atUs : (command.requestedUs ?? atUs);
		command.bytes = Math.max(command.bytes, bytes);
		this.#update(command);
	}

	#onRequest({ id, parentId }: { readonly id: number; readonly parentId: number | null }, source: Source): void {
		const command = this.#foreground.get(source.node);
		if (command?.id !== parentId) return;
		this.#requests.set(id, command);
		command.requestedUs ??= source.atUs;
		this.#update(command);
	}

	#onReply(name: string, { id, isOk, attributes }: FinishedSpan, { node }: Source): void {
		const command = this.#requests.get(id);
		this.#requests.delete(id);
		if (command === undefined || command !== this.#foreground.get(node)) return;
		if (isOk || isOrdinaryError(attributes().error)) command.failing.delete(name);
		else command.failing.add(name);
		if (command.failing.size > 0) return;
		command.requestedUs = null;
		command.bytes = 0;
		this.#update(command);
	}

	#onTask({ process, task, before }: TaskChange, { atUs }: Source): void {
		const foreground = this.#foreground.get(process.laptop);
		if (before === undefined && foreground !== undefined && !isPoolTask(task)) foreground.process = process;
		const hasAdvanced = before !== undefined && (task.done > before.done || isFinished(task));
		// A backup that replaces another one shows that backups do not help.
		const hasFirstBackup = task.helper !== null && before?.helper === null;
		const hasNewWorker = task.owner !== null && (task.owner !== before?.owner || hasFirstBackup);
		if (before !== undefined && !hasAdvanced && !hasNewWorker) return;
		if (task.state !== "killed" && before !== undefined) this.#book.noteProgress();
		this.#advance(process, { atUs, hasAdvanced });
	}

	#onReport(pid: number, { node, atUs }: Source): void {
		const process = this.#processes.find(node, pid);
		if (process === undefined) return;
		this.#book.noteProgress();
		this.#advance(process, { atUs, hasAdvanced: true });
	}

	/** @param hasAdvanced false if the process has only got a task or a worker */
	#advance(
		process: FollowedProcess,
		{ atUs, hasAdvanced }: { readonly atUs: number; readonly hasAdvanced: boolean },
	): void {
		const foreground = this.#foreground.get(process.laptop);
		for (const command of [...this.#foreground.values(), ...this.#background.values()]) {
			if (command.process !== process && !(hasAdvanced && waitsForCore(command.process))) continue;
			// A line fetches the results with requests, and can then compute on the laptop.
			const isFetching = command === foreground && command.process?.tasks.size === 0;
			command.advancedUs = isFetching ? null : atUs;
			this.#update(command);
		}
	}
}

function waitsForCore(process: FollowedProcess | undefined): boolean {
	for (const { state } of process?.tasks.values() ?? []) if (state === "queued") return true;
	return false;
}

export const unixWork: WorkDeclaration = (run, openBook) => {
	if (!isOneComputer(run.plan)) return;
	const book = openBook({
		id: commandWorkId,
		noun: { one: "command", many: "commands" },
		success: { one: "was answered", many: "were answered" },
		failure: "ended with an I/O error",
		overdue: { one: "is waiting unusually long", many: "are waiting unusually long" },
		late: "waited unusually long",
	});
	new UnixWork(run, book);
};
