/** The teacher's comment on an answer, as a combobox that offers earlier comments. */
import { type KeyboardEvent, type ReactElement, useId, useState } from "react";
import { markingLimits } from "../../../teaching/marking/records.ts";
import { strings } from "../../strings.ts";

const labels = strings.marking;

interface CommentFieldProps {
	readonly comment: string;
	readonly suggestions: readonly string[];
	change(comment: string): void;
}

export function CommentField({ comment, suggestions, change }: CommentFieldProps): ReactElement {
	const listId = useId();
	const [isOpen, setOpen] = useState(false);
	const [activeIndex, setActiveIndex] = useState(-1);
	const shown = isOpen ? suggestions : [];
	const active = shown[activeIndex];
	const resetList = (shouldOpen: boolean): void => {
		setOpen(shouldOpen);
		setActiveIndex(-1);
	};
	const accept = (suggestion: string): void => {
		change(suggestion);
		resetList(false);
	};
	const handleKey = (event: KeyboardEvent): void => {
		if (event.nativeEvent.isComposing || suggestions.length === 0) return;
		if (event.key === "ArrowDown" || event.key === "ArrowUp") {
			const next = event.key === "ArrowDown" ? activeIndex + 1 : Math.max(activeIndex, 0) - 1;
			setOpen(true);
			setActiveIndex((next + suggestions.length) % suggestions.length);
		} else if (event.key === "Enter" && active !== undefined) accept(active);
		else if (event.key === "Escape" && isOpen) resetList(false);
		else return;
		event.preventDefault();
	};
	return (
		<div className="marking-comment">
			<label className="field">
				<span>{labels.comment}</span>
				<input
					className="input"
					dir="auto"
					role="combobox"
					autoComplete="off"
					aria-autocomplete="list"
					aria-expanded={shown.length > 0}
					aria-controls={listId}
					aria-activedescendant={active === undefined ? undefined : `${listId}-${activeIndex}`}
					maxLength={markingLimits.commentChars}
					placeholder={suggestions.length > 0 ? labels.writeOrReuseComment : labels.writeComment}
					value={comment}
					onChange={({ target }) => {
						change(target.value);
						resetList(true);
					}}
					onFocus={() => resetList(true)}
					onBlur={() => resetList(false)}
					onKeyDown={handleKey}
				/>
			</label>
			<div id={listId} role="listbox" aria-label={labels.earlierComments} hidden={shown.length === 0}>
				{shown.map((suggestion, index) => (
					<div
						key={suggestion}
						id={`${listId}-${index}`}
						dir="auto"
						role="option"
						tabIndex={-1}
						title={suggestion}
						aria-selected={index === activeIndex}
						onMouseDown={(event) => {
							// Keeps the focus in the field.
							event.preventDefault();
							accept(suggestion);
						}}
					>
						{suggestion}
					</div>
				))}
			</div>
		</div>
	);
}
