/** The commands for jobs: run, ps, kill, move. */
import type { Task } from "../../../core/node-api.ts";
import type { JobResult, JobsClient } from "../../jobs/client.ts";
import { programs } from "../../jobs/programs.ts";
import { isOver, type JobRecord } from "../../jobs/records.ts";
import { type Answer, bad, type Command, good } from "./command.ts";

const usages = [...programs.values()].map(({ usage }) => usage).join("; ");

function line({ id, program, argument, state, done, steps, answer }: JobRecord): string {
	const how = state === "running" ? `running, ${Math.floor((100 * done) / Math.max(1, steps))} %` : state;
	return `${id.padStart(3)}  ${program} ${argument}  ${how}${answer === null ? "" : `  ${answer}`}`;
}

function idOf(text: string | undefined): string | null {
	return text !== undefined && /^\d{1,6}$/.test(text) ? String(Number(text)) : null;
}

export class JobCommands {
	readonly #jobs: JobsClient;
	readonly #patienceUs: number;

	/** @param patienceUs how long `run` waits for the answer; the job then continues without it */
	constructor(jobs: JobsClient, patienceUs: number) {
		this.#jobs = jobs;
		this.#patienceUs = patienceUs;
	}

	commands(): readonly Command[] {
		return [
			{ word: "run", usage: "PROGRAM N", means: usages, argumentsMax: 2, run: (given) => this.#run(given) },
			{ word: "ps", usage: "", means: "list the jobs and their progress", argumentsMax: 0, run: () => this.#list() },
			{ word: "kill", usage: "JOB", means: "stop a job", argumentsMax: 1, run: ([id]) => this.#kill(idOf(id)) },
			{
				word: "move",
				usage: "JOB NODE",
				means: "continue a job on another node",
				argumentsMax: 2,
				run: ([id, machine]) => this.#move(idOf(id), machine),
			},
		];
	}

	#run([name, argument]: readonly string[]): Answer | Task<Answer> {
		if (name === undefined) return bad(`no program given; programs: ${usages}`);
		if (argument !== undefined && !/^\d{1,15}$/.test(argument))
			return bad(`${argument.slice(0, 40)} is no whole number`);
		return this.#submitAndWait(name, Number(argument ?? "0"));
	}

	*#submitAndWait(name: string, argument: number): Task<Answer> {
		const submitted = yield* this.#jobs.submit(name, argument);
		if (!submitted.ok) return bad(submitted.why);
		const ended = yield* this.#jobs.wait(submitted.value, this.#patienceUs);
		if (!ended.ok) return bad(`job ${submitted.value} continues; ${ended.why}`);
		const { id, state, answer, done, steps } = ended.value;
		if (!isOver(ended.value))
			return good(`job ${id} is still running (${done} of ${steps} steps); ps shows its progress`);
		return state === "done" ? good(answer ?? "") : bad(`job ${id}: ${answer ?? state}`);
	}

	*#list(): Task<Answer> {
		const jobs = yield* this.#jobs.list();
		if (!jobs.ok) return bad(jobs.why);
		return good(jobs.value.length === 0 ? "no jobs" : jobs.value.map(line).join("\n"));
	}

	#kill(id: string | null): Answer | Task<Answer> {
		return id === null
			? bad("no job number given; usage: kill JOB; ps lists the jobs")
			: this.#toAnswer(this.#jobs.kill(id), () => `job ${id} was stopped`);
	}

	#move(id: string | null, machine: string | undefined): Answer | Task<Answer> {
		if (id === null || machine === undefined) return bad("usage: move JOB NODE");
		return this.#toAnswer(this.#jobs.migrate(id, machine), () => `job ${id} continues on ${machine}`);
	}

	*#toAnswer(act: Task<JobResult<JobRecord>>, describe: () => string): Task<Answer> {
		const result = yield* act;
		return result.ok ? good(describe()) : bad(result.why);
	}
}
