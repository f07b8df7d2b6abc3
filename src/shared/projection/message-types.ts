/**
 * Remembers the type of each program message in a log, because only its send event has a body. Takes two bytes per
 * message. Entries never change, so readers at different positions of one log can share an index. Pure.
 */
import { bodyOf, kindId, offsetOf, recordKindWord, recordNodeWord } from "../events/event-record.ts";
import { programMessageIndex, readMessageType } from "../events/program-messages.ts";
import type { Plan } from "../plan/plan.ts";

const sentId = kindId("messageSent");
const deliveredId = kindId("messageDelivered");
const sentNameOffset = offsetOf("messageSent", "name");
const deliveredFromOffset = offsetOf("messageDelivered", "from");
/** By kind id. */
const sequenceOffsets: ReadonlyMap<number, number> = new Map(
	(["messageSent", "messageDelivered", "messageDropped"] as const).map((kind) => [
		kindId(kind),
		offsetOf(kind, "sequence"),
	]),
);

const pageLength = 256;
/** Beyond these limits, which bound the memory for any file, a message has no known type. */
const pagesMax = 131_072;
const typesMax = 65_535;

const pageKey = (from: number, sequence: number): number => from * 16_777_216 + Math.floor(sequence / pageLength);

export class MessageTypes {
	readonly kindIds: ReadonlySet<number> = new Set([sentId]);
	readonly #nameIndex: number;
	/** Type ids by sender and sequence number; 0 for none. */
	readonly #pages = new Map<number, Uint16Array>();
	readonly #types: (string | undefined)[] = [undefined];
	readonly #idsByType = new Map<string, number>();

	private constructor(nameIndex: number) {
		this.#nameIndex = nameIndex;
	}

	/** Null for a lab without programs. */
	static forPlan(plan: Pick<Plan, "names">): MessageTypes | null {
		const nameIndex = programMessageIndex(plan);
		return nameIndex < 0 ? null : new MessageTypes(nameIndex);
	}

	/** Accepts any event, also repeatedly. */
	onEvent(words: Int32Array, start: number): void {
		if (words[start + recordKindWord] !== sentId || words[start + sentNameOffset] !== this.#nameIndex) return;
		const sequence = words[start + (sequenceOffsets.get(sentId) as number)] as number;
		const key = pageKey(words[start + recordNodeWord] as number, sequence);
		if (!this.#pages.has(key) && this.#pages.size < pagesMax) this.#pages.set(key, new Uint16Array(pageLength));
		const page = this.#pages.get(key);
		if (page?.[sequence % pageLength] === 0)
			page[sequence % pageLength] = this.#intern(readMessageType(bodyOf(words, start)));
	}

	/** Undefined unless this is a program message. */
	typeOf(from: number, sequence: number): string | undefined {
		return this.#types[this.#pages.get(pageKey(from, sequence))?.[sequence % pageLength] ?? 0];
	}

	/** The type of the program message that an event sends, delivers or drops. */
	typeOfRecord(words: Int32Array, start: number): string | undefined {
		const kind = words[start + recordKindWord] as number;
		const sequenceOffset = sequenceOffsets.get(kind);
		if (sequenceOffset === undefined) return undefined;
		return this.typeOf(
			words[start + (kind === deliveredId ? deliveredFromOffset : recordNodeWord)] as number,
			words[start + sequenceOffset] as number,
		);
	}

	#intern(type: string): number {
		if (!this.#idsByType.has(type) && this.#idsByType.size < typesMax)
			this.#idsByType.set(type, this.#types.push(type) - 1);
		return this.#idsByType.get(type) ?? 0;
	}
}
