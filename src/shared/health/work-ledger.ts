/** Keeps the units of work of a run, by stream, and sets the time at which each becomes late. Pure. */

import type { Source } from "../narration/narration.ts";
import { RecentMap } from "../narration/recent-map.ts";
import { lateAfterUs } from "../projection/pending-waits.ts";
import { usPerSecond } from "../units.ts";
import { countUntil } from "./count-until.ts";
import type { FaultPeriods } from "./fault-periods.ts";
import { LullList } from "./lull-list.ts";
import {
	type Stall,
	theService,
	type UnitEnding,
	type UnitId,
	type UnitOwner,
	type WorkBook,
	type WorkKind,
	type WorkOutcome,
} from "./work.ts";

export interface Unit {
	readonly kind: WorkKind;
	readonly asker: number;
	/** Empty if it has none. */
	key: string;
	beganUs: number;
	/** It is late after this time. */
	dueUs: number;
	/** Infinite while it waits. */
	endUs: number;
	/** Log index of its end. */
	endIndex: number;
	outcome: WorkOutcome | "waiting";
	/** Only a failed unit has one. */
	ending: UnitEnding | null;
	/** See `WorkBook.beginDemand`. */
	readonly isDemand: boolean;
	readonly title: string | undefined;
	/** See `WorkBook.reopen` and `WorkBook.setStall`. */
	reopenedUs?: number;
	/** The beginning of its latest `Stall`. Only a unit whose limit comes from `WorkBook.setStall` has one. */
	stalledUs?: number;
}

/** The ended units of one asker, kind and key. */
export interface Stream {
	/** In order of their beginning. */
	readonly units: Unit[];
	/** Null while its asker still needs it. */
	closed: Source | null;
	/** See `WorkBook.retire`; infinite if it was not. */
	retiredUs: number;
}

const never = Number.POSITIVE_INFINITY;
/** Bounds the memory, because a session file can claim any number. Nothing is claimed about later work. */
const unitsMax = 2_000_000;
const defaultPatienceUs = usPerSecond;
/** Until so many units of a kind are served in time, its usual duration is unknown, and the patience is longer. */
const sampleCountMin = 3;
const initialPatienceUs = 5 * usPerSecond;

interface BookContext {
	readonly ledger: WorkLedger;
	readonly faults: FaultPeriods;
	/** The event that is being handled. */
	source(): Source;
}

class Book implements WorkBook {
	readonly kind: WorkKind;
	readonly #context: BookContext;
	readonly #waiting = new Map<UnitId, Unit>();
	/** By asker. */
	readonly #demands = new Map<number, Unit>();
	/** The open ones, by asker and key. */
	readonly #streams = new Map<number, Map<string, Stream>>();
	/** Of the units that were served in time, so that an outage does not raise the limit. */
	readonly #timely = { count: 0, totalUs: 0 };
	readonly #reopenable = new RecentMap<UnitId, Unit>();

	constructor(kind: WorkKind, context: BookContext) {
		this.kind = kind;
		this.#context = context;
	}

