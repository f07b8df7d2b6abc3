/** One sentence that says whether the cluster works at the displayed time. */
import { CircleCheck, CircleDashed, CircleX, type LucideIcon, TriangleAlert } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { useApp, useRun } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { StoryButton } from "./StoryButton.tsx";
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
	useEffect(() => run.causes.explain(isCurrent ? situation.symptoms : null), [run, isCurrent, situation]);
	useEffect(() => () => run.causes.explain(null), [run]);
	const { tone, headline, text, announcement } = sentence;
	const Icon = icons[tone];
	return (
		<section className={`status-line is-${tone}`} aria-label={strings.runStatus.label}>
			<Icon aria-hidden="true" />
			<p className="status-sentence">
				<strong>{headline}:</strong> {text}
			</p>
			{run.sharedRange === null && <StoryButton situation={situation} />}
			<p className="hidden-visually" aria-live="polite">
				{announcement}
			</p>
		</section>
	);
}
