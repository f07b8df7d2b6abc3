/**
 * When a timeline samples the cluster: on a grid, and exactly at the events that begin or end a state which may be
 * shorter than a step of the grid. The times depend only on the log, however it is divided into queries.
 */
import { captionsForPlan } from "../../drawing/run-captions.ts";
import { captionsByName } from "../../os/profiles.ts";
import { faultEvents } from "../../shared/command/fault-events.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { bodyOf, kindId } from "../../shared/events/event-record.ts";
import type { EventKind } from "../../shared/events/event-schema.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import { leaderRoleByFact } from "../../shared/plan/leader-facts.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { ActivityEdgeTest } from "../../shared/view/view.ts";
import { atUsOf, idOf, kindOf, nodeOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { factNameOf } from "./cluster-sampler.ts";

export interface SampleTimes {
	readonly fromUs: number;
	/** Inclusive; infinite for a run that is still growing. */
	readonly toUs: number;
	/** The distance from a time of the grid to the next one. */
	stepUsAt(atUs: number): number;
	readonly exactUs?: readonly number[];
}

interface RoleClaim {
	readonly role: unknown;
	readonly term: unknown;
}

const never = Number.POSITIVE_INFINITY;
/** Includes boots. */
const faultKindIds: ReadonlySet<number> = new Set([...faultEvents.keys()].map((kind) => kindId(kind as EventKind)));
/** Optional samples come in bursts, as during an election. Each step of the grid earns one, up to this number. */
const creditMax = 64;
/** Ordinary facts leave this much for changes of role and turning points. */
const reservedCredit = 24;

const fieldsOf = ({ words, start }: StoredEvent) => asMap(decodeOrNull(bodyOf(words, start)));

export class SampleSchedule {
	/** Infinite after the last sample. */
	nextUs: number;
	readonly #times: SampleTimes;
	/** By name index; see `leaderRoleByFact`. */
	readonly #leaderRoles: readonly (string | null | undefined)[];
	readonly #names: Plan["names"];
	readonly #activityEdges: ReadonlyMap<string, ActivityEdgeTest>;
	/** The latest ones, by node and name. */
	readonly #claims: readonly Map<number, RoleClaim>[];
	/** Descending. */
	readonly #exactUs: number[];
	#gridUs: number;
	#credit = creditMax;
	/** Until then, any fact may be a reaction to a fault or a new leader, and end a brief state. */
	#alertUntilUs = -1;

	constructor(plan: Plan, times: SampleTimes) {
		this.nextUs = times.fromUs;
		this.#times = times;
		this.#leaderRoles = plan.names.map((name) => leaderRoleByFact.get(name));
		this.#names = plan.names;
		this.#activityEdges = new Map(
			captionsForPlan(plan, captionsByName).flatMap(({ activityEdges = [] }) => [...activityEdges]),
		);
		this.#claims = plan.nodes.map(() => new Map());
		this.#exactUs = (times.exactUs ?? []).toSorted((a, b) => b - a);
		this.#gridUs = times.fromUs;
	}

	get isNextOnGrid(): boolean {
		return this.nextUs === this.#gridUs;
	}

	/** Call it when the sample at `nextUs` has been taken. */
	advance(): void {
		if (this.isNextOnGrid) {
			this.#gridUs += Math.max(1, Math.round(this.#times.stepUsAt(this.#gridUs)));
			this.#credit = Math.min(creditMax, this.#credit + 1);
		}
		while ((this.#exactUs.at(-1) ?? never) <= this.nextUs) this.#exactUs.pop();
		const nextUs = Math.min(this.#gridUs, this.#exactUs.at(-1) ?? never);
		this.nextUs = nextUs > this.#times.toUs ? never : nextUs;
	}

	/** Call it after the samples that precede the event. */
	onEvent(event: StoredEvent): void {
		const kind = kindOf(event);
		if (kind === idOf.factStated) this.#onFact(event);
		else if (faultKindIds.has(kind)) this.#require(atUsOf(event));
		// A restarted node may claim the role that it had before.
		if (kind === idOf.nodeBooted) this.#claims[nodeOf(event)]?.clear();
	}

	/** Adds a sample at the time of the latest event, unless there have been too many of late. */
	suggest(atUs: number): void {
		if (this.#credit === 0 || !this.#isNew(atUs)) return;
		this.#credit--;
		this.nextUs = atUs;
	}

	#require(atUs: number): void {
		if (this.#isNew(atUs)) this.nextUs = atUs;
		this.#alertUntilUs = atUs + this.#times.stepUsAt(atUs);
	}

	#isNew(atUs: number): boolean {
		return atUs < this.nextUs && atUs >= this.#times.fromUs && atUs <= this.#times.toUs;
	}

	/** A role fact is also published when other fields change, such as Raft's commit index. */
	#onFact(event: StoredEvent): void {
		const name = factNameOf(event);
		const leaderRole = this.#leaderRoles[name];
		const claims = this.#claims[nodeOf(event)];
		const atUs = atUsOf(event);
		const edge = this.#activityEdges.get(this.#names[name] ?? "")?.(fieldsOf(event));
		if (edge === "required" && this.#isNew(atUs)) this.nextUs = atUs;
		if ((edge === "optional" || atUs <= this.#alertUntilUs) && this.#credit > reservedCredit) this.suggest(atUs);
		if (leaderRole === undefined || claims === undefined || atUs < this.#times.fromUs) return;
		const { role, epoch, term = epoch } = fieldsOf(event);
		const previous = claims.get(name);
		const isElectionWin = leaderRole === null;
		if (!isElectionWin && previous !== undefined && previous.role === role && previous.term === term) return;
		claims.set(name, { role, term });
		const mayHaveLed = previous === undefined || previous.role === leaderRole;
		if (isElectionWin || mayHaveLed || role === leaderRole) this.#require(atUs);
		else this.suggest(atUs);
	}
}
