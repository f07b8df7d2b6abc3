/** Runs a Python process on this machine, as the single step of a job. After a takeover, it begins again. */
import { type NodeContext, type ProcessPause, processFuelPerUs, type Task } from "../../../core/node-api.ts";
import { toBase64 } from "../../../shared/encoding/base64.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { type BlockReader, readBlocks, readSplit } from "./block-input.ts";
import { HomeLink } from "./home-link.ts";
import { partitionLines, sortLines } from "./key-lines.ts";
import { type MapOutputs, OutputCollector, successEffect } from "./map-outputs.ts";
import { type Home, type JournaledReply, killedEffects, toAsciiJson } from "./protocol.ts";
import { Shuffle } from "./shuffle.ts";
import type { MapStage, ReduceStage, StartInfo } from "./system-calls.ts";

/** After a crash, the drawing shows a process only for a while after its last report. */
const reportUs = 3_000_000;
/** For each step of the sort. */
const sortUsPerLine = 2;

export interface ProcessMachine {
	readonly ctx: NodeContext;
	readonly store: StoreClient;
	readonly mapOutputs: MapOutputs;
}

type StartLine = readonly [monoUs: number, wallUs: number, readonly ["start", StartInfo]];

function withInput([monoUs, wallUs, [, start]]: StartLine, input: Uint8Array): string {
	return toAsciiJson([monoUs, wallUs, ["start", { ...start, stdin: toBase64(input) }]]);
}

/** The home ignores them if the process has exited by itself. */
function lastEffects({ stop }: Extract<ProcessPause, { kind: "end" }>): readonly string[] {
	return killedEffects(
		stop === null ? [] : [stop.stack.trimEnd(), `Killed: ${stop.message}`].filter((line) => line !== ""),
	);
}

class ProcessAttempt {
	readonly #parts: ProcessMachine & BlockReader;
	readonly #home: Home;
	/** Of a mapper's block. */
	fetchedBytes = 0;

	constructor(parts: ProcessMachine & BlockReader, home: Home) {
		this.#parts = parts;
		this.#home = home;
	}

	*run(): Task {
		const line = yield* this.#parts.link.readLine();
		if (line === null) return;
		const start = JSON.parse(line) as StartLine;
		const [, , [, { stage }]] = start;
		if (stage === undefined) yield* this.#execute(line);
		else if (stage.kind === "map") yield* this.#map(start, stage);
		else yield* this.#reduce(start, stage);
	}

	*#map(start: StartLine, stage: MapStage): Task {
		const { link, mapOutputs } = this.#parts;
		const { content, fetchedBytes } = yield* readSplit(this.#parts, stage);
		this.fetchedBytes = fetchedBytes;
		const collector = new OutputCollector();
		// No line begins in a block that lies within a long one.
		if (content.length === 0 && !stage.isFirst) yield* link.write(collector.filter([successEffect]));
		else yield* this.#execute(withInput(start, content), collector);
		if (collector.state !== "succeeded" || link.isClosed) return;
		const parts = partitionLines(collector.output, stage.partCount);
		mapOutputs.keep(this.#home, parts);
		link.offerOutput(parts.map(({ length }) => length));
	}

	*#reduce(start: StartLine, stage: ReduceStage): Task {
		const { ctx, link } = this.#parts;
		const lines = yield* new Shuffle(ctx, link, this.#home, stage).run();
		const sorting = sortLines(lines);
		while (!link.isClosed) {
			const step = sorting.next();
			if (step.done === true) return yield* this.#execute(withInput(start, step.value));
			yield* ctx.compute(sortUsPerLine * step.value);
		}
	}

	*#execute(start: string, collector?: OutputCollector): Task {
		const { ctx, link } = this.#parts;
		const sandbox = ctx.openProcess();
		for (let input: string | null = start; !link.isClosed;) {
			const { effects, fuel, pause } = sandbox.step(input);
			input = null;
			yield* ctx.compute(Math.ceil(fuel / processFuelPerUs));
			// The runtime writes only printable ASCII. The home ends a process that has written anything else.
			const written = effects.map((effect) => (/[^ -~]/.test(effect) ? "" : effect));
			if (pause.kind === "end") written.push(...lastEffects(pause));
			yield* link.write(collector?.filter(written) ?? written);
			if (pause.kind === "end" || (collector !== undefined && collector.state !== "running")) break;
			if (pause.kind === "sleep") yield* link.sleep(pause.durationUs);
			if (pause.kind === "read") input = yield* this.#readReply();
		}
		sandbox.close();
	}

	/** @returns null if the link is closed */
	*#readReply(): Task<string | null> {
		const line = yield* this.#parts.link.readLine();
		if (line === null) return null;
		const [monoUs, wallUs, reply] = JSON.parse(line) as [number, number, JournaledReply];
		if (reply[0] !== "blocks") return line;
		const { content } = yield* readBlocks(this.#parts, reply[1]);
		return JSON.stringify([monoUs, wallUs, ["ok", toBase64(content)]]);
	}
}

export interface ProcessJob {
	/** Reads the job's record. */
	isStillMine(): Task<boolean>;
	/** Publishes that the process still has its core. */
	report(): Task<unknown>;
}

/** @returns null if the job belongs to another machine now, or is to move there */
export function* runProcess(
	{ ctx, store, mapOutputs }: ProcessMachine,
	home: Home,
	job: ProcessJob,
): Task<{ readonly fetchedBytes: number } | null> {
	let isMine = true;
	let reportedUs = ctx.monoUs();
	const link = new HomeLink(ctx, home, function* () {
		isMine = yield* job.isStillMine();
		return isMine;
	});
	ctx.spawn(
		link.exchange(function* () {
			if (ctx.monoUs() - reportedUs < reportUs) return;
			reportedUs = ctx.monoUs();
			yield* job.report();
		}),
	);
	const attempt = new ProcessAttempt({ ctx, store, mapOutputs, link }, home);
	yield* attempt.run();
	yield* link.waitUntilClosed();
	return isMine ? { fetchedBytes: attempt.fetchedBytes } : null;
}
