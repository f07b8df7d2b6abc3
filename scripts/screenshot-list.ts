/** Describes the screenshots in the README and the user guide. Independent of the browser that takes them. */
import { join } from "node:path";

export const screenshotFolder = join(import.meta.dirname, "..", "docs", "screenshots");
export const colourSchemes = ["light", "dark"] as const;
export type ColourScheme = (typeof colourSchemes)[number];

export interface Scene {
	readonly lab: string;
	readonly seed: number;
	/** Simulation time shown: `until` as typed into the dialog, `clock` as the window displays it. */
	readonly until: string;
	readonly clock: string;
	readonly stage: string;
	/** Node to select in the table, followed by `keys` to press. */
	readonly select?: string;
	readonly keys?: readonly string[];
	/** Regular expression for text that appears once the stage is fully drawn. */
	readonly readyText: string;
}

/** A lesson step, reached by choosing the same option in every earlier question. */
export interface LessonScene {
	readonly lesson: string;
	readonly step: string;
	/** Zero-based index of the option. */
	readonly answer: number;
}

export interface Screenshot {
	readonly name: string;
	/** Null for the start screen. */
	readonly scene: Scene | LessonScene | null;
}

export const screenshots: readonly Screenshot[] = [
	{
		name: "lesson",
		scene: { lesson: "Split-brain", step: "Two active servers", answer: 2 },
	},
	{
		name: "front-door",
		scene: {
			lab: "front-door",
			seed: 42,
			until: "6.25s",
			clock: "00:06.250",
			stage: "Split view",
			select: "web-3",
			readyText: "[1-9][\\d,]* events",
		},
	},
	{
		name: "leader-election",
		scene: {
			lab: "leader-election",
			seed: 42,
			until: "4s",
			clock: "00:04.000",
			stage: "Services",
			readyText: "is the leader",
		},
	},
	{ name: "start", scene: null },
];

export function screenshotFileName({ name }: Screenshot, colour: ColourScheme): string {
	return `${name}-${colour}.png`;
}
