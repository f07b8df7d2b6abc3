/**
 * Lets a group whose algorithm assumes reliable FIFO links and no crashes continue after a repair. Members count their
 * messages, and one that waits long compares its counts with the others. After a lost message or a restart, they
 * discard the algorithm's state and begin a new epoch. A member resumes only when it has heard from all others in that
 * epoch, so nothing of an earlier one is still in use, and the group stays blocked while a member is unreachable.
 */

import type { Message, NodeContext, PlainValue, Service, Task } from "../../../core/node-api.ts";
import { is, type SchemaType } from "../../../shared/encoding/value-schema.ts";
import { usPerSecond } from "../../../shared/units.ts";
import type { Group } from "./group.ts";

export const recoveryNames = (service: string) =>
	({ status: `${service}.status`, timer: `${service}.compare`, epoch: `${service}.epoch` }) as const;

const periodUs = usPerSecond;

/** The epoch is null while a restarted member does not know it. `sent` counts the messages to the receiver in it. */
type Status = { readonly epoch: number | null; readonly sent: number };

export interface RecoveryPort {
	/** Identifies the member's present wait, or null. */
	currentWait(): number | null;
	/** Whether the member uses something exclusively, and so cannot leave its epoch yet. */
	isBusy(): boolean;
	/** Discards the algorithm's state. */
	reset(): void;
	/** All members have reset. */
	resume(): void;
}

/** The fields of `inspect()` that stories read. */
export const recoveryInspection = { recoveryWaitsFor: is.optional(is.list(is.string)) };

export class Recovery {
	readonly #ctx: NodeContext;
	readonly #port: RecoveryPort;
	readonly #names: ReturnType<typeof recoveryNames>;
	readonly #others: readonly string[];
	#epoch: number | null;
	/** The members that are not known to be in this epoch. */
	#awaited: Set<string>;
	#highestEpoch = 0;
	readonly #sent = new Map<string, number>();
	readonly #received = new Map<string, number>();

	constructor(ctx: NodeContext, service: string, group: Group, port: RecoveryPort) {
		this.#ctx = ctx;
		this.#port = port;
		this.#names = recoveryNames(service);
		this.#others = group.names.filter((name) => name !== ctx.self.name);
		this.#epoch = ctx.incarnation === 1 ? 0 : null;
		this.#awaited = new Set(this.#epoch === null ? this.#others : []);
	}

	get isReady(): boolean {
		return this.#awaited.size === 0;
	}

	inspect(): SchemaType<typeof recoveryInspection> {
		return this.isReady ? {} : { recoveryWaitsFor: [...this.#awaited] };
	}

	get on(): NonNullable<Service["on"]> {
		const answer = (message: Message<Status>): void => {
			if (message.copy > 0 || this.#port.isBusy()) return;
			this.#compare(message.from, message.body);
			this.#ctx.reply(message, this.#statusFor(message.from));
		};
		return { [this.#names.status]: answer };
	}

	boot(): void {
		let previousWait: number | null = null;
		this.#ctx.every(periodUs, this.#names.timer, () => {
			const wait = this.#port.currentWait();
			if (!this.isReady || (wait !== null && wait === previousWait)) this.#pollAll();
			previousWait = wait;
		});
		if (!this.isReady) this.#pollAll();
	}

	send(to: string, name: string, body: PlainValue): void {
		this.#sent.set(to, (this.#sent.get(to) ?? 0) + 1);
		this.#ctx.send(to, name, body);
	}

	/** Counts a message of the algorithm. @returns false if it must be ignored */
	accepts({ from, copy }: Message<unknown>): boolean {
		if (copy > 0 || this.#epoch === null || this.#awaited.has(from)) return false;
		this.#received.set(from, (this.#received.get(from) ?? 0) + 1);
		return true;
	}

	#statusFor(member: string): Status {
		return { epoch: this.#epoch, sent: this.#sent.get(member) ?? 0 };
	}

	#pollAll(): void {
		for (const member of this.#others) this.#ctx.spawn(this.#poll(member));
	}

	*#poll(member: string): Task {
		const answer = yield* this.#ctx.call<Status>(member, this.#names.status, this.#statusFor(member), {
			timeoutUs: periodUs,
		});
		if (answer.ok && !this.#port.isBusy()) this.#compare(member, answer.body);
	}

	#compare(member: string, { epoch, sent }: Status): void {
		this.#highestEpoch = Math.max(this.#highestEpoch, epoch ?? 0);
		if (this.#epoch === null) {
			if (this.#awaited.delete(member) && this.isReady) this.#enter(this.#highestEpoch + 1);
			return;
		}
		if (epoch === null || epoch < this.#epoch) return;
		if (epoch > this.#epoch) this.#enter(epoch);
		if (sent !== (this.#received.get(member) ?? 0)) this.#enter(epoch + 1);
		else if (this.#awaited.delete(member) && this.isReady) {
			this.#ctx.measure(this.#names.epoch, epoch);
			this.#port.resume();
		}
	}

	#enter(epoch: number): void {
		this.#epoch = epoch;
		this.#awaited = new Set(this.#others);
		this.#sent.clear();
		this.#received.clear();
		this.#port.reset();
		this.#pollAll();
	}
}
