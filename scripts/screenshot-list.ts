/** Describes the screenshots in the README and the manual. Independent of the browser that takes them. */
import { join } from "node:path";

export const screenshotFolder = join(import.meta.dirname, "..", "docs", "screenshots");
export const colourSchemes = ["light", "dark"] as const;
export type ColourScheme = (typeof colourSchemes)[number];

export interface Scene {
	readonly lab: string;
	/** Default: the lab's scenario. */
	readonly isFreePlay?: boolean;
	readonly seed: number;
	/** Simulation time shown, as typed into the dialog. */
	readonly until: string;
	/** Typed before the run plays, with their times. */
	readonly commands?: readonly string[];
	/** Presses Show why. */
	readonly showsWhy?: boolean;
	/** Regular expression for text that appears once the screen is complete. */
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

/** For the README. */
export const oneComputerInUse: Scene = {
	lab: "one-computer",
	isFreePlay: true,
	seed: 42,
	until: "20s",
	commands: [
		'4s ask laptop "echo milk and eggs > notes.txt"',
		'5s ask laptop "primes 1000000 &"',
		'6s ask laptop "collatz 80000 &"',
		'10s ask laptop "top"',
		"12s crash a1",
		'18s ask laptop "cat notes.txt"',
	],
	readyText: "^milk and eggs$",
};

const raftFailure: Scene = {
	lab: "leader-election",
	isFreePlay: true,
	seed: 42,
	until: "11900ms",
	commands: ["5s partition {server-1 server-2} {server-3 server-4 server-5 clients-1 clients-2}", "8s crash server-3"],
	showsWhy: true,
	readyText: "Both faults were needed",
};

export const screenshots: readonly Screenshot[] = [
	{
		name: "lesson",
		scene: { lesson: "Split-brain", step: "Two active servers", answer: 2 },
	},
	{
		name: "free-play",
		scene: { lab: "leader-election", isFreePlay: true, seed: 42, until: "3250ms", readyText: "Working" },
	},
	{
		name: "leader-election",
		scene: raftFailure,
	},
	{ name: "start", scene: null },
];

export function screenshotFileName({ name }: Screenshot, colour: ColourScheme): string {
	return `${name}-${colour}.png`;
}
