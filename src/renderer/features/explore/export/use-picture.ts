/** The picture that the export dialog previews and saves. */
import { useEffect, useState } from "react";
import type { DrawingTheme } from "../../../../application/drawing/palette.ts";
import { useApp, useRun } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { isPlaying } from "../state/run-state.ts";
import { useStatusSentence } from "../status/use-status-sentence.ts";
import { renderTimelineSvg, renderTopologySvg, type StoryChoice } from "./screen-svg.ts";

export const pictureFormats = ["svg-topology", "png-topology", "svg-timeline", "png-timeline"] as const;
export type PictureFormat = (typeof pictureFormats)[number];

export interface PictureRequest {
	/** Null if no picture is selected. */
	readonly format: PictureFormat | null;
	readonly isVisibleOnly: boolean;
	readonly theme: DrawingTheme;
	readonly storyChoice: StoryChoice | null;
}

/** Null if there is no story, or if it is withheld. A playing run keeps the one from when the dialog opened. */
export function useStoryChoice(): StoryChoice | null {
	const run = useRun();
	const current = useStore(run.story.store, ({ open, failures }) => open ?? failures[0] ?? null);
	const [opened] = useState(() => ({ choice: current, wasPlaying: isPlaying(run.state) }));
	return opened.wasPlaying ? opened.choice : current;
}

/** @returns the SVG; null while it is drawn, and undefined if that has failed */
export function usePicture({ format, isVisibleOnly, theme, storyChoice }: PictureRequest): string | null | undefined {
	const app = useApp();
	const run = useRun();
	const { sentence: currentStatus } = useStatusSentence(run);
	// A live run sends new states even while it is paused, so the picture keeps the one from when the dialog opened.
	const [{ shown, playingStatus }] = useState(() => ({
		shown: run.state.shown,
		playingStatus: isPlaying(run.state) ? currentStatus : null,
	}));
	// A paused run can still get its account and its conclusion.
	const status = playingStatus ?? currentStatus;
	const { tone, headline, text } = status;
	const key = JSON.stringify([format, isVisibleOnly, theme, storyChoice?.subject]);
	const [picture, setPicture] = useState<{ readonly key: string; readonly svg: string | undefined } | null>(null);
	useEffect(() => {
		if (format === null) return;
		let isCurrent = true;
		const sentence = { tone, text: text === "" ? headline : `${headline}: ${text}` };
		const drawing =
			format === "svg-topology" || format === "png-topology"
				? renderTopologySvg(run, format, { theme, shown, sentence, storyChoice })
				: renderTimelineSvg(run, format, { isVisibleOnly, theme });
		void app.attempt(drawing).then((svg) => isCurrent && setPicture({ key, svg }));
		return () => {
			isCurrent = false;
		};
	}, [app, run, key, format, isVisibleOnly, theme, storyChoice, shown, tone, headline, text]);
	return picture?.key === key ? picture.svg : null;
}
