/** One sentence that says whether the cluster works at the displayed time, since when, and why. */
import { CircleCheck, CircleDashed, CircleX, type LucideIcon, TriangleAlert } from "lucide-react";
import { type CSSProperties, type ReactElement, useEffect } from "react";
import { useApp, useRun } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { StoryButton } from "./StoryButton.tsx";
import { symptomsOf } from "./situation.ts";
import type { StatusSentence } from "./status-sentence.ts";
import { useStatusSentence } from "./use-status-sentence.ts";
import "./status.css";

const icons: { readonly [tone in StatusSentence["tone"]]: LucideIcon } = {
	quiet: CircleDashed,
	good: CircleCheck,
	warning: TriangleAlert,
	bad: CircleX,
};

export function StatusLine(): ReactElement {
	const run = useRun();
	const { situation, sentence } = useStatusSentence(run);
	// The search for the other run of a comparison would delay that for the current one.
	const isCurrent = useStore(useApp().store, (state) => state.current === run);
	useEffect(() => run.causes.explain(isCurrent ? symptomsOf(situation) : null), [run, isCurrent, situation]);
	useEffect(() => () => run.causes.explain(null), [run]);
	const { tone, headline, text, announcement } = sentence;
	const Icon = icons[tone];
	return (
		<section className={`status-line is-${tone}`} aria-label={strings.runStatus.label}>
			<Icon aria-hidden="true" />
			<div className="status-text">
				<p className="status-sentence" style={{ "--chars": headline.length + text.length + 2 } as CSSProperties}>
					<strong>{text === "" ? headline : `${headline}:`}</strong> {text}
				</p>
			</div>
			{run.sharedRange === null && <StoryButton situation={situation} />}
			<p className="hidden-visually" aria-live="polite">
				{announcement}
			</p>
		</section>
	);
}
