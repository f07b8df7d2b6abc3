/** List of learners to continue as. Progress and save time distinguish equal names. */
import { Users } from "lucide-react";
import { type ReactElement, useEffect, useRef } from "react";
import { knownNames, type LearnerChoice } from "../../../contract/learner-names.ts";
import { strings } from "../../strings.ts";

const labels = strings.learner;

interface LearnerListProps {
	readonly choices: readonly LearnerChoice[];
	onChoose(choice: LearnerChoice): void;
}

export function displayName({ learner, work }: LearnerChoice): string {
	if (work !== undefined) return labels.student(work.student.name, work.student.number);
	const names = knownNames(learner);
	return names.length === 0 ? labels.nameless : labels.names(names);
}

export function progressText({ learner, work }: LearnerChoice): string {
	const dateFormat = new Intl.DateTimeFormat("en", { dateStyle: "medium", timeStyle: "short", hourCycle: "h23" });
	const lessons = work?.lessons ?? [learner, ...learner.works].flatMap((scope) => scope.lessons);
	return labels.summary(
		lessons.length,
		lessons.filter(({ isDone }) => isDone).length,
		dateFormat.format(learner.savedMs),
	);
}

export function LearnerList({
	choices,
	onChoose,
	label = (names) => names,
}: LearnerListProps & { label?(names: string): string }): ReactElement {
	return (
		<ul className="rows learner-others">
			{choices.map((choice) => {
				const { learner, work } = choice;
				return (
					<li key={`${learner.id} ${work?.work}`}>
						<button type="button" className="shelf-row" onClick={() => onChoose(choice)}>
							<Users aria-hidden="true" />
							<span>
								<strong>{label(displayName(choice))}</strong>
								<small>{progressText(choice)}</small>
							</span>
						</button>
					</li>
				);
			})}
		</ul>
	);
}

/**
 * Offers to continue as a known learner with the entered name. Takes the focus, so that Enter continues the latest
 * work.
 */
export function ContinueOffer({
	choices,
	onChoose,
	onSeparate,
}: LearnerListProps & { onSeparate(): void }): ReactElement {
	const section = useRef<HTMLElement>(null);
	useEffect(() => section.current?.querySelector("button")?.focus(), []);
	return (
		<section ref={section} className="learner-offer" aria-label={labels.sameNamePrompt}>
			<p>{labels.sameNamePrompt}</p>
			<LearnerList choices={choices} onChoose={onChoose} label={labels.continueAs} />
			<button type="button" className="button" onClick={onSeparate}>
				{labels.beginSeparately}
			</button>
		</section>
	);
}
