/** Shortens the bodies of messages that are shown together, but never cuts away the place where two differ. Pure. */
import type { PlainValue } from "../codec.ts";
import { oneLine, type Spelling, wholeText } from "../events/preview.ts";
import type { JsonFields } from "../events/program-messages.ts";

const valueCharsMax = 42;
/** What is kept of a long value: its head, and the characters around a difference. */
const keptChars = { head: 16, before: 10, after: 18 } as const;
const fieldsMax = 12;

function commonLength(a: string, b: string): number {
	let length = 0;
	while (length < a.length && a[length] === b[length]) length++;
	return length;
}

/** Keeps the first and the last place at which the text differs from another with the same head. */
function abbreviate(text: string, others: readonly string[]): string {
	const places = others
		.flatMap((other) => (other === text ? [] : commonLength(text, other)))
		.filter((place) => place >= keptChars.head)
		.sort((a, b) => a - b);
	let end: number = places.length === 0 ? valueCharsMax : keptChars.head;
	let kept = text.slice(0, end);
	for (const place of [...places.slice(0, 1), ...places.slice(-1)]) {
		const start = Math.max(end, place - keptChars.before);
		kept += `${start > end ? "…" : ""}${text.slice(start, place + keptChars.after)}`;
		end = place + keptChars.after;
	}
	const closer = / ?[\]}"]$/.exec(text)?.[0] ?? "";
	// Half a number would read as another number. The bound keeps a difference inside a long run of digits.
	return `${kept}${end < text.length ? `…${closer}` : ""}`.replace(/-?[\d.]{0,9}…[\d.]{0,9}/g, "…").toWellFormed();
}

/** @param shown the values of all fields that the reader can compare */
export function valueText(value: PlainValue, shown: readonly PlainValue[], spell: Spelling): string {
	const text = wholeText(value, spell);
	return text.length <= valueCharsMax
		? text
		: abbreviate(
				text,
				shown.map((other) => wholeText(other, spell)),
			);
}

export function bodyText(fields: JsonFields, shown: readonly PlainValue[], spell: Spelling): string {
	const entries = Object.entries(fields);
	const texts = entries
		.slice(0, fieldsMax)
		.map(([name, value]) => `${oneLine(name, 40)}: ${valueText(value, shown, spell)}`);
	return `{ ${texts.join(", ")}${entries.length > fieldsMax ? ", …" : ""} }`;
}
