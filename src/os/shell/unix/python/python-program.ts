/** A program that `python` has started: its main process, and the tasks of its pools. */
import type { PlainValue, Task } from "../../../../core/node-api.ts";
import { toBase64 } from "../../../../shared/encoding/base64.ts";
import { required } from "../../../../shared/errors.ts";
import { Condition } from "../../../common/condition.ts";
import { processTimer } from "../../../jobs/python/protocol.ts";
import { type StartInfo, type TaskNews, workersMax } from "../../../jobs/python/system-calls.ts";
import { poolAdvanced } from "../../fact-names.ts";
import { retryTimer, retryUs } from "../cluster-files.ts";
import type { ShellProcess } from "../process-table.ts";
import type { PythonRun } from "../system.ts";
import {
	homeTask,
	type Member,
	type OwnCall,
	type OwnEffect,
	type ProgramStart,
	RunningProgram,
} from "./running-program.ts";

/** An hour. A longer wait returns without news, and is repeated. */
const waitUsMax = 3_600_000_000;

const lengthOf = (news: TaskNews): number => news.join().length;

export class PythonProgram extends RunningProgram {
	readonly #run: PythonRun;
	/** For each task, those that were spawned together with it, and their jobs. */
	readonly #batches = new WeakMap<Member, { readonly members: readonly Member[]; readonly jobs: ShellProcess }>();
	#doneCount = 0;
	#news: TaskNews[] = [];
	readonly #newsArrived: Condition;

	constructor(start: ProgramStart, run: PythonRun) {
		super(start, { ...run, tasks: [homeTask(start, 0, run)], fileIds: [] });
		this.#run = run;
		this.#newsArrived = new Condition(this.parts.ctx);
		this.#addProcess(null);
	}

	override close(): void {
		const hadTasks = this.members.size > 1;
		super.close();
		if (hadTasks) this.#publishPool();
		this.#newsArrived.notify();
	}

	protected onEffect(member: Member, effect: OwnEffect): void {
		if (effect.kind === "result") this.#tell([member.number, effect.text]);
		else if (effect.kind === "stdout") this.standard.write("stdout", effect.bytes);
		else if (member.number === 0) this.finish(effect.status);
		else {
			this.#tell([member.number, effect.status]);
			this.#doneCount++;
			this.#endTask(member);
		}
	}

	protected override *serve(member: Member, call: OwnCall): Task<PlainValue> {
		if (member.number !== 0 || (call[0] === "spawn" && call[2].length > workersMax))
			return yield* super.serve(member, call);
		switch (call[0]) {
			case "stdin":
				return toBase64(yield* this.standard.read());
			case "spawn":
				return yield* this.#spawn(call[1], call[2]);
			case "wait":
				return yield* this.#takeNews(member, call[1]);
			case "terminate":
				return this.#terminate(new Set(call[1]));
			case "cores":
				return yield* super.serve(member, call);
		}
	}

	#addProcess(task: StartInfo["task"]): Member {
		const { input, isCaptured } = this.#run;
		const isTerminal = { stdin: input === null && task === null, stdout: !isCaptured.stdout };
		return this.addMember(this.#run, { isTerminal, task });
	}

	#tell(news: TaskNews): void {
		this.#news.push(news);
		this.hold(lengthOf(news));
		this.#newsArrived.notify();
	}

	#endTask(task: Member): void {
		this.removeMember(task);
		this.#publishPool();
		const batch = this.#batches.get(task);
		if (batch?.members.every(({ streams }) => streams.hasEnded)) this.parts.processes.finish(batch.jobs);
	}

	#publishPool(): void {
		const [taskCount, doneCount] = [this.memberCount - 1, this.#doneCount];
		const stoppedCount = taskCount - doneCount - Math.max(0, this.members.size - 1);
		this.parts.ctx.fact(poolAdvanced, { key: String(this.process.pid), taskCount, doneCount, stoppedCount });
	}

	*#spawn(shared: string, payloads: readonly string[]): Task<number> {
		const { ctx, processes } = this.parts;
		while (!this.hasEnded && !processes.hasRoomFor(payloads.length)) yield* ctx.sleep(retryUs, retryTimer);
		const first = this.memberCount;
		const members = payloads.flatMap((payload) => (this.hasEnded ? [] : this.#addProcess({ shared, payload })));
		if (this.hasEnded) return first;
		const jobs = this.startChild(members.map(({ number }) => homeTask(this.start, number, this.#run)));
		for (const member of members) this.#batches.set(member, { members, jobs });
		this.#publishPool();
		yield* jobs.submitted.wait();
		return first;
	}

	*#takeNews(main: Member, timeoutUs: number | null): Task<readonly TaskNews[]> {
		const limit =
			timeoutUs === null
				? undefined
				: { durationUs: Math.ceil(Math.min(Math.max(0, timeoutUs), waitUsMax)), timer: processTimer };
		// Without tasks, it waits only for the time to pass.
		main.isBlocked = this.members.size > 1 || limit === undefined;
		yield* this.#newsArrived.waitUntil(() => this.#news.length > 0 || this.hasEnded, limit);
		return this.#removeNews(() => true);
	}

	#terminate(numbers: ReadonlySet<number>): null {
		for (const number of numbers)
			if (number !== 0 && this.members.has(number)) this.#endTask(required(this.members.get(number), "a task"));
		this.#removeNews(([number]) => numbers.has(number));
		return null;
	}

	#removeNews(isRemoved: (news: TaskNews) => boolean): readonly TaskNews[] {
		const removed = this.#news.filter(isRemoved);
		this.#news = this.#news.filter((news) => !isRemoved(news));
		for (const news of removed) this.hold(-lengthOf(news));
		return removed;
	}
}
