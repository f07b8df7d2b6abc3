/** Serialises a program's state or message body within a length limit. Pure. */

import { stepJsonCharsMax } from "../../../contract/step-views.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import { preview } from "../../../shared/events/preview.ts";
import { hasFields } from "../../../shared/events/program-messages.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";

/** Tried in turn. */
const fieldCharsLimits = [4_096, 256] as const;

function tryStringify(value: PlainValue): string | undefined {
	try {
		return JSON.stringify(value);
	} catch {
		return undefined; // nested too deeply for the stack
	}
}

/** The length makes most changes visible that the preview hides. */
function abbreviate(value: PlainValue, charsMax: number): PlainValue {
	const length = tryStringify(value)?.length;
	if (length === undefined) return preview(value);
	return length <= charsMax ? value : `${preview(value)} (${pluraliseUngrouped(length, "character")})`;
}

/** @returns valid JSON, in which the largest fields are replaced by previews if necessary */
export function toBoundedJson(value: PlainValue): string {
	const whole = tryStringify(value);
	if (whole !== undefined && whole.length <= stepJsonCharsMax) return whole;
	for (const charsMax of hasFields(value) ? fieldCharsLimits : []) {
		const json = JSON.stringify(
			Object.fromEntries(
				Object.entries(value as object).map(([field, item]) => [field, abbreviate(item as PlainValue, charsMax)]),
			),
		);
		if (json.length <= stepJsonCharsMax) return json;
	}
	return JSON.stringify(abbreviate(value, 0));
}
