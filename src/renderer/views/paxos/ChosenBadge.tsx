/** The conclusion of the lesson drawing of Paxos. */
import type { ReactElement } from "react";
import { paxosStrings as labels } from "../../../os/paxos/view/strings.ts";
import { capitalise } from "../../../shared/check/check-sentence.ts";
import { Badge } from "../parts/Badge.tsx";

export function ChosenBadge({ chosen }: { readonly chosen: readonly string[] }): ReactElement {
	const text = capitalise(labels.chosen(chosen));
	if (chosen.length === 0) return <Badge tone="quiet" icon="wait" text={text} />;
	return chosen.length === 1 ? (
		<Badge tone="good" icon="check" text={text} />
	) : (
		<Badge tone="bad" icon="cross" text={text} />
	);
}
