/** The fields of a message body or a state, as compact wrapping text. */

import type { ReactElement } from "react";
import { spellingOf } from "../../../../../shared/projection/program-nodes.ts";
import { useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { fieldTexts } from "../../state/programs/program-state-text.ts";

export const fieldsMax = 40;
/** Set by the runtime, and so of less interest than the program's own fields. */
const callFields: readonly string[] = ["msg_id", "in_reply_to"];

/** @param node the values are written in the language of its program */
export function Fields({ json, node }: { readonly json: string | null; readonly node: number }): ReactElement | null {
	const all = fieldTexts(json, spellingOf(useRun().plan.nodes[node]));
	const fields = all
		.toSorted((a, b) => Number(callFields.includes(a.name)) - Number(callFields.includes(b.name)))
		.slice(0, fieldsMax);
	if (fields.length === 0) return null;
	return (
		<span className="program-fields">
			{fields.map(({ name, text }, position) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: truncated names can be equal
				<span key={position} className={callFields.includes(name) ? "soft" : undefined}>
					<span className="soft">{name}</span> {text}{" "}
				</span>
			))}
			{all.length > fields.length && (
				<span className="soft">{strings.programSteps.moreFields(all.length - fields.length)}</span>
			)}
		</span>
	);
}
