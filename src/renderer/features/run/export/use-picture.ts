/** The picture of the cluster that the export dialog previews and saves, and its story. */
import { useState } from "react";
import { useRun } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { isPlaying } from "../state/run-state.ts";
import { useStatusSentence } from "../status/use-status-sentence.ts";
import type { Picture } from "./picture-output.ts";
import { type ClusterMoment, renderTopologySvg, type StoryChoice } from "./screen-svg.ts";
import { type ReloadablePreview, usePreview } from "./use-preview.ts";

/** Null if there is no story, or if it is withheld. A playing run keeps the one from when the dialog opened. */
export function useStoryChoice(): StoryChoice | null {
	const run = useRun();
	const current = useStore(run.story.store, ({ open, failures }) => open ?? failures[0] ?? null);
	const [opened] = useState(() => ({ choice: current, wasPlaying: isPlaying(run.state) }));
	return opened.wasPlaying ? opened.choice : current;
}

export type ShownMoment = Pick<ClusterMoment, "shown" | "sentence">;

export function useClusterMoment(): ShownMoment {
	const run = useRun();
	const { sentence: currentStatus } = useStatusSentence(run);
	// A live run sends new states even while it is paused, so the picture keeps the one from when the dialog opened.
	const [{ shown, playingStatus }] = useState(() => ({
		shown: run.state.shown,
		playingStatus: isPlaying(run.state) ? currentStatus : null,
	}));
	// A paused run can still get its account and its conclusion.
	const { tone, headline, text } = playingStatus ?? currentStatus;
	return { shown, sentence: { tone, text: text === "" ? headline : `${headline}: ${text}` } };
}

export function useClusterPicture(moment: ClusterMoment): ReloadablePreview<Picture> {
	const run = useRun();
	return usePreview<Picture>([moment.theme, moment.sentence, moment.storyChoice?.subject], async (signal) => ({
		subject: "topology",
		svg: await renderTopologySvg(run, moment, signal),
		traits: {
			atUs: moment.shown?.view.virtualUs,
			theme: moment.theme,
			selections: [moment.storyChoice?.subject ?? null],
		},
	}));
}
