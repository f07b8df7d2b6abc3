/**
 * Submits forms by script. In a sandbox without `allow-forms`, a browser neither validates a form nor fires its submit
 * event, and a page cannot always find out that it is in one. Follows "Form submission" in the HTML standard.
 */

/** Without a submit button, Enter submits a form that has only one such field. */
const textFieldTypes = /^(text|search|tel|url|email|password|date|month|week|time|datetime-local|number)$/;

const isSubmitButton = (element: Element | null): element is HTMLButtonElement | HTMLInputElement =>
	(element instanceof HTMLButtonElement || element instanceof HTMLInputElement) && element.type === "submit";

const isTextField = (target: EventTarget | null): target is HTMLInputElement =>
	target instanceof HTMLInputElement && textFieldTypes.test(target.type);

function submit(form: HTMLFormElement, submitter: HTMLButtonElement | HTMLInputElement | null): void {
	if (!form.isConnected) return;
	if (form.noValidate || submitter?.formNoValidate || form.reportValidity())
		form.dispatchEvent(new SubmitEvent("submit", { bubbles: true, cancelable: true, submitter }));
}

/** Also covers Enter in a field, for which the browser clicks the form's first submit button. */
function onClick(event: MouseEvent): void {
	const button = event.target instanceof Element ? event.target.closest("button, input") : null;
	if (event.defaultPrevented || !isSubmitButton(button) || button.disabled || button.form === null) return;
	event.preventDefault();
	submit(button.form, button);
}

/** Browsers submit on keypress, which does not occur after a cancelled keydown or during text composition. */
function onKeyPress(event: KeyboardEvent): void {
	const form = isTextField(event.target) ? event.target.form : null;
	if (event.key !== "Enter" || event.defaultPrevented || form === null) return;
	const controls = [...form.elements];
	if (controls.some(isSubmitButton) || controls.filter(isTextField).length > 1) return;
	event.preventDefault();
	submit(form, null);
}

/** Listens on the window, so that the components' handlers run first, as they do before a default action. */
export function submitFormsByScript(): void {
	window.addEventListener("click", onClick);
	window.addEventListener("keypress", onKeyPress);
}
