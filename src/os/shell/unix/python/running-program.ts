/**
 * What `python` and `mapreduce` share at their home: the journals of their processes, the limits, stderr and the calls
 * for files.
 */
import type { PlainValue, Task } from "../../../../core/node-api.ts";
import { toBase64 } from "../../../../shared/encoding/base64.ts";
import { oneLine } from "../../../../shared/events/preview.ts";
import { encodeUtf8 } from "../../../common/utf8.ts";
import type { StoreClient } from "../../../database/store-client.ts";
import type { NewTask } from "../../../jobs/assigned/process-client.ts";
import { liveCores, readMachines } from "../../../jobs/machines.ts";
import { killedStatus, type SyncReply, type SyncRequest } from "../../../jobs/python/protocol.ts";
import { type StartInfo, workersMax } from "../../../jobs/python/system-calls.ts";
import { pythonProgram } from "../../../jobs/records.ts";
import { retryTimer, retryUs } from "../cluster-files.ts";
import { baseNameOf } from "../directories.ts";
import type { NewProcess, ProcessTable, ShellProcess } from "../process-table.ts";
import type { RunningLine } from "../running-line.ts";
import type { PythonRun, PythonSource } from "../system.ts";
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

export interface ProgramStart {
	readonly parts: HomeParts;
	readonly fileCalls: FileCallQueue;
	readonly id: string;
	readonly line: RunningLine;
}

export type OwnCall = Extract<Effect, { kind: "call" }>["call"];
export type OwnEffect = Extract<Effect, { kind: "stdout" | "result" | "exit" }>;

const outputBytesMax = 4_194_304;
/** Of the journals and the unread results together. In base64, so 24 MB of data. */
const heldLengthMax = 33_554_432;
const seedsMax = 2_147_483_647;
/** Each program has a range of its own for the results of `os.getpid()`. */
const pidsPerProgram = 1_000;
/** All task records are read with one message, so a long name is cut. */
const taskFileCharsMax = 32;

const killReasons = {
	output: "The program has printed more than 4 MB. Print less, or write its results to files.",
	data: "The program has received more than 24 MB from its input, small files and tasks. Pass less data to and from the pool; a task can read a file by itself.",
	shuffle: "The mappers have printed more than 16 MB together. Print fewer or shorter lines.",
	effect: "The program has written to file descriptor 3, which belongs to the system.",
	repeat: "The process behaved differently when another machine repeated it. This is a bug in Quorate.",
} as const;

export interface Member {
	readonly number: number;
	readonly streams: ProcessStreams;
	/** It waits for a reply that depends on the cluster, so its signs of life are no progress. */
	isBlocked: boolean;
	hasOpenCall: boolean;
	/** By path. */
	readonly unsaved: Map<string, UnsavedWrite[]>;
}

export function homeTask({ parts, id }: ProgramStart, process: number, { main }: PythonSource): NewTask {
	const file = oneLine(baseNameOf(main.path), taskFileCharsMax).toWellFormed();
	const home = { node: parts.ctx.self.name, program: id, process };
	const unused = { argument: 0, firstStep: 0, block: null, near: [], pattern: "", flags: "" };
	return { program: pythonProgram, steps: 1, home, file, ...unused };
}

export abstract class RunningProgram {
	readonly process: ShellProcess;
	readonly standard: StandardStreams;
	status = 0;
	protected readonly start: ProgramStart;
	protected readonly parts: HomeParts;
	/** By number, until they end. */
	protected readonly members = new Map<number, Member>();
	protected memberCount = 0;
	readonly #directory: string;
	readonly #fileIds: string[];
	#heldLength = 0;
	#outputBytes = 0;

