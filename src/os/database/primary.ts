/**
 * A server's time as the primary of one epoch. It sends its log to the replicas, keeps the in-sync set, and tells when
 * enough replicas have an entry.
 *
 * With `acknowledge: in-sync`, every member of the set that the monitor has stored has every committed entry. So a write
 * waits for a replica from before it is proposed for the set until the monitor has confirmed its removal.
 *
 * @source Lin, Yang, Zhang and Zhou, PacificA: Replication in Log-Based Distributed Storage Systems (2008)
 */
import type { NodeContext, Signal, Task, Timer } from "../../core/node-api.ts";
import { encode, type PlainValue } from "../../shared/codec.ts";
import { required } from "../../shared/errors.ts";
import type { Layout, ServerConfig } from "./config.ts";
import { commonLength, entryAppended, entrySlots, fullCopy, shownValueLength, type View } from "./fact-names.ts";
import type { LocalCopy } from "./local-copy.ts";
import {
	type Ack,
	type Answer,
	type Append,
	appendMessage,
	batchBytesMax,
	type Command,
	type CopyPart,
	copyMessage,
	inSyncMessage,
	type Proposal,
} from "./protocol.ts";
import { keysOf } from "./shard-state.ts";

export const heartbeatTimer = "db.heartbeat";
/** At each heartbeat, the most entries that a replica has not confirmed, of those that have confirmed any append. */
export const lagMeasure = "db.lag";

const entriesPerAppend = 50;
const keysPerCopyPart = 20;
const waitingMax = 1_000;

/** What the primary needs from its server. */
export interface Host {
	readonly ctx: NodeContext;
	readonly config: ServerConfig;
	readonly layout: Layout;
	readonly copy: LocalCopy;
	/** Takes over a view if it is newer, which can end the primary's time. */
	adopt(view: View): void;
	/** Trims the log, and publishes what has changed. */
	settle(): void;
}

/** Times are on the primary's monotonic clock. */
interface Follower {
	readonly name: string;
	/** The last entry that was sent to it, and the last that it has confirmed. */
	sent: number;
	stored: number;
	/** The latest round that it has confirmed. */
	round: number;
	/** Rejections of rounds up to this one have been dealt with. */
	resentRound: number;
	heardUs: number;
	/** When the latest append was sent after which it had the whole log. */
	currentUs: number;
	/** Set while it joins the in-sync set: the entry from which writes have waited for it. */
	joinIndex: number | null;
	isCopying: boolean;
}

/** The first items that fit in a message, and at least one. */
export function takeBatch<Item extends PlainValue>(items: readonly Item[], countMax: number): readonly Item[] {
	const first = items.slice(0, countMax);
	let bytes = 0;
	return first.filter((item, index) => {
		if (first.length > 1) bytes += encode(item).length;
		return index === 0 || bytes <= batchBytesMax;
	});
}

function describeWrite(command: Command): { readonly about: string | null; readonly value: string | null } {
	if (command.kind !== "write") return { about: null, value: null };
	const value = command.transaction.run.find((operation) => operation.do === "put")?.value;
	const isShown = typeof value === "string" || typeof value === "number";
	return {
		about: keysOf(command.transaction)[0] ?? null,
		value: isShown ? `${value}`.slice(0, shownValueLength) : null,
	};
}

export class Primary {
	readonly #host: Host;
	readonly #epoch: number;
	readonly #followers: readonly Follower[];
	readonly #heartbeat: Timer;
	readonly #waiting: { readonly index: number; readonly round: number; readonly done: Signal<boolean> }[] = [];
	#round = 0;
	#committed: number;
	#isActive = true;
	#hasRefused = false;

