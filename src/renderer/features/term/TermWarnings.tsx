/** The warnings of a course's assignments, and the notes behind the flags in its table. */
import type { ReactElement } from "react";
import type { TermTable } from "../../../teaching/marking/term-table.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { strings } from "../../strings.ts";

const labels = strings.term;

/** One unmatched file can hold back the zeros of a whole class, so students with the same note share a line. */
function listWarnings({ columns, rows }: TermTable, index: number): readonly string[] {
	const notes = rows.flatMap(({ name, cells }) => cells[index]?.notes.map((note) => ({ name, note })) ?? []);
	const lines = Array.from(
		Map.groupBy(notes, ({ note }) => note),
		([note, entries]) => `${labels.someStudents(entries.map(({ name }) => name))}: ${note}`,
	);
	return [...new Set([...(columns[index]?.warnings ?? []), ...lines])];
}

interface TermWarningsProps {
	readonly table: TermTable;
	onCheckFiles(assignment: string): void;
}

export function TermWarnings({ table, onCheckFiles }: TermWarningsProps): ReactElement | null {
	const groups = table.columns
		.map((column, index) => ({ column, warnings: listWarnings(table, index) }))
		.filter(({ warnings }) => warnings.length > 0);
	if (groups.length === 0) return null;
	return (
		<details className="term-warnings" open>
			<summary className="tone-warning">{labels.warnings(groups.flatMap(({ warnings }) => warnings).length)}</summary>
			<Scroll label={strings.marking.warnings}>
				{groups.map(({ column: { id, title, hasFilesToCheck }, warnings }) => (
					<div key={id} className="term-warning-group">
						<div>
							<strong>{title}</strong>
							{warnings.map((warning) => (
								<p key={warning}>{warning}</p>
							))}
						</div>
						{hasFilesToCheck && (
							<button type="button" className="button" onClick={() => onCheckFiles(id)}>
								{strings.marking.reconciliation.open}
							</button>
						)}
					</div>
				))}
			</Scroll>
		</details>
	);
}
