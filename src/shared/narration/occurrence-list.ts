/** The bounded list of a run's occurrences. It says so when a topic has reached its limit. Pure. */
import { oneLine } from "../events/preview.ts";
import { type NodeNoun, plainNodeNoun } from "../plan/node-noun.ts";
import type { Source, Telling } from "./narration.ts";
import { importances, type Occurrence, who } from "./turning-point.ts";

/** The narrators have a fixed number of topics, so this bounds the list. */
export const topicOccurrencesMax = 5_000;
const textCharsMax = 300;

export function toOccurrence(
	telling: Telling,
	{ index, atUs, node, name }: Source,
	nodeNoun = plainNodeNoun,
): Occurrence {
	const { topic, tone, text, pluralText = text, label = text, detail = "", nodes = [node] } = telling;
	return {
		atUs,
		index,
		owner: telling.owner ?? null,
		tone,
		importance: importances[telling.importance ?? "normal"],
		nodes: nodes.filter((candidate) => candidate >= 0),
		topic,
		subject: text.includes(who) ? oneLine(telling.subject ?? name, textCharsMax) : "",
		subjectNoun: telling.subjectNoun ?? nodeNoun.many,
		text: oneLine(text, textCharsMax),
		pluralText: oneLine(pluralText, textCharsMax),
		commonText: oneLine(telling.commonText ?? "", textCharsMax),
		countedText: oneLine(telling.countedText ?? "", textCharsMax),
		briefText: oneLine(telling.briefText ?? "", textCharsMax),
		detail: oneLine(detail, textCharsMax),
		label: oneLine(label, textCharsMax),
		togetherUs: telling.togetherUs ?? 0,
		isStatus: telling.isStatus ?? false,
		isRecurring: telling.isRecurring ?? false,
	};
}

function limitNotice({ topic }: Telling): Telling {
	const text = `further ${topic} are neither listed nor counted, because there are too many`;
	return { topic: "limits", tone: "progress", importance: "minor", text, label: `too many ${topic}`, nodes: [] };
}

interface Deferred {
	readonly tellings: () => readonly Telling[];
	readonly source: Source;
}

export class OccurrenceList {
	readonly #items: Occurrence[] = [];
	readonly #countsByTopic = new Map<string, number>();
	/** All of one time. */
	#deferred: Deferred[] = [];
	readonly #nodeNoun: NodeNoun;

	constructor(nodeNoun: NodeNoun) {
		this.#nodeNoun = nodeNoun;
	}

	/** In log order. Deferred ones are worded as if their time were over. */
	get items(): readonly Occurrence[] {
		const deferred = this.#deferred.flatMap(({ tellings, source }) =>
			tellings()
				.filter(({ topic }) => this.#countOf(topic) < topicOccurrencesMax)
				.map((telling) => toOccurrence(telling, source, this.#nodeNoun)),
		);
		return [...this.#items, ...deferred].sort((a, b) => a.index - b.index);
	}

	/** Without the deferred ones. */
	get count(): number {
		return this.#items.length;
	}

	add(telling: Telling, source: Source): void {
		const count = this.#countOf(telling.topic);
		this.#countsByTopic.set(telling.topic, count + 1);
		if (count < topicOccurrencesMax) this.#items.push(toOccurrence(telling, source, this.#nodeNoun));
		else if (count === topicOccurrencesMax) this.#items.push(toOccurrence(limitNotice(telling), source));
	}

	defer(tellings: () => readonly Telling[], source: Source): void {
		if (this.#deferred.length < topicOccurrencesMax) this.#deferred.push({ tellings, source });
	}

	/** Call it before an event at this time is handled. */
	advanceTo(atUs: number): void {
		if ((this.#deferred[0]?.source.atUs ?? atUs) === atUs) return;
		for (const { tellings, source } of this.#deferred) for (const telling of tellings()) this.add(telling, source);
		this.#deferred = [];
	}

	#countOf(topic: string): number {
		return this.#countsByTopic.get(topic) ?? 0;
	}
}
