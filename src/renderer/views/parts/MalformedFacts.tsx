/** Warns that a view is incomplete because `selectFacts` leaves out malformed facts. Only a file can contain them. */
import type { ReactElement } from "react";
import { isMalformedFact } from "../../../shared/fact.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge } from "./Badge.tsx";
import { StatusLine } from "./StatusLine.tsx";
import { viewStrings } from "./strings.ts";

export function MalformedFacts({ facts, nameOf }: Pick<ViewProps, "facts" | "nameOf">): ReactElement | null {
	const count = facts.filter((entry) => isMalformedFact(nameOf(entry), entry.value)).length;
	if (count === 0) return null;
	return (
		<StatusLine>
			<Badge tone="warning" icon="warning" text={viewStrings.malformed(count)} />
		</StatusLine>
	);
}
