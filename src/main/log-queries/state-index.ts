/**
 * Reconstructs the state at any time by running the folds (incremental reducers over events) of a live run over the
 * log. The leading folds, which have advanced furthest, save checkpoints at intervals. A backward seek resumes from the
 * nearest checkpoint, so it reads a bounded part of the log.
 */

import type { CallReply, CallRequest } from "../../contract/calls.ts";
import { flightsMax } from "../../contract/views.ts";
import { CheckSet } from "../../core/checks/check-set.ts";
import { ClockHistory } from "../../core/clock-history.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { recordKindWord } from "../../shared/events/event-record.ts";
import { countInTransit } from "../../shared/events/snapshot.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { FlightTracker } from "../../shared/projection/flight-tracker.ts";
import { LatestFacts } from "../../shared/projection/latest-facts.ts";
import { Projection } from "../../shared/projection/projection.ts";
import type { TrafficFold } from "../../shared/projection/traffic/traffic-fold.ts";
import type { SessionDetail } from "../../shared/session/session.ts";
import { atUsOf, type OpenLog } from "../session-store/log-location.ts";
import { toLostFlightView } from "../simulation/flight-views.ts";
import { lossVisibleUs, RecentLosses } from "../simulation/recent-losses.ts";
import { createTrafficFold } from "../simulation/traffic-folds.ts";
import type { ClusterCheckpoint } from "../timeline/cluster-sampler.ts";
import { eventAt } from "./causality.ts";
import { resolveFlights } from "./messages.ts";

type StateView = CallReply<"log.view">;

/** All folds over a log, at a common position. */
class Folds {
	readonly view: Projection;
	readonly checks: CheckSet;
	readonly messages: FlightTracker;
	readonly losses: RecentLosses;
	readonly facts: LatestFacts;
	readonly traffic: TrafficFold | undefined;
	/** Index of the next event to apply. */
	nextIndex = 0;
	/** Time of the last applied event; -1 at the start. */
	atUs = -1;

	constructor(parts: Pick<Folds, "view" | "checks" | "messages" | "losses" | "facts" | "traffic">) {
		this.view = parts.view;
		this.checks = parts.checks;
		this.messages = parts.messages;
		this.losses = parts.losses;
		this.facts = parts.facts;
		this.traffic = parts.traffic;
	}

	static fresh(plan: Plan, registry: ServiceRegistry, detail: SessionDetail): Folds {
		return new Folds({
			view: new Projection(plan, registry.values()),
			checks: new CheckSet(plan, registry),
			messages: new FlightTracker(plan),
			losses: new RecentLosses(plan),
			facts: new LatestFacts(),
			traffic: createTrafficFold(plan, detail),
		});
	}

	/** The clone's checks share data with the original, so the clone must not advance beyond it. */
	clone(): Folds {
		const { view, checks, messages, losses, facts, traffic } = this;
		const copy = new Folds({
			view: view.clone(),
			checks: checks.clone(),
			messages: messages.clone(),
			losses: losses.clone(),
			facts: facts.clone(),
			traffic: traffic?.clone(),
		});
		copy.nextIndex = this.nextIndex;
		copy.atUs = this.atUs;
		return copy;
	}

	/** Applies events up to and including `atUs`, at most `eventsMax` of them. @returns whether `atUs` was reached */
	advance(
		{ session, branch, eventCount }: OpenLog,
		atUs: number,
		{ eventsMax, onFolded }: AdvanceOptions = { eventsMax: Number.POSITIVE_INFINITY },
	): boolean {
		const { view, checks, messages, losses, facts, traffic } = this;
		let budget = eventsMax;
		for (const event of session.events({ branch, fromIndex: this.nextIndex, toIndex: eventCount - 1 })) {
			const eventUs = atUsOf(event);
			if (eventUs > atUs) return true;
			if (budget-- <= 0) return false;
			const { words, start, index } = event;
			view.apply(words, start, index);
			const kind = words[start + recordKindWord] as number;
			if (checks.kindIds.has(kind)) checks.onEvent(words, start, index);
			if (facts.kindIds.has(kind)) facts.onEvent(words, start, index);
			if (losses.kindIds.has(kind)) losses.onEvent(words, start);
			traffic?.onEvent(words, start);
			messages.apply(event, view.network);
			this.nextIndex = index + 1;
			this.atUs = eventUs;
			onFolded?.();
		}
		return true;
	}

	/** Advances a clone of the view to `atUs`, which may be later than the last event. The folds keep their position. */
	viewAt(atUs: number): Projection {
		const view = this.view.clone();
		view.advanceTo(atUs);
		return view;
	}
}

