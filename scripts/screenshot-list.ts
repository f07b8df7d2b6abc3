/** Describes the screenshots in the README and the manual. Independent of the browser that takes them. */
import { join } from "node:path";

export const screenshotFolder = join(import.meta.dirname, "..", "docs", "screenshots");
/** Outside the manual, which every package contains. */
export const readmeFolder = join(screenshotFolder, "..", "readme");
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

export interface ClipNote {
	/** As typed into the dialog. */
	readonly at: string;
	readonly node: string;
	readonly text: string;
}

export interface Clip {
	/** The clip ends where the scene does. */
	readonly scene: Scene;
	readonly from: string;
	readonly notes: readonly ClipNote[];
	readonly bytesMax: number;
}

/** The terminal shows ten lines of a command. */
const writeProgram = `cat > primes.py <<'END'
from multiprocessing import Pool
def prime(n):
  return all(n % d for d in range(2, int(n**0.5) + 1))
def count(k):
  return sum(map(prime, range(k, k + 1000)))
if __name__ == "__main__":
  print(sum(Pool().map(count, range(2, 240000, 1000))))
END`;

export const readmeClip: Clip = {
	scene: {
		lab: "one-computer",
		isFreePlay: true,
		seed: 42,
		until: "19s",
		commands: [
			`4s ask laptop ${JSON.stringify(writeProgram)}`,
			'6s ask laptop "python primes.py"',
			"9500ms crash @rack-a",
		],
		readyText: "^21221$",
	},
	from: "3.5s",
	notes: [
		{ at: "9s", node: "a4", text: "An ordinary Python program runs on the cores of all machines." },
		{ at: "10s", node: "a1", text: "We crash a whole rack. The other two take over its tasks." },
		{ at: "18s", node: "laptop", text: "The answer is right. The user has only waited longer." },
	],
	bytesMax: 1_500_000,
};

export const clipFileName = (colour: ColourScheme): string => `one-computer-${colour}.gif`;

const raftFailure: Scene = {
	lab: "leader-election",
	isFreePlay: true,
	seed: 42,
	until: "14s",
	commands: ["4s crash server-3", "7s crash server-4", "10s crash server-2"],
	showsWhy: true,
	readyText: "All 3 faults were needed",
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
