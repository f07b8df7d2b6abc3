/** Asks a teacher which changed options mean the same as before, and marks the words that differ. */
import type { ReactElement } from "react";
import type { Rewording } from "../../application/lesson/editions/next-edition.ts";
import { strings } from "../strings.ts";
import "./rewording-list.css";

const labels = strings.rewording;

/** Marks everything from the first differing word to the last, so that swapped words show too. */
function Difference({ text, other }: { readonly text: string; readonly other: string }): ReactElement {
	const [words = [], others = []] = [text, other].map((each) => each.split(/(\s+)/));
	const start = words.findIndex((word, index) => word !== others[index]);
	const end = words.findLastIndex((word, index) => word !== others[index + others.length - words.length]) + 1;
	if (start < 0 || end <= start) return <span>{text}</span>;
	return (
		<span>
			{words.slice(0, start).join("")}
			<mark>{words.slice(start, end).join("")}</mark>
			{words.slice(end).join("")}
		</span>
	);
}

interface RewordingListProps {
	readonly rewordings: readonly Rewording[];
	/** The ids of the ticked ones. */
	readonly confirmed: readonly string[];
	onChange(confirmed: string[]): void;
}

export function RewordingList({ rewordings, confirmed, onChange }: RewordingListProps): ReactElement | null {
	if (rewordings.length === 0) return null;
	const toggle = (id: string): void =>
		onChange(confirmed.includes(id) ? confirmed.filter((other) => other !== id) : [...confirmed, id]);
	return (
		<fieldset className="rewordings">
			<legend>{labels.about}</legend>
			{rewordings.map(({ id, lesson, question, before, after }) => (
				<label key={id}>
					<input type="checkbox" checked={confirmed.includes(id)} onChange={() => toggle(id)} />
					<strong>{labels.sameMeaning(question, lesson)}</strong>
					<small className="soft">{labels.before}</small> <Difference text={before} other={after} />
					<small className="soft">{labels.after}</small> <Difference text={after} other={before} />
				</label>
			))}
		</fieldset>
	);
}