interface AdvanceOptions {
	readonly eventsMax: number;
	onFolded?(): void;
}

export interface StateIndexOptions {
	/** Initial number of events between checkpoints. Doubles whenever the checkpoint limit is exceeded. */
	readonly spacingEvents?: number;
	readonly checkpointsMax?: number;
}

const spacingEventsDefault = 4_096;
/** Checkpoint size grows with the node count, so larger clusters get fewer checkpoints. */
const checkpointsTimesNodes = 1_600;
const checkpointLimitMin = 12;
const checkpointLimitMax = 64;
/** Number of folds cached at recent seek positions, to make stepping forward cheap. */
const recentFoldsMax = 3;

export class StateIndex {
	readonly #plan: Plan;
	readonly #registry: ServiceRegistry;
	readonly #detail: SessionDetail;
	readonly #checkpointsMax: number;
	readonly #initialSpacingEvents: number;
	#clocks: ClockHistory | null = null;
	#clocksEventCount = 0;
	/** The folds that have advanced furthest. */
	#leading: Folds;
	/** Ascending, starting with the empty state. Cloned before use, never advanced. */
	#checkpoints: Folds[];
	#spacingEvents: number;
	#nextCheckpointIndex: number;
	#recentFolds: Folds[] = [];
	/**
	 * Event count of the log when the leading folds were finalised at the end of the run, or -1. Finalised folds cannot
	 * advance.
	 */
	#finalisedEventCount = -1;

	constructor(log: OpenLog, registry: ServiceRegistry, options: StateIndexOptions = {}) {
		const { plan } = log.session;
		this.#plan = plan;
		this.#registry = registry;
		this.#detail = log.session.header.detail;
		this.#checkpointsMax =
			options.checkpointsMax ??
			Math.max(checkpointLimitMin, Math.min(checkpointLimitMax, Math.floor(checkpointsTimesNodes / plan.nodes.length)));
		this.#initialSpacingEvents = options.spacingEvents ?? spacingEventsDefault;
		this.#spacingEvents = this.#initialSpacingEvents;
		this.#nextCheckpointIndex = this.#spacingEvents;
		this.#leading = Folds.fresh(plan, registry, this.#detail);
		this.#checkpoints = [this.#leading.clone()];
	}

	/**
	 * Advances the leading folds towards `atUs` by at most `eventsMax` events. A first visit may need the whole log; a
	 * backward seek is short and is left to the query.
	 * @returns whether `atUs` can be queried cheaply
	 */
	advanceTowards(log: OpenLog, atUs: number, eventsMax: number): boolean {
		this.#resetIfStale(log);
		return this.#isBehindLeading(atUs) || this.#advanceLeading(log, atUs, eventsMax);
	}

	at(log: OpenLog, atUs: number): StateView {
		const folds = this.#foldsAt(log, atUs);
		const view = folds.viewAt(atUs).snapshot();
		const lost = folds.losses.listSince(atUs - lossVisibleUs).map(toLostFlightView);
		const flights = resolveFlights(log, folds.messages.list(view, flightsMax - lost.length), folds.nextIndex);
		return {
			view,
			flights: [...lost, ...flights],
			flightsOmitted: Math.max(0, countInTransit(view.messages) - flights.length),
			clocks: this.#currentClocks(log).at(atUs),
			checks: folds.checks.verdicts(atUs),
		};
	}

	/** The facts published up to `atUs`, or up to the end of the log if it is null. */
	factsAt(
		log: OpenLog,
		{ atUs: requestedUs, names, withTraffic }: Omit<CallRequest<"log.facts">, "runId">,
	): CallReply<"log.facts"> {
		const atUs = requestedUs ?? lastEventUs(log);
		const { facts, traffic } = this.#foldsAt(log, atUs);
		return { atUs, ...facts.query(new Set(names)), ...(withTraffic && traffic && { traffic: traffic.at(atUs) }) };
	}

	/** The number of events up to and including `atUs`. */
	eventCountAt(log: OpenLog, atUs: number): number {
		return this.#foldsAt(log, atUs).nextIndex;
	}

	/** A copy of the folds after all events up to `atUs`, which the caller may advance. */
	checkpointAt(log: OpenLog, atUs: number): ClusterCheckpoint {
		const { view, facts, nextIndex } = this.#foldsAt(log, atUs);
		return { view: view.clone(), facts: facts.clone(), nextIndex };
	}