	get waiting(): readonly Unit[] {
		return [...this.#waiting.values(), ...this.#demands.values()];
	}

	begin(id: UnitId, { afterUs = 0, ...owner }: UnitOwner & { readonly afterUs?: number } = {}): void {
		if (this.#waiting.has(id)) return;
		const unit = this.#create(owner, this.#context.source().atUs + afterUs);
		if (unit !== null) this.#waiting.set(id, unit);
	}

	end(id: UnitId, outcome: WorkOutcome, ending: UnitEnding = {}): void {
		const unit = this.#waiting.get(id);
		if (unit === undefined) return;
		this.#waiting.delete(id);
		if (ending.canReopen === true) this.#reopenable.set(id, unit);
		this.#finish(unit, outcome, ending);
	}

	reopen(id: UnitId): void {
		const failed = this.#reopenable.get(id);
		if (failed === undefined) return;
		this.#reopenable.delete(id);
		failed.reopenedUs = this.#context.source().atUs;
		this.begin(id, failed);
	}

	setStall(id: UnitId, stall: Stall | null): void {
		const { atUs } = this.#context.source();
		const { sinceUs = atUs, dueUs = never } = stall ?? {};
		const before = this.#waiting.get(id);
		if (before !== undefined && before.dueUs < atUs) {
			if (dueUs < atUs) return;
			this.end(id, "served", { canReopen: true });
			this.reopen(id);
		}
		const unit = this.#waiting.get(id);
		if (unit === undefined) return;
		unit.stalledUs = Math.max(sinceUs, unit.beganUs);
		unit.dueUs = dueUs;
	}

	noteProgress(): void {
		const { faults, source } = this.#context;
		faults.onServed({ startedUs: source().atUs, atUs: source().atUs });
	}

	record(outcome: WorkOutcome, details: UnitOwner & UnitEnding & { readonly tookUs?: number } = {}): void {
		const { atUs } = this.#context.source();
		const unit = this.#create(details, Math.max(0, atUs - Math.max(0, Math.round(details.tookUs ?? 0))));
		if (unit !== null) this.#finish(unit, outcome, details);
	}

	endAllOf(asker: number, outcome: WorkOutcome): void {
		this.#endWhere((unit) => unit.asker === asker, outcome);
	}

	close(asker: number): void {
		this.endAllOf(asker, "void");
		for (const stream of this.#streams.get(asker)?.values() ?? []) stream.closed = this.#context.source();
		this.#streams.delete(asker);
	}

	closeAll(): void {
		for (const asker of this.#demands.keys()) this.#endDemand(asker);
		this.#endWhere(() => true, "void");
		for (const asker of this.#streams.keys()) this.close(asker);
	}

	retire(key: string): void {
		const { node, atUs } = this.#context.source();
		const stream = this.#streams.get(node)?.get(key);
		if (stream !== undefined) stream.retiredUs = atUs;
	}

	beginDemand(asker: number): void {
		if (this.#demands.has(asker)) return;
		const unit = this.#create({ asker }, this.#context.source().atUs, true);
		if (unit !== null) this.#demands.set(asker, unit);
	}

	excuseDemand(asker: number): void {
		if (this.#context.source().atUs <= (this.#demands.get(asker)?.dueUs ?? -1)) this.#endDemand(asker);
	}

	/** Call it after the declarations have seen a fault or a repair. */
	afterFault(): void {
		const { faults, source } = this.#context;
		const { atUs } = source();
		if (this.kind.isBulk && faults.isAnyActive)
			for (const unit of this.waiting) unit.dueUs = Math.min(unit.dueUs, atUs + this.#limitUs);
		// The fault has changed nothing, so there will be no new unit to show that.
		const isUnchanged = this.kind.isLasting && this.#streams.size > 0 && this.waiting.length === 0;
		if (isUnchanged) faults.onServed({ startedUs: atUs, atUs });
	}

	get #limitUs(): number {
		const { patienceUs = defaultPatienceUs } = this.kind;
		const isKnown = this.#timely.count >= sampleCountMin;
		return lateAfterUs(this.#timely, isKnown ? patienceUs : Math.max(patienceUs, initialPatienceUs));
	}

	/** @returns null if the ledger is full */
	#create({ asker, key = "", title }: UnitOwner, beganUs: number, isDemand = false): Unit | null {
		const { ledger, faults, source } = this.#context;
		const unit: Unit = {
			kind: this.kind,
			asker: asker ?? source().node,
			key,
			beganUs,
			dueUs: this.kind.isBulk && !faults.isAnyActive ? never : beganUs + this.#limitUs,
			endUs: never,
			endIndex: -1,
			outcome: "waiting",
			ending: null,
			isDemand,
			title,
		};
		return ledger.admit(unit) ? unit : null;
	}

	#finish(unit: Unit, outcome: WorkOutcome, ending: UnitEnding = {}): void {
		const { atUs, index } = this.#context.source();
		unit.key = ending.key ?? unit.key;
		unit.beganUs = Math.min(unit.beganUs, atUs);
		unit.endUs = atUs;
		unit.endIndex = index;
		unit.outcome = outcome;
		if (outcome === "failed") unit.ending = ending;
		const { units } = this.#streamOf(unit);
		units.splice(units.findLastIndex(({ beganUs }) => beganUs <= unit.beganUs) + 1, 0, unit);
		if (outcome === "void") return;
		if (this.#demands.size > 0) this.#answerDemands(unit);
		if (outcome === "served") this.#onServed(unit);
	}

	#onServed(unit: Unit): void {
		const { beganUs, endUs } = unit;
		this.#context.ledger.addSuccess(unit);
		if (endUs <= unit.dueUs) {
			this.#timely.count++;
			this.#timely.totalUs += endUs - beganUs;
			if (this.#timely.count === sampleCountMin) this.#shortenInitialPatience(endUs);
			if (this.kind.isQueued) this.#moveLine(unit);
		}
	}

	#moveLine({ key, beganUs, endUs }: Unit): void {
		for (const unit of this.#waiting.values())
			if (unit.key === key && unit.beganUs >= beganUs && unit.dueUs >= endUs) unit.dueUs = endUs + this.#limitUs;
	}

	/** The usual duration is known now. No unit becomes late in the past. */
	#shortenInitialPatience(atUs: number): void {
		for (const unit of this.waiting.filter(({ dueUs, stalledUs }) => Number.isFinite(dueUs) && stalledUs === undefined))
			unit.dueUs = Math.min(unit.dueUs, Math.max(atUs, unit.beganUs + this.#limitUs));
	}

	#answerDemands({ asker, beganUs }: Unit): void {
		for (const [other, demand] of this.#demands)
			if ((other === asker || other === theService) && demand.beganUs <= beganUs) this.#endDemand(other);
	}

	#endDemand(asker: number): void {
		const unit = this.#demands.get(asker);
		this.#demands.delete(asker);
		if (unit !== undefined) this.#finish(unit, "void");
	}

	#endWhere(isSelected: (unit: Unit) => boolean, outcome: WorkOutcome): void {
		for (const [id, unit] of this.#waiting) {
			if (!isSelected(unit)) continue;
			this.#waiting.delete(id);
			this.#finish(unit, outcome);
		}
	}

	#streamOf({ asker, key }: Unit): Stream {
		const known = this.#streams.get(asker)?.get(key);
		if (known !== undefined) return known;
		const stream: Stream = { units: [], closed: null, retiredUs: never };
		this.#streams.set(asker, (this.#streams.get(asker) ?? new Map<string, Stream>()).set(key, stream));
		this.#context.ledger.streams.push(stream);
		return stream;
	}
}

export class WorkLedger {
	/** In the order of their declaration. */
	readonly units: Unit[] = [];
	readonly streams: Stream[] = [];
	readonly lulls = new LullList();
	readonly #context: BookContext;
	readonly #books: Book[] = [];
	/** By asker, in order of their end. */
	readonly #successes = new Map<number, Unit[]>();
	#isFull = false;

	constructor(faults: FaultPeriods, source: () => Source) {
		this.#context = { ledger: this, faults, source };
	}

	get waiting(): readonly Unit[] {
		return this.#books.flatMap(({ waiting }) => waiting);
	}

	successesOf(asker: number): readonly Unit[] {
		return this.#successes.get(asker) ?? [];
	}

	lastSuccessUsBy(atUs: number): number | null {
		const latest = [...this.#successes.values()].flatMap(
			(units) => units[countUntil(units, atUs, ({ endUs }) => endUs) - 1]?.endUs ?? [],
		);
		return latest.length === 0 ? null : Math.max(...latest);
	}

	openBook(kind: WorkKind): WorkBook {
		const book = new Book(kind, this.#context);
		this.#books.push(book);
		return book;
	}

	/** The users on a node that has crashed are gone. */
	onCrash(node: number): void {
		for (const book of this.#books) if (!book.kind.hasOwnAskers) book.close(node);
	}

	afterFault(): void {
		for (const book of this.#books) book.afterFault();
	}

	/** For the books. @returns false if the ledger is full */
	admit(unit: Unit): boolean {
		if (this.units.length < unitsMax) return this.units.push(unit) > 0;
		if (!this.#isFull) for (const book of this.#books) book.closeAll();
		this.#isFull = true;
		return false;
	}

	/** For the books. */
	addSuccess(unit: Unit): void {
		const successes = this.#successes.get(unit.asker) ?? [];
		successes.push(unit);
		this.#successes.set(unit.asker, successes);
		this.#context.faults.onServed({ startedUs: unit.beganUs, atUs: unit.endUs });
		if (!unit.kind.isLasting) this.lulls.addSuccess(unit.endUs);
	}
}
