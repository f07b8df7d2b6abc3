/** The side column during Show why: the story and the faults that caused its failure, or only those faults. */
import { type ReactElement, useEffect } from "react";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { CauseSearch, Faults, useFold } from "./Faults.tsx";
import { OtherFailures, StoryPanel, UntoldFailure } from "./StoryPanel.tsx";
import { useFaultSections } from "./use-fault-sections.ts";

const labels = strings.overview.story;

export function Why(): ReactElement {
	const { story, causes } = useRun();
	const { open, untold, asked } = useStore(story.store, (state) => state);
	const isStopped = useStore(causes.store, ({ status }) => status === "stopped");
	const awaited = isStopped ? labels.unconfirmed : labels.awaited;
	const sections = useFaultSections(open ?? untold, { hasStory: open !== null });
	// It outlasts a story, which a visit to a step ends.
	const fold = useFold();
	const { setOpen } = fold;
	// Without a story or a service's reason, only the steps can tell the mechanism.
	const isGeneral = open?.story.reasons.every((reason) => reason.isGeneral) ?? untold?.isWithheld === true;
	const generalSubject = isGeneral ? (open ?? untold)?.subject : undefined;
	useEffect(() => void (generalSubject !== undefined && setOpen(true)), [generalSubject, setOpen]);
	return (
		<div className={open === null ? "overview" : "overview has-story"} tabIndex={-1}>
			{open !== null && (
				<Faults sections={sections} fold={fold} story={<StoryPanel open={open} />}>
					<OtherFailures open={open} />
				</Faults>
			)}
			{untold !== null && (
				<>
					<UntoldFailure subject={untold.subject} note={untold.isWithheld ? labels.withheld : awaited} />
					<Faults sections={sections} fold={fold}>
						<OtherFailures open={untold} />
					</Faults>
				</>
			)}
			{open === null && untold === null && asked !== null && <UntoldFailure subject={asked} note={labels.reading} />}
			{open === null && untold === null && sections.length > 0 && <Faults sections={sections} fold={fold} />}
			<CauseSearch />
		</div>
	);
}
