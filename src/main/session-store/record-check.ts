/** Fast structural check of a record from an untrusted file: the cheap half of `decodeRecord`. */
import { headerWords, layoutOf, recordLengthWord } from "../../shared/events/event-record.ts";
import { eventKindById, eventKinds } from "../../shared/events/event-schema.ts";

const fixedWordsByKind = new Int32Array(eventKindById.length);
const bodyLengthWordByKind = new Int32Array(eventKindById.length);
for (const kind of eventKinds) {
	const layout = layoutOf(kind);
	fixedWordsByKind[layout.id] = layout.fixedWords;
	bodyLengthWordByKind[layout.id] = layout.bodyLengthWord;
}

/** @returns the record's length in words, or 0 if there is no valid record at `start` */
export function recordLength(words: Int32Array, start: number): number {
	if (start < 0 || start + headerWords > words.length) return 0;
	const id = words[start] as number;
	const fixedWordCount = fixedWordsByKind[id];
	if (fixedWordCount === undefined || fixedWordCount === 0) return 0;
	const totalWords = words[start + recordLengthWord] as number;
	if (totalWords < fixedWordCount || start + totalWords > words.length) return 0;
	const lengthWord = bodyLengthWordByKind[id] as number;
	const bodyBytes = lengthWord < 0 ? 0 : (words[start + lengthWord] as number);
	return bodyBytes >= 0 && fixedWordCount + ((bodyBytes + 3) >>> 2) === totalWords ? totalWords : 0;
}
