/** A Python program at its home: its main process, the tasks of its pools, their effects and their system calls. */
import type { Message, PlainValue, Task } from "../../../../core/node-api.ts";
import { toBase64 } from "../../../../shared/encoding/base64.ts";
import { required } from "../../../../shared/errors.ts";
import { Condition } from "../../../common/condition.ts";
import { encodeUtf8 } from "../../../common/utf8.ts";
import type { StoreClient } from "../../../database/store-client.ts";
import type { NewTask } from "../../../jobs/assigned/process-client.ts";
import { liveCores, readMachines } from "../../../jobs/machines.ts";
import { processTimer, pythonProgram, type SyncRequest } from "../../../jobs/python/protocol.ts";
import { killedStatus } from "../../../jobs/python/run-process.ts";
import { type StartInfo, type TaskNews, workersMax } from "../../../jobs/python/system-calls.ts";
import { retryTimer, retryUs } from "../cluster-files.ts";
import type { ProcessTable, ShellProcess } from "../process-table.ts";
import type { RunningLine } from "../running-line.ts";
import type { PythonRun } from "../system.ts";
import { type Effect, readEffect } from "./effects.ts";
import type { Caller, FileCallParts, FileCallQueue } from "./file-call-queue.ts";
import type { FileRequest } from "./file-calls.ts";
import { ProcessStreams } from "./process-streams.ts";
import { StandardStreams } from "./standard-streams.ts";
import type { UnsavedWrite } from "./unsaved-writes.ts";

export interface HomeParts extends FileCallParts {
	readonly store: StoreClient;
	readonly processes: ProcessTable;
}

type Call = Extract<Effect, { kind: "call" }>["call"];

const outputBytesMax = 4_194_304;
/** Of the journals and the unread results together. In base64, so 24 MB of data. */
const heldLengthMax = 33_554_432;
const seedsMax = 2_147_483_647;
/** An hour. A longer wait returns without news, and is repeated. */
const waitUsMax = 3_600_000_000;
/** Each program has a range of its own for the results of `os.getpid()`. */
const pidsPerProgram = 1_000;

const killReasons = {
	output: "The program has printed more than 4 MB. Print less, or write its results to files.",
	data: "The program has received more than 24 MB from its input, small files and tasks. Pass less data to and from the pool; a task can read a file by itself.",
	effect: "The program has written to file descriptor 3, which belongs to the system.",
	repeat: "The process behaved differently when another machine repeated it. This is a bug in Quorate.",
} as const;

interface Member {
	readonly number: number;
	readonly streams: ProcessStreams;
	/** The tasks that were spawned together with it, and their jobs. Null for the main process. */
	batch: { readonly members: readonly Member[]; readonly jobs: ShellProcess } | null;
	/** It waits for a reply that depends on the cluster, so its signs of life are no progress. */
	isBlocked: boolean;
	hasOpenCall: boolean;
	/** By path. */
	readonly unsaved: Map<string, UnsavedWrite[]>;
}

export class RunningProgram {
	readonly process: ShellProcess;
	readonly standard: StandardStreams;
	status = 0;
	readonly #parts: HomeParts;
	readonly #fileCalls: FileCallQueue;
	readonly #id: string;
	readonly #line: RunningLine;
	readonly #run: PythonRun;
	readonly #fileIds: string[] = [];
	/** By number, until they end. */
	readonly #members = new Map<number, Member>();
	#memberCount = 0;
	#news: TaskNews[] = [];
	#heldLength = 0;
	readonly #newsArrived: Condition;

