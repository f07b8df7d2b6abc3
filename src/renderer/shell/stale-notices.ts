/**
 * Removes notices and finished jobs when the user leaves the screen that showed them, or opens another file. Those that
 * arrived after the user's last input stay: they are about the navigation itself, such as a warning about that file.
 */

import type { Store } from "../state/store.ts";
import type { AppState } from "./app-state.ts";

const screenOf = ({ page, lesson, current, fileAttempts }: AppState): string =>
	JSON.stringify([page, lesson?.id, current?.state.run.session, fileAttempts]);

/** Input that can lead to another screen. */
const inputEvents = ["pointerdown", "keydown", "drop", "change", "popstate"];

/** @param input the window */
export function removeStaleNotices(store: Store<AppState>, input: Pick<EventTarget, "addEventListener">): void {
	let screen = screenOf(store.get());
	let seen = new Set<unknown>();
	const onInput = (): void => {
		const { notices, jobs } = store.get();
		// The result of the coupling benchmark belongs to its view.
		seen = new Set([...notices, ...jobs.filter(({ kind, state }) => state !== "running" && kind !== "coupling")]);
	};
	for (const type of inputEvents) input.addEventListener(type, onInput, { capture: true });
	store.subscribe(() => {
		const state = store.get();
		if (screenOf(state) === screen) return;
		screen = screenOf(state);
		store.set({
			notices: state.notices.filter((notice) => !seen.has(notice)),
			jobs: state.jobs.filter((job) => !seen.has(job)),
			areNotesOpen: false,
		});
	});
}