	constructor(host: Host) {
		const { ctx, config, layout, copy } = host;
		const { log, view } = copy;
		this.#host = host;
		this.#epoch = view.epoch;
		this.#committed = log.start;
		const replicas = layout.serversOf(config.shard).filter((name) => name !== ctx.self.name);
		this.#followers = replicas.map((name) => ({
			name,
			sent: log.last.index,
			stored: 0,
			round: 0,
			resentRound: 0,
			heardUs: Number.NEGATIVE_INFINITY,
			currentUs: view.inSync.includes(name) ? ctx.monoUs() : Number.NEGATIVE_INFINITY,
			joinIndex: null,
			isCopying: false,
		}));
		this.#heartbeat = ctx.every(config.periodUs, heartbeatTimer, () => this.#beat());
		if (replicas.length === 0) this.#heartbeat.cancel();
	}

	start(): void {
		const { log } = this.#host.copy;
		log.applyUpTo(log.last.index);
		if (this.#epoch > 1 && log.last.epoch < this.#epoch) this.append({ kind: "epoch" });
		else this.#broadcast();
	}

	stop(): void {
		this.#isActive = false;
		this.#heartbeat.cancel();
		for (const { done } of this.#waiting.splice(0)) done.fire(false);
	}

	get isActive(): boolean {
		return this.#isActive;
	}

	get committed(): number {
		return this.#committed;
	}

	/** The log must keep the entries after this one: they may yet be dropped, or a full copy is to be continued. */
	get trimLimit(): number {
		return this.#followers.some(({ isCopying }) => isCopying) ? 0 : this.#committed;
	}

	get isRefusing(): boolean {
		return this.#hasRefused;
	}

	get isBusy(): boolean {
		return this.#waiting.length >= waitingMax;
	}

	/** @source Redis, `min-replicas-to-write` and `min-replicas-max-lag` */
	admitsWrite(): boolean {
		const answering = this.#followers.filter(({ heardUs }) => this.#isRecent(heardUs));
		this.#hasRefused = answering.length < this.#host.config.replicasMin;
		return !this.#hasRefused;
	}

	#isRecent(atUs: number): boolean {
		return this.#host.ctx.monoUs() - atUs <= this.#host.config.replicaTimeoutUs;
	}

	/** Logs the command, applies it and sends it to the replicas. @returns the answer to a write */
	append(command: Command): Answer | null {
		const { ctx, copy } = this.#host;
		const epoch = this.#epoch;
		copy.merge(copy.log.last, [{ epoch, command }]);
		const { index } = copy.log.last;
		const answer = copy.log.applyUpTo(index);
		ctx.fact(entryAppended, {
			key: `${index % entrySlots}`,
			epoch,
			index,
			kind: command.kind,
			...describeWrite(command),
		});
		this.#broadcast();
		return answer;
	}

	/** Waits until enough replicas have the present log. @returns false if the server is no longer the primary */
	commit(): Task<boolean> {
		return this.#waitFor(0);
	}

	/** As `commit`, but these replicas must also confirm from now on that they have not seen a newer epoch. */
	confirm(): Task<boolean> {
		this.#broadcast();
		return this.#waitFor(this.#round);
	}

	*#waitFor(round: number): Task<boolean> {
		const { index } = this.#host.copy.log.last;
		if (!this.#isActive || this.#isConfirmed(index, round)) return this.#isActive;
		const done = this.#host.ctx.signal<boolean>();
		this.#waiting.push({ index, round, done });
		return yield* done.wait();
	}

	#isConfirmed(index: number, round: number): boolean {
		const { config, copy } = this.#host;
		const hasConfirmed = (follower: Follower): boolean => follower.stored >= index && follower.round >= round;
		const isAwaited = ({ name, joinIndex }: Follower): boolean =>
			joinIndex !== null || copy.view.inSync.includes(name) || copy.proposed?.includes(name) === true;
		switch (config.acknowledge) {
			case "primary":
				return true;
			case "one-replica":
				return this.#followers.length === 0 || this.#followers.some(hasConfirmed);
			case "in-sync":
				return this.#followers.filter(isAwaited).every(hasConfirmed);
		}
	}

	/** Call it after anything that can confirm an entry, including a change of the in-sync set. */
	advance(): void {
		const lengths = [this.#host.copy.log.last.index, ...this.#followers.map(({ stored }) => stored)];
		this.#committed = Math.max(this.#committed, ...lengths.filter((index) => this.#isConfirmed(index, 0)));
		const blocked = this.#waiting.findIndex(({ index, round }) => !this.#isConfirmed(index, round));
		for (const { done } of this.#waiting.splice(0, blocked < 0 ? this.#waiting.length : blocked)) done.fire(true);
		this.#host.settle();
	}

	#beat(): void {
		const { ctx, copy } = this.#host;
		const lags = this.#followers.filter(({ round }) => round > 0).map(({ stored }) => copy.log.last.index - stored);
		if (lags.length > 0) ctx.measure(lagMeasure, Math.max(...lags));
		this.#reviewInSync();
		this.#broadcast();
	}

	#broadcast(): void {
		if (!this.#isActive) return;
		this.#round++;
		this.advance();
		for (const follower of this.#followers) if (!follower.isCopying) this.#send(follower);
	}

	/** Sends all that the follower has not been sent, without waiting for its answers. */
	#send(follower: Follower): void {
		const { ctx, config, copy } = this.#host;
		const { log, view } = copy;
		const stamp = { incarnation: ctx.incarnation, round: this.#round, sentUs: ctx.monoUs() };
		const length = log.last.index;
		const visible = config.confirmReads ? this.#committed : length;
		follower.sent = Math.max(follower.sent, log.start);
		do {
			const after = log.positionAt(follower.sent);
			const entries = takeBatch(log.entriesAfter(follower.sent), entriesPerAppend);
			ctx.send(follower.name, appendMessage, { view, stamp, after, entries, length, visible } satisfies Append);
			follower.sent += entries.length;
		} while (follower.sent < length);
	}

	onAck(from: string, ack: Ack): void {
		const { ctx } = this.#host;
		const { round, incarnation, sentUs } = ack.stamp;
		const follower = this.#followers.find(({ name }) => name === from);
		if (follower === undefined || ack.view.epoch !== this.#epoch || incarnation !== ctx.incarnation) return;
		follower.heardUs = ctx.monoUs();
		if (this.#hasRefused) this.admitsWrite();
		if (ack.kind === "stored") {
			follower.stored = Math.max(follower.stored, ack.index);
			follower.round = Math.max(follower.round, round);
			if (ack.isCurrent) follower.currentUs = Math.max(follower.currentUs, sentUs);
		} else if (round > follower.resentRound && round >= follower.round && !follower.isCopying)
			this.#resend(follower, ack);
		this.advance();
	}

	#resend(follower: Follower, { history, start }: Extract<Ack, { kind: "rejected" }>): void {
		const { ctx, copy } = this.#host;
		follower.sent = commonLength(history, copy.log.history);
		follower.stored = Math.min(follower.stored, follower.sent);
		follower.resentRound = this.#round++;
		if (follower.sent >= Math.max(start, copy.log.start)) this.#send(follower);
		else ctx.spawn(this.#sendCopy(follower));
	}

	/** After a failure, the follower's next rejection starts the copy again. */
	*#sendCopy(follower: Follower): Task {
		const { ctx, config, copy } = this.#host;
		const { history, start, snapshotKeyCount: keys } = copy.log;
		const whole = encode(copy.log.snapshot());
		const count = Math.max(Math.ceil(whole.length / batchBytesMax), Math.ceil(keys / keysPerCopyPart));
		const partBytes = Math.ceil(whole.length / count);
		const shared = { id: `${ctx.incarnation}.${this.#round}`, count, keys: keys / count, history };
		const workUs = Math.ceil(shared.keys * config.copyWorkUs);
		follower.isCopying = true;
		ctx.fact(fullCopy, { key: follower.name, state: "started", keys });
		let index = 0;
		for (; index < count; index++) {
			if (workUs > 0) yield* ctx.compute(workUs);
			if (!this.#isActive) break;
			const bytes = whole.subarray(index * partBytes, (index + 1) * partBytes);
			const part: CopyPart = { ...shared, view: copy.view, index, bytes };
			const timeoutUs = 2 * (config.replicaTimeoutUs + workUs);
			const taken = yield* ctx.call<boolean>(follower.name, copyMessage, part, { timeoutUs });
			if (!taken.ok || !taken.body) break;
			follower.heardUs = ctx.monoUs();
		}
		follower.isCopying = false;
		ctx.fact(fullCopy, { key: follower.name, state: index === count ? "finished" : "failed", keys });
		if (index < count || !this.#isActive) return;
		follower.sent = start;
		this.#send(follower);
	}

	/** Without a monitor, the set never changes. */
	#reviewInSync(): void {
		const { ctx, copy, layout } = this.#host;
		if (layout.monitor === null) return;
		const { inSync } = copy.view;
		const members = [ctx.self.name];
		for (const follower of this.#followers) {
			const keepsUp = this.#isRecent(follower.currentUs);
			const isMember = inSync.includes(follower.name);
			follower.joinIndex = keepsUp && !isMember ? (follower.joinIndex ?? copy.log.last.index) : null;
			if (keepsUp && (isMember || follower.stored >= required(follower.joinIndex, "the index of a joining replica")))
				members.push(follower.name);
		}
		const isChanged = members.length !== inSync.length || members.some((name) => !inSync.includes(name));
		// One proposal for each version of the view, so that a late one cannot undo a newer one.
		if (copy.proposed === null && isChanged) copy.propose(members);
		if (copy.proposed !== null) ctx.spawn(this.#propose(layout.monitor, copy.proposed));
	}

	*#propose(monitor: string, inSync: readonly string[]): Task {
		const { ctx, config, copy } = this.#host;
		const proposal: Proposal = { shard: config.shard, view: copy.view, inSync };
		const answer = yield* ctx.call<View>(monitor, inSyncMessage, proposal, { timeoutUs: config.replicaTimeoutUs });
		if (answer.ok) this.#host.adopt(answer.body);
	}
}
