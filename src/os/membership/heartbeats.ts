/**
 * Failure detection with heartbeats. Each member sends heartbeats to all others, and a member without heartbeats for
 * too long is suspected. The limit is a fixed time, or follows from the earlier intervals (phi).
 */
import type { Alarm, Inspection, Message, NodeContext } from "../../core/node-api.ts";
import { asMap, type PlainValue } from "../../shared/encoding/plain-value.ts";
import type { Group } from "../common/group/group.ts";
import type { MembershipConfig } from "./config.ts";
import type { Detector } from "./detector.ts";
import { Intervals } from "./phi.ts";
import { Roster } from "./roster.ts";

/** Body: `[life, number]`. With `clock: time-of-day`: `{ life, number, sentUs }`, with the sender's time of day. */
export const heartbeatMessage = "membership.heartbeat";
export const heartbeatTimer = "membership.heartbeatPeriod";
export const silenceTimer = "membership.silence";

interface Heartbeat {
	readonly life: number;
	readonly number: number;
	readonly sentUs: number | null;
}

export function readHeartbeat(body: PlainValue): Heartbeat | null {
	const { life, number, sentUs } = Array.isArray(body) ? { life: body[0], number: body[1], sentUs: null } : asMap(body);
	if (!Number.isSafeInteger(life) || !Number.isSafeInteger(number)) return null;
	return { life: life as number, number: number as number, sentUs: typeof sentUs === "number" ? sentUs : null };
}

/** What is known about the heartbeats of another member. */
interface PeerMonitor {
	readonly silence: Alarm;
	intervals: Intervals;
	lastUs: number;
	/** The start of the member from which the heartbeats come, counted from 1; 0: there were none. */
	life: number;
}

export class Heartbeats implements Detector {
	readonly #ctx: NodeContext;
	readonly #config: MembershipConfig;
	readonly #group: Group;
	readonly roster: Roster;
	readonly #monitors = new Map<number, PeerMonitor>();
	#number = 0;
	readonly on = { [heartbeatMessage]: (message: Message) => this.#receive(message) };

	constructor(ctx: NodeContext, config: MembershipConfig, group: Group) {
		this.#ctx = ctx;
		this.#config = config;
		this.#group = group;
		this.roster = new Roster(ctx, group, {
			suspicionUs: config.suspicionUs,
			onSuspicionTimeout: (member) => this.roster.setState(member, "dead"),
		});
	}

	boot(): void {
		this.roster.boot();
		for (const member of this.roster.others) {
			const silence = this.#ctx.alarm(silenceTimer, () => this.#onTimeout(member));
			const monitor: PeerMonitor = { silence, intervals: this.#newIntervals(), lastUs: this.#ctx.monoUs(), life: 0 };
			this.#monitors.set(member, monitor);
			silence.set(this.#timeoutUs(monitor));
		}
		this.#beat();
		this.#ctx.every(this.#config.periodUs, heartbeatTimer, () => this.#beat());
	}

	#newIntervals(): Intervals {
		const { samples, deviationUs, periodUs } = this.#config;
		return new Intervals({ samplesMax: samples, deviationUsMin: deviationUs, expectedUs: periodUs });
	}

	#beat(): void {
		const life = this.#ctx.incarnation;
		const number = ++this.#number;
		const body = this.#config.clock === "time-of-day" ? { life, number, sentUs: this.#ctx.wallUs() } : [life, number];
		for (const member of this.roster.others) this.#ctx.send(this.#group.nameOf(member), heartbeatMessage, body);
		this.roster.report();
	}

	#timeoutUs({ intervals }: PeerMonitor): number {
		return this.#config.detector === "fixed" ? this.#config.timeoutUs : intervals.silenceUsAt(this.#config.threshold);
	}

	#receive({ from, body }: Message): void {
		const member = this.#group.indexOf(from);
		const monitor = this.#monitors.get(member);
		const heartbeat = readHeartbeat(body);
		if (monitor === undefined || heartbeat === null) return;
		const { life, number, sentUs } = heartbeat;
		// Ignore an old or duplicated heartbeat.
		if (!this.#isNewer(member, life, number)) return;
		// To a clock that is ahead of the sender's by a timeout, every heartbeat looks too old to be a sign of life.
		if (sentUs !== null && this.#ctx.wallUs() - sentUs >= this.#timeoutUs(monitor)) return;
		const nowUs = this.#ctx.monoUs();
		if (life !== monitor.life) monitor.intervals = this.#newIntervals();
		// The time while a member was down is not an interval between heartbeats.
		else if (this.roster.of(member).state !== "dead") monitor.intervals.add(nowUs - monitor.lastUs);
		monitor.life = life;
		monitor.lastUs = nowUs;
		this.roster.set(member, { state: "alive", life, incarnation: number });
		monitor.silence.set(this.#timeoutUs(monitor));
	}

	#isNewer(member: number, life: number, number: number): boolean {
		const known = this.roster.of(member);
		return life > known.life || (life === known.life && number > known.incarnation);
	}

	#onTimeout(member: number): void {
		if (this.roster.of(member).state === "alive")
			this.roster.setState(member, this.#config.suspicionUs > 0 ? "suspected" : "dead");
	}

	inspect(): Inspection {
		const phi = [...this.#monitors].map(([member, { intervals, lastUs }]) => {
			const tenths = Math.round(10 * intervals.phiAfter(this.#ctx.monoUs() - lastUs));
			return [this.#group.nameOf(member), tenths / 10];
		});
		return {
			members: this.roster.inspect(),
			...(this.#config.detector === "phi" ? { phi: Object.fromEntries(phi) } : {}),
		};
	}
}
