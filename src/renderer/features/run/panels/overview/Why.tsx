/** The side column during Show why: the story and the faults that caused its failure, or only their chain. */
import { type ReactElement, useEffect } from "react";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { CauseSearch, Faults, useFold } from "./Faults.tsx";
import { OtherFailures, StoryPanel } from "./StoryPanel.tsx";
import { useFaultSections } from "./use-fault-sections.ts";

export function Why(): ReactElement {
	const open = useStore(useRun().story.store, (state) => state.open);
	const sections = useFaultSections(open);
	// It outlasts a story, which a visit to a step ends.
	const fold = useFold();
	const { setOpen } = fold;
	// No service has a reason for such a story, so only the chain can tell the mechanism.
	const generalSubject = open?.story.reasons.every(({ isGeneral }) => isGeneral) ? open.subject : null;
	useEffect(() => void (generalSubject !== null && setOpen(true)), [generalSubject, setOpen]);
	return (
		<div className={open === null ? "overview" : "overview has-story"} tabIndex={-1}>
			{open !== null && (
				<Faults sections={sections} fold={fold} story={<StoryPanel open={open} />}>
					<OtherFailures open={open} />
				</Faults>
			)}
			{open === null && sections.length > 0 && <Faults sections={sections} fold={fold} />}
			<CauseSearch />
		</div>
	);
}
