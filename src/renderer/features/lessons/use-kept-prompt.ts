/** Keeps the text at the prompt of a lesson's terminal across a reload. */
import { useEffect } from "react";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { useLessonState } from "./context.ts";

export function useKeptPrompt(): void {
	const learner = useStore(useApp().learners.store, ({ current }) => current?.id);
	const terminal = useLessonState(({ run, isPreview }) => (isPreview ? undefined : run?.controller.terminal));
	// A lesson's runs get new sessions after a reload, and students can share a tab.
	const owner = useLessonState(({ lesson, isAssigned }) => `${isAssigned ? "assigned" : "lesson"} ${lesson.id}`);
	useEffect(() => terminal?.keepDraft(`${owner} ${learner}`), [terminal, owner, learner]);
}
