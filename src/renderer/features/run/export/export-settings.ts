/** The options of the export dialog. They outlast a change of its pane. */
import type { DrawingTheme } from "../../../../drawing/palette.ts";
import type { RunController } from "../state/run-controller.ts";
import { timelineRegistry } from "../timeline/timeline-registry.ts";
import type { TypedRange } from "./clip/clip-range.ts";
import { fullScope, type Scope } from "./scope.ts";
import type { StoryChoice } from "./screen-svg.ts";
import type { ShownMoment } from "./use-picture.ts";

export const dataChoices = ["session", "csv-excel", "csv", "jsonl", "trace", "otlp", "pcapng", "shiviz"] as const;
export type DataChoice = (typeof dataChoices)[number];

/** Only a timeline can show the story's request. The others then have the whole run. */
export type Part = "whole" | "visible" | "request";

export interface ExportSettings {
	readonly part: Part;
	readonly theme: DrawingTheme;
	readonly isEveryEvent: boolean;
	readonly hasStory: boolean;
	readonly hasCauses: boolean;
	readonly hasNotes: boolean;
	/** Null for the whole run. */
	readonly clipRange: TypedRange | null;
	readonly hasClipNotes: boolean;
	readonly data: DataChoice;
}

export interface PaneProps {
	readonly settings: ExportSettings;
	change(changes: Partial<ExportSettings>): void;
	/** As it was when the dialog opened. */
	readonly visible: Scope;
	readonly storyChoice: StoryChoice | null;
	readonly moment: ShownMoment;
}

export function initialSettings(run: RunController, storyChoice: StoryChoice | null): ExportSettings {
	return {
		part: "whole",
		// Whatever the window's theme, because pictures go into documents and onto paper.
		theme: "light",
		isEveryEvent: timelineRegistry.read(run.id)?.isEveryEvent === true,
		hasStory: storyChoice !== null && "story" in storyChoice,
		hasCauses: true,
		hasNotes: false,
		clipRange: null,
		hasClipNotes: true,
		data: "session",
	};
}

export const scopeOf = (part: Part, visible: Scope): Scope => (part === "visible" ? visible : fullScope);
