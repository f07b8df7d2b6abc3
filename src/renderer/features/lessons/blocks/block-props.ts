/** Props common to all block components. */
import type { BlockOf, LessonBlock } from "../../../../teaching/lesson/lesson.ts";
import type { BlockProgress } from "../../../../teaching/lesson/progress/progress.ts";

export interface BlockProps<Kind extends LessonBlock["kind"]> {
	readonly block: BlockOf<Kind>;
	readonly progress: BlockProgress;
	/** Position in the step. */
	readonly index: number;
}
