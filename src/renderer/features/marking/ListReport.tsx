/** Says how an opened class list was understood. */
import type { ReactElement } from "react";
import type { CallReply } from "../../../contract/calls.ts";

export type ListNotes = CallReply<"marking.roster">;

export function ListReport({ notes, warnings }: ListNotes): ReactElement {
	return (
		<>
			<p>{notes.join(" ")}</p>
			{warnings.map((warning) => (
				<p key={warning} className="tone-warning">
					{warning}
				</p>
			))}
		</>
	);
}
