/** Offers the latest learner's work on the start page. The computer may be shared, so the student must confirm it. */
import { ArrowRight } from "lucide-react";
import type { ReactElement } from "react";
import { flushSync } from "react-dom";
import { knownNames } from "../../../contract/learner-names.ts";
import { useApp } from "../../parts/context.ts";
import { Logo } from "../../parts/Logo.tsx";
import { strings } from "../../strings.ts";
import { progressText } from "./LearnerList.tsx";
import type { Learner } from "./state/learner.ts";

const labels = strings.learner;

export function ContinueCard({ learner }: { readonly learner: Learner }): ReactElement {
	const app = useApp();
	const names = knownNames(learner);
	const resume = (): void => {
		flushSync(() => app.learners.choose(learner.id));
		// The card of the learner's next lesson has replaced this one.
		document.querySelector<HTMLElement>(".card.next .go")?.focus();
	};
	return (
		<div className="card next">
			<div>
				<h2>{labels.welcomeBack}</h2>
				<p className="soft">{progressText({ learner })}</p>
				<div className="learner-continue">
					<button type="button" className="button primary go" onClick={resume}>
						{names.length === 0 ? labels.continueNameless : labels.continueAs(labels.names(names))}{" "}
						<ArrowRight aria-hidden="true" />
					</button>
					<button type="button" className="button" onClick={() => app.openDialog({ kind: "learner" })}>
						{labels.switchLearner}
					</button>
				</div>
			</div>
			<Logo />
		</div>
	);
}
