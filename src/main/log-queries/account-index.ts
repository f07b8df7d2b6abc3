/**
 * The account of a recorded log, for the query `log.turningPoints`. Each event is read once, so a live run costs only
 * its new events. Runs on the reader thread.
 */

import type { CallReply } from "../../contract/calls.ts";
import { periodsMax, slotsMax, turningPointCharsMax, turningPointsMax } from "../../contract/turning-point-views.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { mostImportant } from "../../shared/account/turning-point-selection.ts";
import { oneLine } from "../../shared/events/preview.ts";
import { type Health, unknownHealth } from "../../shared/health/health.ts";
import type { TurningPoint } from "../../shared/narration/turning-point.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { RunAccount } from "../run/run-account.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

/** Texts can quote a file, so they are cut to the limits of the contract. */
const shorten = (text: string): string => oneLine(text, turningPointCharsMax);

function bounded(points: readonly TurningPoint[]): readonly TurningPoint[] {
	return mostImportant(points, turningPointsMax).map((point) => ({ ...point, text: shorten(point.text) }));
}

/** The periods nearest to a time, in their order. */
function nearest<Period extends { readonly endUs: number | null }>(
	periods: readonly Period[],
	atUs: number,
	startOf: (period: Period) => number,
): readonly Period[] {
	if (periods.length <= periodsMax) return periods;
	const distanceOf = (period: Period): number => Math.max(0, startOf(period) - atUs, atUs - (period.endUs ?? atUs));
	const kept = new Set(periods.toSorted((a, b) => distanceOf(a) - distanceOf(b)).slice(0, periodsMax));
	return periods.filter((period) => kept.has(period));
}

function boundedHealth(health: Health, atUs: number): Health {
	const outages = nearest(health.outages, atUs, ({ fromUs }) => fromUs);
	const faults = nearest(health.faults, atUs, (fault) => fault.atUs);
	return {
		...health,
		...(health.unhandled !== undefined && { unhandled: shorten(health.unhandled) }),
		outages: outages.map((outage) => ({ ...outage, text: shorten(outage.text), counts: shorten(outage.counts) })),
		start: health.start && { ...health.start, text: shorten(health.start.text) },
		lulls: nearest(health.lulls, atUs, ({ fromUs }) => fromUs),
		reasons: nearest(health.reasons, atUs, ({ fromUs }) => fromUs),
		lostQuorums: nearest(health.lostQuorums, atUs, ({ fromUs }) => fromUs),
		faults: faults.map((fault) => ({
			...fault,
			line: shorten(fault.line),
			text: shorten(fault.text),
			name: shorten(fault.name),
			slots: fault.slots.slice(0, slotsMax),
			effects: fault.effects.map(shorten),
		})),
	};
}

export class AccountIndex {
	readonly #plan: Plan;
	readonly #registry: ServiceRegistry;
	/** Created by the first query. */
	#account: RunAccount | undefined;
	#nextIndex = 0;
	#untilUs = 0;

	constructor(plan: Plan, registry: ServiceRegistry) {
		this.#plan = plan;
		this.#registry = registry;
	}

	/** It has read no event from this time on, so it also fits a branch that begins then. */
	get untilUs(): number {
		return this.#untilUs;
	}

	/** Reads the new events before a time. If it is cancelled, it keeps those that it has read. */
	async catchUp(context: ScanContext, untilUs = Number.POSITIVE_INFINITY): Promise<RunAccount> {
		this.#untilUs = Math.max(this.#untilUs, untilUs);
		this.#account ??= new RunAccount(this.#plan, this.#registry);
		const account = this.#account;
		const range = { firstUnvisited: () => this.#nextIndex, ...(Number.isFinite(untilUs) && { toUs: untilUs - 1 }) };
		await scanInSlices(context, range, ({ words, start, index }) => {
			account.onEvent(words, start, index);
			this.#nextIndex = index + 1;
			return false;
		});
		return account;
	}

	/** @param flushedUs the time that a live run has reached, which can be long after its last event */
	async query(
		context: ScanContext,
		{ fromUs, toUs }: { readonly fromUs: number; readonly toUs: number },
		flushedUs = 0,
	): Promise<CallReply<"log.turningPoints">> {
		// Before the scan, which ignores what is appended meanwhile.
		const { session, branch } = context.log();
		const storedHead = session.head(branch);
		const head = { ...storedHead, untilUs: Math.max(storedHead.untilUs, flushedUs) };
		const account = await this.catchUp(context);
		const read = account.healthAt({ atUs: toUs, reachedUs: head.untilUs });
		// Without its facts, a service would seem never to have started, and its work never to end.
		const { outages, reasons, start, work } = unknownHealth;
		const health = session.header.detail === "summary" ? { ...read, outages, reasons, start, work } : read;
		return {
			health: boundedHealth({ ...health, eventCount: this.#nextIndex }, Math.min(toUs, head.untilUs)),
			points: bounded(account.turningPointsAt(toUs, fromUs, head)),
			later: bounded(account.turningPointsAt(Number.MAX_SAFE_INTEGER, toUs + 1, head)),
		};
	}
}