	constructor(
		start: ProgramStart,
		run: Pick<PythonRun, "directory" | "input" | "isCaptured"> & Pick<NewProcess, "tasks" | "fileIds">,
	) {
		const { parts, line } = start;
		this.start = start;
		this.parts = parts;
		this.#directory = run.directory;
		this.#fileIds = [...run.fileIds];
		this.process = parts.processes.start({ commandLine: line.command, tasks: run.tasks, fileIds: this.#fileIds });
		this.standard = new StandardStreams(line, this.process.pid, run);
	}

	/** After the end of its process, for whatever reason. Can be repeated. Its machines learn of it with their next reply. */
	close(): void {
		for (const member of this.members.values()) this.#release(member);
		this.members.clear();
	}

	noteMove(process: number, from: string): void {
		this.members.get(process)?.streams.noteMoveFrom(from);
	}

	*sync(request: SyncRequest, machine: string): Task<SyncReply> {
		const member = this.members.get(request.process);
		if (member === undefined || this.hasEnded || !this.isWanted(member)) return null;
		if (!member.isBlocked && request.activity !== "stalled") this.parts.processes.noteProgress(this.process);
		const lines = member.streams.receive(request);
		if (lines === null) this.kill("repeat");
		for (const line of lines ?? []) if (!this.hasEnded && !member.streams.hasEnded) this.#apply(member, line);
		if (!this.hasEnded) this.afterSync(request, machine);
		return this.isWanted(member) ? yield* member.streams.reply(request, machine) : null;
	}

	protected abstract onEffect(member: Member, effect: OwnEffect): void;

	/** False: no machine needs to run it now. */
	protected isWanted(_member: Member): boolean {
		return true;
	}

	protected afterSync(_request: SyncRequest, _machine: string): void {
		// Only mappers report more than their effects.
	}

	/** The calls that any process can make. */
	protected *serve(_member: Member, call: OwnCall): Task<PlainValue> {
		if (call[0] === "stdin") return "";
		if (call[0] === "cores") return yield* this.#countCores();
		this.kill("effect");
		return null;
	}

	protected get hasEnded(): boolean {
		return this.process.outcome.fired;
	}

	protected startChild(tasks: readonly NewTask[]): ShellProcess {
		const parent = this.process;
		return this.parts.processes.start({ commandLine: parent.commandLine, tasks, fileIds: [], parent });
	}

	protected addMember(
		{ argv, main, siblings }: PythonSource,
		role: Pick<StartInfo, "isTerminal" | "task" | "stage">,
	): Member {
		const { ctx } = this.parts;
		const number = this.memberCount++;
		const idle = { isBlocked: false, hasOpenCall: false };
		const member: Member = { number, streams: new ProcessStreams(ctx), unsaved: new Map(), ...idle };
		this.members.set(number, member);
		const start: StartInfo = {
			seed: [ctx.random.below(seedsMax), ctx.random.below(seedsMax)],
			pid: pidsPerProgram * this.process.pid + number,
			argv,
			main: { path: `/${main.path}`, content: toBase64(main.content) },
			siblings,
			directory: `/${this.#directory}`,
			...role,
		};
		this.#append(member, ["start", start]);
		return member;
	}

	protected removeMember(member: Member): void {
		this.hold(-member.streams.journalLength);
		this.#release(member);
		this.members.delete(member.number);
	}

	protected saveUnsaved(member: Member): void {
		const caller = { hasEnded: () => false, noteProgress: () => undefined };
		for (const path of [...member.unsaved.keys()])
			this.parts.ctx.spawn(this.#saveLast({ name: "patch", path, writes: this.#takeUnsaved(member, path) }, caller));
	}

	protected hold(length: number): void {
		this.#heldLength += length;
		if (this.#heldLength > heldLengthMax) this.kill("data");
	}

	/** @returns false if these bytes were too many, and the program is killed */
	protected countOutput(bytes: Uint8Array): boolean {
		this.#outputBytes += bytes.length;
		if (this.#outputBytes > outputBytesMax) this.kill("output");
		return !this.hasEnded;
	}

	protected finish(status: number): void {
		this.status = status;
		this.parts.processes.finish(this.process);
		this.close();
	}

	protected kill(reason: keyof typeof killReasons): void {
		if (this.hasEnded) return;
		this.standard.show(encodeUtf8(`Killed: ${killReasons[reason]}\n`));
		this.finish(killedStatus);
	}

	#append({ streams }: Member, value: Parameters<ProcessStreams["append"]>[0]): void {
		const before = streams.journalLength;
		streams.append(value);
		this.hold(streams.journalLength - before);
	}

	#apply(member: Member, line: string): void {
		const effect = readEffect(line);
		if (effect === null || member.hasOpenCall) this.kill("effect");
		else if (effect.kind === "fileCall" || effect.kind === "call") this.parts.ctx.spawn(this.#answer(member, effect));
		else if (effect.kind === "unsaved") this.#keepUnsaved(member, effect);
		else if ("bytes" in effect && !this.countOutput(effect.bytes)) return;
		else if (effect.kind === "stderr") this.standard.write("stderr", effect.bytes);
		else this.onEffect(member, effect);
	}

	#keepUnsaved({ unsaved }: Member, { path, write }: Extract<Effect, { kind: "unsaved" }>): void {
		const writes = unsaved.get(path) ?? [];
		unsaved.set(path, writes);
		writes.push(write);
		this.hold(lengthOfWrite(write));
	}

	#takeUnsaved({ unsaved }: Member, path: string): readonly UnsavedWrite[] {
		const writes = unsaved.get(path) ?? [];
		unsaved.delete(path);
		for (const write of writes) this.#heldLength -= lengthOfWrite(write);
		return writes;
	}

	#release(member: Member): void {
		member.streams.end();
		this.saveUnsaved(member);
	}

	*#saveLast(request: FileRequest, caller: Caller): Task {
		yield* this.start.fileCalls.call(request, caller);
	}

	*#answer(member: Member, effect: Extract<Effect, { kind: "call" | "fileCall" }>): Task {
		member.hasOpenCall = true;
		member.isBlocked = effect.kind === "fileCall" || effect.call[0] !== "stdin";
		if (effect.kind === "fileCall") yield* this.#callFiles(member, effect.request);
		else this.#append(member, ["ok", yield* this.serve(member, effect.call)]);
		member.hasOpenCall = false;
		member.isBlocked = false;
	}

	*#callFiles(member: Member, request: FileRequest): Task {
		const { processes } = this.parts;
		const hasEnded = (): boolean => this.hasEnded || member.streams.hasEnded;
		const noteProgress = (): void => processes.noteProgress(this.process);
		const savesEarlierWrites = "content" in request && this.#takeUnsaved(member, request.path).length > 0;
		const result = yield* this.start.fileCalls.call(request, {
			hasEnded: () => hasEnded() && !savesEarlierWrites,
			noteProgress,
		});
		if (hasEnded()) return;
		if (result === null) return processes.fail(this.process);
		if (result.fileId !== undefined && !this.#fileIds.includes(result.fileId)) this.#fileIds.push(result.fileId);
		this.#append(member, result.reply);
	}

	/** The main process keeps its own core while it waits. */
	*#countCores(): Task<number> {
		const { ctx, store } = this.parts;
		while (!this.hasEnded) {
			const machines = yield* readMachines(store);
			const count = [...liveCores(ctx, machines ?? []).values()].reduce((sum, cores) => sum + cores, 0);
			if (machines !== null) return Math.max(1, Math.min(workersMax, count - 1));
			yield* ctx.sleep(retryUs, retryTimer);
		}
		return 1;
	}
}

/** With the object that holds it. */
const lengthOfWrite = ({ content }: UnsavedWrite): number => content.length + 64;
