/** The summary's experiment, with the button that opens its lab in free play. */
import { Play } from "lucide-react";
import type { ReactElement } from "react";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import { viewsForPlan } from "../../views/registry.ts";
import { useLessonState } from "./context.ts";
import { LessonText } from "./LessonText.tsx";
import { singleClick } from "./single-click.ts";

const labels = strings.lesson.summary;

export function Experiment({ experiment }: { readonly experiment: NonNullable<Lesson["experiment"]> }): ReactElement {
	const app = useApp();
	const { text, lab, variant, parameters } = experiment;
	const labText = useLessonState(({ lesson: { labs = {} } }) => (Object.hasOwn(labs, lab) ? labs[lab] : undefined));
	const steps = useLessonState(({ lesson }) => lesson.steps);
	const open = async (): Promise<void> => {
		const started = await app.freePlay.open({ lab, variant, parameters, ...(labText !== undefined && { labText }) });
		const run = app.state.current;
		if (run === null || run.id !== started?.id) return;
		run.panels.showLessonExperiment(text);
		// A lab can have several views. The lesson's subject is the first of them that it shows.
		const views = viewsForPlan(run.plan);
		const [subject] = steps
			.flatMap(({ blocks }) => blocks)
			.flatMap((block) => (block.kind === "show" ? views.filter(({ name }) => name === block.view) : []));
		if (subject?.name === "shell") return run.terminal.open();
		if (subject !== undefined) run.panels.setServiceView(subject.title);
	};
	return (
		<section className="summary-experiment">
			<h3>{labels.experiment}</h3>
			<LessonText text={text} blockIndex={0} isInline />
			<button type="button" className="button" onClick={singleClick(open)}>
				<Play aria-hidden="true" /> {labels.freePlay}
			</button>
		</section>
	);
}
