/** Hook for the scales of a `try` block's slider and plot. */
import { useEffect, useState } from "react";
import type { BlockOf } from "../../../teaching/lesson/lesson.ts";
import { requestScales, type TryScales } from "../../../teaching/lesson/progress/try-scales.ts";
import { useApp } from "../../parts/context.ts";
import { useLesson } from "./context.ts";

const noScales: TryScales = { limits: null, goal: null };

/** Undefined while they are being read. */
export function useTryScales(block: BlockOf<"try">): TryScales | undefined {
	const app = useApp();
	const lesson = useLesson();
	const [scales, setScales] = useState<TryScales>();
	useEffect(() => {
		let isCurrent = true;
		const reply = app.client.call("lessons.tryScales", requestScales(lesson.state, block));
		void app.attempt(reply).then((result) => isCurrent && setScales(result ?? noScales));
		return () => {
			isCurrent = false;
		};
	}, [app, lesson, block]);
	return scales;
}
