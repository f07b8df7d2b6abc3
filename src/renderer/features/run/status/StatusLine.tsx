/** One sentence that says whether the cluster works at the displayed time. */
import { CircleCheck, CircleDashed, CirclePlay, CircleX, type LucideIcon, TriangleAlert } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { isPlaying } from "../state/run-state.ts";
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
	// Not part of the sentence, which exported pictures also show.
	const awaitsPlay = useRunState((state) => state.listed?.view.events === 0 && !isPlaying(state));
	const { tone, announcement } = sentence;
	const { headline, text } = awaitsPlay ? strings.runStatus.ready : sentence;
	const Icon = awaitsPlay ? CirclePlay : icons[tone];
	return (
		<section className={`status-line is-${tone}`} aria-label={strings.runStatus.label}>
			<Icon aria-hidden="true" />
			<p className="status-sentence">
				<strong>{headline}:</strong> {text}
			</p>
			{run.state.mode !== "comparing" && <StoryButton situation={situation} />}
			<p className="hidden-visually" aria-live="polite">
				{awaitsPlay ? headline : announcement}
			</p>
		</section>
	);
}