	constructor(
		parts: HomeParts,
		fileCalls: FileCallQueue,
		start: { readonly id: string; readonly line: RunningLine; readonly run: PythonRun },
	) {
		this.#parts = parts;
		this.#fileCalls = fileCalls;
		this.#id = start.id;
		this.#line = start.line;
		this.#run = start.run;
		this.#newsArrived = new Condition(parts.ctx);
		const commandLine = start.line.command;
		this.process = parts.processes.start({ commandLine, tasks: [this.#taskOf(0)], fileIds: this.#fileIds });
		this.standard = new StandardStreams(start.line, this.process.pid, start.run);
		this.#addMember(null);
	}

	/** After the end of its process, for whatever reason. Its machines learn of that with their next reply. */
	close(): void {
		for (const member of this.#members.values()) this.#release(member);
		this.#members.clear();
		this.#newsArrived.notify();
	}

	noteMove(process: number, from: string): void {
		this.#members.get(process)?.streams.noteMoveFrom(from);
	}

	*onSync(message: Message<SyncRequest>): Task {
		const { ctx, processes } = this.#parts;
		const request = message.body;
		const member = this.#members.get(request.process);
		if (member === undefined || this.#hasEnded) return ctx.reply(message, null);
		if (!member.isBlocked && request.activity !== "stalled") processes.noteProgress(this.process);
		const lines = member.streams.receive(request);
		if (lines === null) this.#kill("repeat");
		for (const line of lines ?? []) if (!this.#hasEnded && !member.streams.hasEnded) this.#apply(member, line);
		ctx.reply(message, yield* member.streams.reply(request, message.from));
	}

	get #hasEnded(): boolean {
		return this.process.outcome.fired;
	}

	#taskOf(process: number): NewTask {
		const home = { node: this.#parts.ctx.self.name, program: this.#id, process };
		const unused = { argument: 0, firstStep: 0, block: null, near: [], pattern: "", flags: "" };
		return { program: pythonProgram, steps: 1, home, ...unused };
	}

	#addMember(task: StartInfo["task"]): Member {
		const { ctx } = this.#parts;
		const { argv, main, siblings, directory, input, isCaptured } = this.#run;
		const number = this.#memberCount++;
		const idle = { batch: null, isBlocked: false, hasOpenCall: false };
		const member: Member = { number, streams: new ProcessStreams(ctx), unsaved: new Map(), ...idle };
		this.#members.set(number, member);
		const start: StartInfo = {
			seed: [ctx.random.below(seedsMax), ctx.random.below(seedsMax)],
			pid: pidsPerProgram * this.process.pid + number,
			argv,
			main: { path: `/${main.path}`, content: toBase64(main.content) },
			siblings,
			directory: `/${directory}`,
			isTerminal: { stdin: input === null && task === null, stdout: !isCaptured.stdout },
			task,
		};
		this.#append(member, ["start", start]);
		return member;
	}

	#append({ streams }: Member, value: Parameters<ProcessStreams["append"]>[0]): void {
		const before = streams.journalLength;
		streams.append(value);
		this.#hold(streams.journalLength - before);
	}

	#hold(length: number): void {
		this.#heldLength += length;
		if (this.#heldLength > heldLengthMax) this.#kill("data");
	}

	#apply(member: Member, line: string): void {
		const effect = readEffect(line);
		if (effect === null || member.hasOpenCall) this.#kill("effect");
		else if (effect.kind === "fileCall" || effect.kind === "call") this.#parts.ctx.spawn(this.#answer(member, effect));
		else if (effect.kind === "unsaved") this.#keepUnsaved(member, effect);
		else if (effect.kind === "result") this.#tell([member.number, effect.text]);
		else if (effect.kind === "exit") this.#exit(member, effect.status);
		else if (this.standard.outputBytes + effect.bytes.length > outputBytesMax) this.#kill("output");
		else this.standard.write(effect.kind, effect.bytes);
	}

	#keepUnsaved({ unsaved }: Member, { path, write }: Extract<Effect, { kind: "unsaved" }>): void {
		const writes = unsaved.get(path) ?? [];
		unsaved.set(path, writes);
		writes.push(write);
		this.#hold(lengthOfWrite(write));
	}

	#takeUnsaved({ unsaved }: Member, path: string): readonly UnsavedWrite[] {
		const writes = unsaved.get(path) ?? [];
		unsaved.delete(path);
		for (const write of writes) this.#heldLength -= lengthOfWrite(write);
		return writes;
	}

