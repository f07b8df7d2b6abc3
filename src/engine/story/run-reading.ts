/** One pass over a log, which finds the work, the faults and the subjects of its stories. Pure. */
import type { CheckFold, CheckVerdict } from "../../core/checks/check-fold.ts";
import { createFoldForCheck } from "../../core/checks/check-set.ts";
import { TurningPointFold } from "../../shared/account/turning-point-fold.ts";
import { type Check, programErrorsCheck } from "../../shared/check/check.ts";
import { faultEvents } from "../../shared/command/fault-events.ts";
import { type DecodedEvent, decodeRecord, kindId, recordKindWord } from "../../shared/events/event-record.ts";
import type { EventKind } from "../../shared/events/event-schema.ts";
import { tryParseCheck } from "../../shared/failure-text/finding-text.ts";
import type { HealthFold } from "../../shared/health/health-fold.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { MessageTypes } from "../../shared/projection/message-types.ts";
import type { StorySubject } from "../../shared/story/story.ts";
import type { Logged } from "../../shared/story/story-log.ts";
import type { ServiceTables } from "../context.ts";

const faultKindIds: ReadonlySet<number> = new Set([...faultEvents.keys()].map((kind) => kindId(kind as EventKind)));
/** Bounds the memory, because a session file can claim any number. */
const faultEventsMax = 100_000;
const soughtKinds = { span: "spanStarted", message: "messageSent", ask: "asked" } as const;

function isSought(subject: StorySubject, { atUs, node, fields }: DecodedEvent): boolean {
	if (subject.kind === "span") return node === subject.node && fields.spanSequence === subject.sequence;
	if (subject.kind === "message") return node === subject.from && fields.sequence === subject.sequence;
	return subject.kind === "ask" && node === subject.node && atUs >= subject.fromUs;
}

export class RunReading {
	readonly plan: Plan;
	readonly services: ServiceTables;
	readonly faultEvents: (DecodedEvent & { readonly index: number })[] = [];
	readonly #account: TurningPointFold;
	readonly #messageTypes: MessageTypes | null;
	readonly #checks = new Map<string, { readonly check: Check; readonly fold: CheckFold }>();
	/** The subjects that name one event, with the id of its kind, until it is found. */
	readonly #sought = new Map<StorySubject, number>();
	readonly #found = new Map<StorySubject, Logged>();

	constructor(services: ServiceTables, plan: Plan, subjects: readonly StorySubject[]) {
		this.plan = plan;
		this.services = services;
		this.#account = new TurningPointFold(plan, services);
		this.#messageTypes = MessageTypes.forPlan(plan);
		for (const subject of subjects) {
			if (subject.kind === "check") this.#follow(subject.check);
			else if (subject.kind !== "outage") this.#sought.set(subject, kindId(soughtKinds[subject.kind]));
		}
	}

	get health(): HealthFold {
		return this.#account.health;
	}

	/** Accepts any event, in log order. */
	onEvent(words: Int32Array, start: number, index: number): void {
		const kind = words[start + recordKindWord] as number;
		this.#account.onEvent(words, start, index);
		this.#messageTypes?.onEvent(words, start);
		for (const { fold } of this.#checks.values()) if (fold.kindIds.has(kind)) fold.onEvent(words, start, index);
		if (faultKindIds.has(kind) && this.faultEvents.length < faultEventsMax) {
			const event = decodeRecord(words, start);
			if (typeof event !== "string") this.faultEvents.push({ ...event, index, body: event.body.slice() });
		}
		for (const [subject, soughtKind] of this.#sought) {
			const event = kind === soughtKind ? decodeRecord(words, start) : "";
			if (typeof event === "string" || !isSought(subject, event)) continue;
			this.#found.set(subject, { index, atUs: event.atUs });
			this.#sought.delete(subject);
		}
	}

	/** The event that one of the constructor's subjects names. */
	placeOf(subject: StorySubject): Logged | undefined {
		return this.#found.get(subject);
	}

	checkAt(id: string, untilUs: number): { readonly check: Check; readonly verdict: CheckVerdict } | undefined {
		const followed = this.#checks.get(id);
		return followed && { check: followed.check, verdict: followed.fold.verdict(untilUs) };
	}

	#follow(id: string): void {
		const { plan, services } = this;
		const checkPlan = [...plan.checks, programErrorsCheck].find((candidate) => candidate.id === id);
		const check = checkPlan === undefined ? null : tryParseCheck(checkPlan.expression, plan);
		if (checkPlan === undefined || check === null) return;
		const fold = createFoldForCheck(check, checkPlan, plan, services.registry, this.#messageTypes);
		this.#checks.set(id, { check, fold });
	}
}