	/** Samples the nodes' wall clocks at `points` times, in node-major order. */
	clocks(
		log: OpenLog,
		nodes: readonly number[],
		{ fromUs, stepUs, points }: { readonly fromUs: number; readonly stepUs: number; readonly points: number },
	): Float64Array {
		const wallTimesUs = new Float64Array(nodes.length * points);
		const clocks = this.#currentClocks(log);
		for (let point = 0; point < points; point++) {
			const readings = clocks.at(Math.floor(fromUs + point * stepUs));
			for (const [lane, node] of nodes.entries())
				wallTimesUs[lane * points + point] = readings[node]?.wallUs ?? Number.NaN;
		}
		return wallTimesUs;
	}

	/** Results that were finalised before the log grew are stale. */
	#resetIfStale(log: OpenLog): void {
		if (this.#finalisedEventCount >= 0 && this.#finalisedEventCount !== log.eventCount) this.#reset();
	}

	#isAtRunEnd(atUs: number): boolean {
		return atUs >= this.#plan.untilUs;
	}

	#isBehindLeading(atUs: number): boolean {
		return atUs < this.#leading.atUs || (this.#finalisedEventCount >= 0 && !this.#isAtRunEnd(atUs));
	}

	/** The returned folds are valid until the next query. */
	#foldsAt(log: OpenLog, atUs: number): Folds {
		this.#resetIfStale(log);
		if (!this.#isBehindLeading(atUs)) {
			this.#advanceLeading(log, atUs, Number.POSITIVE_INFINITY);
			return this.#leading;
		}
		// The run continued past its planned end. Checkpoints cannot be finalised, so fold from the start.
		const folds = this.#isAtRunEnd(atUs)
			? Folds.fresh(this.#plan, this.#registry, this.#detail)
			: this.#nearestFolds(atUs);
		folds.advance(log, atUs);
		return folds;
	}

	/** @returns whether `atUs` was reached */
	#advanceLeading(log: OpenLog, atUs: number, eventsMax: number): boolean {
		const leading = this.#leading;
		const onFolded = (): void => {
			if (leading.nextIndex >= this.#nextCheckpointIndex) this.#saveCheckpoint();
		};
		const hasReached = leading.advance(log, atUs, { eventsMax, onFolded });
		if (hasReached && this.#isAtRunEnd(atUs)) this.#finalisedEventCount = log.eventCount;
		return hasReached;
	}

	#saveCheckpoint(): void {
		this.#checkpoints.push(this.#leading.clone());
		if (this.#checkpoints.length > this.#checkpointsMax) {
			this.#spacingEvents *= 2;
			this.#checkpoints = this.#checkpoints.filter((_, i) => i % 2 === 0);
		}
		this.#nextCheckpointIndex = (this.#checkpoints.at(-1) as Folds).nextIndex + this.#spacingEvents;
	}

	#reset(): void {
		this.#leading = Folds.fresh(this.#plan, this.#registry, this.#detail);
		this.#checkpoints = [this.#leading.clone()];
		this.#spacingEvents = this.#initialSpacingEvents;
		this.#nextCheckpointIndex = this.#spacingEvents;
		this.#recentFolds = [];
		this.#finalisedEventCount = -1;
	}

	/** The furthest folds that are not past `atUs`: recent ones, or a clone of a checkpoint. */
	#nearestFolds(atUs: number): Folds {
		const checkpoint = this.#checkpoints.findLast((candidate) => candidate.atUs <= atUs);
		const recent = this.#recentFolds
			.filter((candidate) => candidate.atUs <= atUs)
			.sort((a, b) => b.nextIndex - a.nextIndex)[0];
		const isNearer = recent !== undefined && recent.nextIndex >= (checkpoint?.nextIndex ?? 0);
		const folds = isNearer ? recent : (checkpoint as Folds).clone();
		this.#recentFolds = [folds, ...this.#recentFolds.filter((candidate) => candidate !== folds)].slice(
			0,
			recentFoldsMax,
		);
		return folds;
	}

	/** Rebuilt when the log grows, because it may have new clock commands. */
	#currentClocks(log: OpenLog): ClockHistory {
		if (this.#clocks === null || log.eventCount !== this.#clocksEventCount) {
			this.#clocks = buildClockHistory(log);
			this.#clocksEventCount = log.eventCount;
		}
		return this.#clocks;
	}
}

function buildClockHistory({ session, branch }: OpenLog): ClockHistory {
	return new ClockHistory(session.plan, session.header.seed, session.commands(branch));
}

/** Time of the last readable event. */
export function lastEventUs(log: OpenLog): number {
	const last = log.eventCount === 0 ? undefined : eventAt(log, log.eventCount - 1);
	return last === undefined ? 0 : atUsOf(last);
}
