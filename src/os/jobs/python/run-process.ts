/** Runs a Python process on this machine, as the single step of a job. After a takeover, it begins again. */
import {
	type NodeContext,
	type ProcessPause,
	type ProcessSandbox,
	processFuelPerUs,
	type Task,
} from "../../../core/node-api.ts";
import { toBase64 } from "../../../shared/encoding/base64.ts";
import { Condition } from "../../common/condition.ts";
import { encodeUtf8, joinBytes } from "../../common/utf8.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { readBlock } from "../../files/client/read-block.ts";
import { HomeLink } from "./home-link.ts";
import { type Home, type JournaledReply, processTimer, toAsciiJson } from "./protocol.ts";
import type { ProcessEffect } from "./system-calls.ts";

const retryUs = 250_000;
/** After a crash, the drawing shows a process only for a while after its last report. */
const reportUs = 3_000_000;
const parallelReadsMax = 8;
/** That of a Unix process after SIGKILL. */
export const killedStatus = 137;

/** The home ignores them if the process has exited by itself. */
function lastEffects({ stop }: Extract<ProcessPause, { kind: "end" }>): readonly string[] {
	const lines = stop === null ? [] : [stop.stack.trimEnd(), `Killed: ${stop.message}`].filter((line) => line !== "");
	const printed = lines.map((line): ProcessEffect => ["stderr", toBase64(encodeUtf8(`${line}\n`))]);
	return [...printed, ["exit", killedStatus] satisfies ProcessEffect].map(toAsciiJson);
}

class ProcessAttempt {
	readonly #ctx: NodeContext;
	readonly #store: StoreClient;
	readonly #link: HomeLink;

	constructor(ctx: NodeContext, store: StoreClient, link: HomeLink) {
		this.#ctx = ctx;
		this.#store = store;
		this.#link = link;
	}

	*run(): Task {
		const start = yield* this.#link.readLine();
		if (start === null) return;
		const sandbox = this.#ctx.openProcess();
		yield* this.#compute(sandbox, start);
		sandbox.close();
	}

	*#compute(sandbox: ProcessSandbox, start: string): Task {
		const link = this.#link;
		for (let input: string | null = start; !link.isClosed;) {
			const { effects, fuel, pause } = sandbox.step(input);
			input = null;
			yield* this.#ctx.compute(Math.ceil(fuel / processFuelPerUs));
			// The runtime writes only printable ASCII. The home ends a process that has written anything else.
			yield* link.write(effects.map((effect) => (/[^ -~]/.test(effect) ? "" : effect)));
			if (pause.kind === "end") return yield* link.write(lastEffects(pause));
			if (pause.kind === "sleep") yield* link.sleep(pause.durationUs);
			if (pause.kind === "read") input = yield* this.#readReply();
		}
	}

	/** @returns null if the link is closed */
	*#readReply(): Task<string | null> {
		const line = yield* this.#link.readLine();
		if (line === null) return null;
		const [monoUs, wallUs, reply] = JSON.parse(line) as [number, number, JournaledReply];
		if (reply[0] !== "blocks") return line;
		return JSON.stringify([monoUs, wallUs, ["ok", toBase64(yield* this.#readBlocks(reply[1]))]]);
	}

	/** Incomplete if the link is closed. */
	*#readBlocks(blocks: readonly string[]): Task<Uint8Array> {
		const [ctx, store, link] = [this.#ctx, this.#store, this.#link];
		const contents = blocks.map((): Uint8Array => new Uint8Array());
		const unread = [...blocks.entries()];
		const finished = new Condition(ctx);
		let readerCount = parallelReadsMax;
		function* read(): Task {
			for (let next = unread.shift(); next !== undefined && !link.isClosed; next = unread.shift()) {
				const [index, block] = next;
				const result = yield* readBlock(ctx, store, block);
				link.isStalled = result === null;
				if (result !== null) contents[index] = result.content;
				else {
					yield* ctx.sleep(retryUs, processTimer);
					unread.push(next);
				}
			}
			readerCount--;
			finished.notify();
		}
		for (let count = 0; count < parallelReadsMax; count++) ctx.spawn(read());
		yield* finished.waitUntil(() => readerCount === 0);
		return joinBytes(contents);
	}
}

export interface ProcessJob {
	/** Reads the job's record. */
	isStillMine(): Task<boolean>;
	/** Publishes that the process still has its core. */
	report(): Task<unknown>;
}

/** @returns false if the job belongs to another machine now, or is to move there */
export function* runProcess(
	{ ctx, store }: { readonly ctx: NodeContext; readonly store: StoreClient },
	home: Home,
	job: ProcessJob,
): Task<boolean> {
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
	yield* new ProcessAttempt(ctx, store, link).run();
	yield* link.waitUntilClosed();
	return isMine;
}
