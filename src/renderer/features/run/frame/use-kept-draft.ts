/** Keeps the text at the prompt of a run's terminal across a reload. */
import { useEffect } from "react";
import { useApp } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import type { RunController } from "../state/run-controller.ts";

export function useKeptDraft({ store, terminal }: RunController): void {
	const learner = useStore(useApp().learners.store, ({ current }) => current?.id);
	const session = useStore(store, ({ run }) => run.session);
	useEffect(() => terminal.keepDraft(`session ${session} ${learner}`), [terminal, session, learner]);
}
