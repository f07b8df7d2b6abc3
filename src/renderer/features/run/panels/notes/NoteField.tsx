/** The text box of a note. Enter submits its form, and Esc gives the keys back to the run without losing the text. */
import type { ComponentProps, KeyboardEvent, ReactElement } from "react";
import { focusWorkplace } from "../../../../parts/focus.ts";

function onKeyDown(event: KeyboardEvent<HTMLTextAreaElement>): void {
	// An input method uses both keys itself.
	if (event.nativeEvent.isComposing) return;
	if (event.key === "Escape") focusWorkplace();
	if (event.key !== "Enter" || event.shiftKey) return;
	event.preventDefault();
	// Through the button, because a sandboxed frame submits no form by itself.
	event.currentTarget.form?.querySelector<HTMLElement>("button[type=submit]")?.click();
}

export function NoteField(props: ComponentProps<"textarea">): ReactElement {
	return <textarea className="input" dir="auto" rows={3} onKeyDown={onKeyDown} {...props} />;
}
