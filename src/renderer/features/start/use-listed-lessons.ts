/** The lessons for a list, in which two terms' copies of one lesson must not look the same. */
import { useMemo } from "react";
import { useApp } from "../../parts/context.ts";
import type { AppState } from "../../shell/app-state.ts";
import { useStore } from "../../state/store.ts";
import { withDistinctTitles } from "../course/state/course-titles.ts";

export function useListedLessons(): readonly AppState["lessons"][number][] {
	const app = useApp();
	const lessons = useStore(app.store, (state) => state.lessons);
	const items = useStore(app.teaching.store, (state) => state.items);
	return useMemo(() => withDistinctTitles(lessons, items), [lessons, items]);
}
