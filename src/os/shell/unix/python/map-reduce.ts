/**
 * The coordinator of one `mapreduce`. Mappers and reducers are Python processes, so a repeat prints no line twice and
 * gives the same output. A mapper's journal stays after its exit, because its output can be lost with its machine.
 * See jobs/python/shuffle-protocol.ts.
 */
import type { Task } from "../../../../core/node-api.ts";
import { readBase64 } from "../../../../shared/encoding/base64.ts";
import { required } from "../../../../shared/errors.ts";
import type { FactValue } from "../../../../shared/fact.ts";
import { Condition } from "../../../common/condition.ts";
import { encodeUtf8, joinBytes } from "../../../common/utf8.ts";
import type { Whereabouts } from "../../../files/contract.ts";
import type { NewTask } from "../../../jobs/assigned/process-client.ts";
import { withLineEnd } from "../../../jobs/python/key-lines.ts";
import { holdUs, processTimer, replyTimeoutUs, type SyncRequest } from "../../../jobs/python/protocol.ts";
import {
	type FetchReply,
	type FetchRequest,
	fetchMessage,
	type LocateReply,
	type LocateRequest,
} from "../../../jobs/python/shuffle-protocol.ts";
import type { MapStage, StartInfo } from "../../../jobs/python/system-calls.ts";
import { mapProgram, reduceProgram } from "../../../jobs/records.ts";
import { mapOutputsLost, mapReduceAdvanced } from "../../fact-names.ts";
import type { ShellProcess } from "../process-table.ts";
import type { MapReduceRun, PythonSource } from "../system.ts";
import { homeTask, type Member, type OwnEffect, type ProgramStart, RunningProgram } from "./running-program.ts";

/** Of all mappers together. One reducer may get all of it. */
const shuffleBytesMax = 16_777_216;
/** After so many losses of one output, the network is too poor for the shuffle. */
const lossesMax = 10;

type Phase = FactValue<typeof mapReduceAdvanced>["phase"];

interface StageTask {
	readonly member: Member;
	readonly job: NewTask;
	/** Completes the sentence "mapreduce: ...". */
	readonly failure: string;
	/** Its traceback, which is shown at its exit. */
	readonly lastWords: Uint8Array[];
}

interface Mapper extends StageTask {
	/** The machine that has its output. Null while it runs. */
	holder: string | null;
	/** The size of each part of its output. */
	partBytes: readonly number[];
	lossCount: number;
}

interface Reducer extends StageTask {
	readonly output: Uint8Array[];
}

/** One for each block. An empty file has one too, because a mapper can print without any input. */
function splitsOf(start: ProgramStart, { files, partCount, mapper }: MapReduceRun, places: readonly Whereabouts[]) {
	const splits = places.flatMap(({ blocks }, fileIndex) => {
		const { name, path } = required(files[fileIndex], "a file of mapreduce");
		return (blocks.length === 0 ? [undefined] : blocks).map((placed, index) => {
			const names = blocks.slice(index).map(({ block }) => block);
			const stage: MapStage = { kind: "map", path: `/${path}`, blocks: names, isFirst: index === 0, partCount };
			return { placed, stage, input: blocks.length > 1 ? `block ${index + 1} of ${name}` : name };
		});
	});
	return splits.map(({ placed, ...split }, number) => {
		const near = placed?.places.map(({ machine }) => machine) ?? [];
		const block = { block: placed?.block ?? null, argument: placed?.bytes ?? 0, near };
		return { ...split, job: { ...homeTask(start, number, mapper), program: mapProgram, ...block } };
	});
}

export class MapReduce extends RunningProgram {
	readonly #run: MapReduceRun;
	/** Their members are numbered from 0, and those of the reducers follow. */
	readonly #mappers: readonly Mapper[];
	#reducers: readonly Reducer[] = [];
	#reducerJobs: ShellProcess | null = null;
	/** The jobs of mappers that run again. */
	#repeats: readonly { readonly mappers: readonly Mapper[]; readonly jobs: ShellProcess }[] = [];
	readonly #holdersChanged: Condition;
	#phase: Phase = "map";
	#reducedCount = 0;

