/** Names the screen in the title of the window. */
import { useEffect } from "react";
import { withoutOverrides } from "../../drawing/text/direction.ts";
import { strings } from "../strings.ts";

/** @param subjects the most specific first, because a task bar cuts the title off */
export function useWindowTitle(...subjects: readonly (string | undefined)[]): void {
	const title = [...subjects, strings.app.name].filter(Boolean).join(" · ");
	useEffect(() => {
		document.title = withoutOverrides(title);
	}, [title]);
}
