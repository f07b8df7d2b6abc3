/** Plays the edited lesson with the students' controller, on an action log that exists only in memory. */

import { programBlocksOf } from "../../../../teaching/lesson/exercise.ts";
import type { Lesson } from "../../../../teaching/lesson/lesson.ts";
import { type ActionLog, isProgramAction, type LessonAction } from "../../../../teaching/lesson/progress/action-log.ts";
import { defaultLessonSeed } from "../../../../teaching/lesson/progress/simulation.ts";
import { type LessonOutline, locateLine } from "../../../../teaching/lesson-editor/lesson-document.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import { LessonController } from "../../lessons/state/lesson-controller.ts";
import type { RunHost } from "../../run/state/run-host.ts";

type Position = ReturnType<typeof locateLine> & { readonly lesson: Lesson };

/** The log of a student who has reached a block. The lesson's head corresponds to the summary page. */
function logUpTo({ lesson, step, block: blockIndex }: Position): ActionLog {
	if (step < 0) return [{ kind: "finish" }];
	const passed = lesson.steps
		.slice(0, step + 1)
		.flatMap(({ blocks }, index) => (index < step ? blocks : blocks.slice(0, Math.max(0, blockIndex))));
	const actions = passed.map((block, index): LessonAction => {
		const ordinal = passed.slice(0, index + 1).filter(({ kind }) => kind === block.kind).length;
		if (block.kind !== "predict")
			return { kind: "reveal", block: "id" in block ? block.id : `${block.kind}:${ordinal}` };
		return {
			kind: "answer",
			block: block.id,
			text: "",
			chosen: [
				Math.max(
					0,
					block.options.findIndex(({ isRight }) => isRight),
				),
			],
		};
	});
	return [...actions, { kind: "next", to: step }];
}

/** The parts of a lesson that its page reads only once. */
const fixedParts = ({ labs, terms, steps }: Lesson): string =>
	JSON.stringify([labs, terms, programBlocksOf(steps).map(({ text, hints, feedback, ...setup }) => setup)]);

export class LessonPreview {
	/** `generation` counts the controllers. */
	readonly store = new Store<{ readonly controller: LessonController | null; readonly generation: number }>({
		controller: null,
		generation: 0,
	});
	readonly #host: RunHost;
	readonly #requests: LatestRequest<Position>;
	#position: Position | null = null;
	#log: ActionLog = [];

	constructor(host: RunHost) {
		this.#host = host;
		this.#requests = new LatestRequest({
			run: (position, signal) => this.#show(position, signal),
			fail: (error) => host.fail(error),
		});
	}

	/** Keeps the teacher's input while the cursor stays in its block. */
	showLine(outline: LessonOutline, line: number): void {
		const position = { ...locateLine(outline, line), lesson: outline.lesson };
		const { lesson, step, block } = this.#position ?? {};
		const shownStep = this.store.get().controller?.state.step.index;
		if (
			lesson === position.lesson &&
			step === position.step &&
			block === position.block &&
			shownStep === Math.max(0, step)
		)
			return;
		this.#position = position;
		this.#requests.request(position);
	}

	close(): void {
		this.#requests.close();
		this.store.get().controller?.close();
	}

	async #show(position: Position, closed: AbortSignal): Promise<void> {
		const lesson = { ...position.lesson, earlier: null };
		const { controller: previous, generation } = this.store.get();
		this.#log = [...this.#log.filter(isProgramAction), ...logUpTo(position)];
		if (previous !== null && fixedParts(previous.state.lesson) === fixedParts(lesson)) return previous.revise(lesson);
		const append = async (actions: ActionLog): Promise<ActionLog> => {
			this.#log = [...this.#log, ...actions];
			return this.#log;
		};
		const lessonCase = { lesson, seed: defaultLessonSeed, isAssigned: false, isPreview: true };
		const controller = await LessonController.open(this.#host, lessonCase, { append });
		if (closed.aborted) return controller.close();
		this.store.set({ controller, generation: generation + 1 });
		previous?.close();
	}
}