	/** @param places of `run.files` */
	constructor(start: ProgramStart, run: MapReduceRun, places: readonly Whereabouts[]) {
		const splits = splitsOf(start, run, places);
		const tasks = splits.map(({ job }) => job);
		super(start, { ...run, input: new Uint8Array(), tasks, fileIds: places.map(({ id }) => id) });
		this.#run = run;
		this.#holdersChanged = new Condition(this.parts.ctx);
		this.#mappers = splits.map(({ stage, job, input }) => ({
			...this.#addTask(run.mapper, stage, `failed on ${input}`),
			job,
			holder: null,
			partBytes: [],
			lossCount: 0,
		}));
		this.#publish();
	}

	override close(): void {
		super.close();
		this.#holdersChanged.notify();
		const isDone = this.#reducedCount > 0 && this.#reducedCount === this.#reducers.length;
		const phase = this.status !== 0 ? "failed" : isDone ? "done" : "stopped";
		if (phase === this.#phase) return;
		this.#phase = phase;
		this.#publish();
	}

	/** Holds the request until all those outputs exist. */
	*locate({ maps }: LocateRequest): Task<LocateReply> {
		const holders = (): readonly (string | null)[] => maps.map((map) => this.#mappers[map]?.holder ?? null);
		const isComplete = (): boolean => this.hasEnded || !holders().includes(null);
		yield* this.#holdersChanged.waitUntil(isComplete, { durationUs: holdUs, timer: processTimer });
		return this.hasEnded ? null : holders();
	}

	*relay(request: FetchRequest): Task<FetchReply> {
		const { holder, maps } = request;
		const lossCounts = this.#mappers.map(({ lossCount }) => lossCount);
		const options = { timeoutUs: replyTimeoutUs };
		const result = yield* this.parts.ctx.call<FetchReply>(holder, fetchMessage, request, options);
		const reply: FetchReply = result.ok ? result.body : { kind: "lost", maps };
		if (reply.kind === "piece" || this.hasEnded) return reply;
		// Several reducers notice the same loss.
		const isNewlyLost = (mapper: Mapper, map: number): boolean =>
			reply.maps.includes(map) && mapper.holder === holder && mapper.lossCount === lossCounts[map];
		this.#repeat(this.#mappers.filter(isNewlyLost), holder);
		return reply;
	}

	protected override isWanted({ number }: Member): boolean {
		return (this.#mappers[number]?.holder ?? null) === null;
	}

	protected override afterSync({ process, partBytes }: SyncRequest, machine: string): void {
		const mapper = this.#mappers[process];
		if (mapper === undefined || partBytes === undefined) return;
		mapper.holder = machine;
		mapper.partBytes = partBytes;
		this.#holdersChanged.notify();
		const isMapped = ({ holder }: Mapper): boolean => holder !== null;
		const { done = [], open = [] } = Object.groupBy(this.#repeats, ({ mappers }) =>
			mappers.every(isMapped) ? "done" : "open",
		);
		this.#repeats = open;
		for (const { jobs } of done) this.parts.processes.finish(jobs);
		const sizes = this.#mappers.flatMap((each) => each.partBytes);
		if (sizes.reduce((sum, size) => sum + size, 0) > shuffleBytesMax) this.kill("shuffle");
		else if (this.#phase === "map" && this.#mappers.every(isMapped)) this.#startReducers();
		if (!this.hasEnded) this.#publish();
	}

	protected onEffect(member: Member, effect: OwnEffect): void {
		const reducer = this.#reducers[member.number - this.#mappers.length];
		const task = reducer ?? required(this.#mappers[member.number], "the task of a process");
		if (effect.kind === "exit") this.#onExit(task, effect.status);
		else if (effect.kind === "result") this.#keep(task.lastWords, readBase64(effect.text));
		else if (reducer === undefined) this.kill("effect");
		else reducer.output.push(effect.bytes);
	}

	#keep(pieces: Uint8Array[], bytes: Uint8Array | null): void {
		if (bytes === null) this.kill("effect");
		else if (this.countOutput(bytes)) pieces.push(bytes);
	}

	#addTask(source: PythonSource, stage: NonNullable<StartInfo["stage"]>, failure: string): Omit<StageTask, "job"> {
		const member = this.addMember(source, { isTerminal: { stdin: false, stdout: false }, task: null, stage });
		return { member, failure: `${source.argv[0]} ${failure}`, lastWords: [] };
	}

	/** As in `mapper | sort | reducer`, a reducer gets an empty input only if no mapper has printed anything. */
	#startReducers(): void {
		const { reducer: source, partCount } = this.#run;
		const parts = Array.from({ length: partCount }, (_, part) => ({
			part,
			maps: this.#mappers.flatMap(({ partBytes }, map) => (partBytes[part] === 0 ? [] : map)),
		}));
		const filled = parts.filter(({ maps }) => maps.length > 0);
		const used = filled.length === 0 ? parts.slice(0, 1) : filled;
		this.#phase = "reduce";
		this.#reducers = used.map(({ part, maps }, reducer) => {
			const stage = { kind: "reduce", pid: this.process.pid, reducer, part, maps } as const;
			const task = this.#addTask(source, stage, `failed as reducer ${reducer + 1} of ${used.length}`);
			return {
				...task,
				job: { ...homeTask(this.start, task.member.number, source), program: reduceProgram },
				output: [],
			};
		});
		if (!this.hasEnded) this.#reducerJobs = this.startChild(this.#reducers.map(({ job }) => job));
	}

	#onExit({ member, failure, lastWords }: StageTask, status: number): void {
		if (status !== 0) this.standard.write("stderr", encodeUtf8(`mapreduce: ${failure}\n`));
		if (lastWords.length > 0) this.standard.write("stderr", joinBytes(lastWords.splice(0)));
		if (status !== 0) this.finish(status);
		else if (member.number < this.#mappers.length) this.saveUnsaved(member);
		else this.#onReduced(member);
	}

	#onReduced(member: Member): void {
		this.removeMember(member);
		if (++this.#reducedCount < this.#reducers.length) {
			this.#publish();
			return;
		}
		const outputs = this.#reducers.map(({ output }) => joinBytes(output)).filter(({ length }) => length > 0);
		const last = outputs.pop();
		if (last !== undefined) this.standard.write("stdout", joinBytes([...outputs.map(withLineEnd), last]));
		this.parts.processes.finish(required(this.#reducerJobs, "the jobs of the reducers"));
		this.finish(0);
	}

	#repeat(mappers: readonly Mapper[], machine: string): void {
		if (mappers.length === 0) return;
		for (const mapper of mappers) {
			mapper.holder = null;
			mapper.lossCount++;
		}
		if (mappers.some(({ lossCount }) => lossCount > lossesMax)) {
			this.parts.processes.fail(this.process);
			return;
		}
		const { pid } = this.process;
		const blocks = mappers.map(({ job }) => job.block);
		this.parts.ctx.fact(mapOutputsLost, { key: `${pid} ${machine}`, pid, machine, blocks });
		// The placer learns of a crash later than the shuffle does.
		const nearOf = ({ near }: NewTask): readonly string[] => near.filter((other) => other !== machine);
		const handover = { from: machine, to: null, reason: "takeover" } as const;
		const tasks = mappers.map(({ job }) => ({ ...job, near: nearOf(job), handover }));
		this.#repeats = [...this.#repeats, { mappers, jobs: this.startChild(tasks) }];
		this.#publish();
	}

	#publish(): void {
		const { pid } = this.process;
		this.parts.ctx.fact(mapReduceAdvanced, {
			key: String(pid),
			pid,
			mapper: this.#run.mapper.main.path,
			reducer: this.#run.reducer.main.path,
			phase: this.#phase,
			mapCount: this.#mappers.length,
			mappedCount: this.#mappers.filter(({ holder }) => holder !== null).length,
			reducerCount: this.#reducers.length,
			reducedCount: this.#reducedCount,
		});
	}
}