	#release(member: Member): void {
		member.streams.end();
		const caller = { hasEnded: () => false, noteProgress: () => undefined };
		for (const path of [...member.unsaved.keys()])
			this.#parts.ctx.spawn(this.#saveLast({ name: "patch", path, writes: this.#takeUnsaved(member, path) }, caller));
	}

	*#saveLast(request: FileRequest, caller: Caller): Task {
		yield* this.#fileCalls.call(request, caller);
	}

	#exit(member: Member, status: number): void {
		if (member.number === 0) this.#finish(status);
		else {
			this.#tell([member.number, status]);
			this.#endTask(member);
		}
	}

	#tell(news: TaskNews): void {
		this.#news.push(news);
		this.#hold(lengthOf(news));
		this.#newsArrived.notify();
	}

	#endTask(task: Member): void {
		this.#hold(-task.streams.journalLength);
		this.#release(task);
		this.#members.delete(task.number);
		if (task.batch?.members.every(({ streams }) => streams.hasEnded)) this.#parts.processes.finish(task.batch.jobs);
	}

	#finish(status: number): void {
		this.status = status;
		this.#parts.processes.finish(this.process);
		this.close();
	}

	#kill(reason: keyof typeof killReasons): void {
		if (this.#hasEnded) return;
		this.standard.show(encodeUtf8(`Killed: ${killReasons[reason]}\n`));
		this.#finish(killedStatus);
	}

	*#answer(member: Member, effect: Extract<Effect, { kind: "call" | "fileCall" }>): Task {
		member.hasOpenCall = true;
		member.isBlocked = effect.kind === "fileCall" || effect.call[0] !== "stdin";
		if (effect.kind === "fileCall") yield* this.#callFiles(member, effect.request);
		else this.#append(member, ["ok", yield* this.#serve(member, effect.call)]);
		member.hasOpenCall = false;
		member.isBlocked = false;
	}

	*#callFiles(member: Member, request: FileRequest): Task {
		const { processes } = this.#parts;
		const hasEnded = (): boolean => this.#hasEnded || member.streams.hasEnded;
		const noteProgress = (): void => processes.noteProgress(this.process);
		const savesEarlierWrites = "content" in request && this.#takeUnsaved(member, request.path).length > 0;
		const result = yield* this.#fileCalls.call(request, {
			hasEnded: () => hasEnded() && !savesEarlierWrites,
			noteProgress,
		});
		if (hasEnded()) return;
		if (result === null) return processes.fail(this.process);
		if (result.fileId !== undefined && !this.#fileIds.includes(result.fileId)) this.#fileIds.push(result.fileId);
		this.#append(member, result.reply);
	}

	*#serve(member: Member, call: Call): Task<PlainValue> {
		const isMain = member.number === 0;
		if (call[0] === "stdin") return isMain ? toBase64(yield* this.standard.read()) : "";
		if (call[0] === "cores") return yield* this.#countCores();
		if (!isMain || (call[0] === "spawn" && call[2].length > workersMax)) {
			this.#kill("effect");
			return null;
		}
		switch (call[0]) {
			case "spawn":
				return yield* this.#spawn(call[1], call[2]);
			case "wait":
				return yield* this.#takeNews(member, call[1]);
			case "terminate":
				return this.#terminate(new Set(call[1]));
		}
	}

	/** The main process keeps its own core while it waits. */
	*#countCores(): Task<number> {
		const { ctx, store } = this.#parts;
		while (!this.#hasEnded) {
			const machines = yield* readMachines(store);
			const count = [...liveCores(ctx, machines ?? []).values()].reduce((sum, cores) => sum + cores, 0);
			if (machines !== null) return Math.max(1, Math.min(workersMax, count - 1));
			yield* ctx.sleep(retryUs, retryTimer);
		}
		return 1;
	}

	*#spawn(shared: string, payloads: readonly string[]): Task<number> {
		const { ctx, processes } = this.#parts;
		while (!this.#hasEnded && !processes.hasRoomFor(payloads.length)) yield* ctx.sleep(retryUs, retryTimer);
		const first = this.#memberCount;
		const members = payloads.flatMap((payload) => (this.#hasEnded ? [] : this.#addMember({ shared, payload })));
		if (this.#hasEnded) return first;
		const tasks = members.map(({ number }) => this.#taskOf(number));
		const jobs = processes.start({ commandLine: this.process.commandLine, tasks, fileIds: [], parent: this.process });
		for (const member of members) member.batch = { members, jobs };
		yield* jobs.submitted.wait();
		this.#line.publishProcess(jobs);
		return first;
	}

	*#takeNews(main: Member, timeoutUs: number | null): Task<readonly TaskNews[]> {
		const limit =
			timeoutUs === null
				? undefined
				: { durationUs: Math.ceil(Math.min(Math.max(0, timeoutUs), waitUsMax)), timer: processTimer };
		// Without tasks, it waits only for the time to pass.
		main.isBlocked = this.#members.size > 1 || limit === undefined;
		yield* this.#newsArrived.waitUntil(() => this.#news.length > 0 || this.#hasEnded, limit);
		return this.#removeNews(() => true);
	}

	#terminate(numbers: ReadonlySet<number>): null {
		for (const number of numbers)
			if (number !== 0 && this.#members.has(number)) this.#endTask(required(this.#members.get(number), "a task"));
		this.#removeNews(([number]) => numbers.has(number));
		return null;
	}

	#removeNews(isRemoved: (news: TaskNews) => boolean): readonly TaskNews[] {
		const removed = this.#news.filter(isRemoved);
		this.#news = this.#news.filter((news) => !isRemoved(news));
		for (const news of removed) this.#hold(-lengthOf(news));
		return removed;
	}
}

/** With the object that holds it. */
const lengthOfWrite = ({ content }: UnsavedWrite): number => content.length + 64;

function lengthOf(news: TaskNews): number {
	return news.join().length;
}
