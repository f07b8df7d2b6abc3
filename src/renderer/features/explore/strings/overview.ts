/** UI strings for the Overview panel. The sentences about faults and turning points come from src/shared. */
import type { TurningPointTone } from "../../../../shared/overview/turning-point.ts";
import { counted } from "../../../../shared/overview/turning-point-text.ts";
import { formatThousands } from "../../../../shared/units.ts";

const tones: { readonly [tone in TurningPointTone]: string } = {
	fault: "Fault",
	repair: "Repair",
	problem: "Problem",
	recovery: "Recovery",
	progress: "Progress",
};

export const overviewStrings = {
	overview: {
		faults: {
			heading: "What is broken now?",
			none: "No faults are active.",
			howToBreak: "Right-click a node or a link to break it.",
			openGuide: "Read the guide",
			startsBranch: "A repair here starts a new branch.",
			repairOf: (label: string, fault: string) => `${label}: ${fault}`,
			count: (count: number) => counted(count, "fault"),
			hidden: (count: number) => `${formatThousands(count)} more`,
			showHidden: "Scroll to the other faults",
			more: (count: number) => `and ${formatThousands(count)} more`,
		},
		account: {
			heading: "What happened?",
			tones,
			loading: "Reading the run…",
			noneUntil: (time: string) => `Reading the run… Nothing up to ${time}.`,
			none: "Nothing yet. Faults and their effects appear here as the run plays.",
			failed: "The events of this run could not be read.",
			retry: "Try again",
			later: "Later in this run",
			goTo: "Go to this time",
			inspect: "Inspect event",
			toLive: "Back to live",
		},
		checks: { heading: "Does it still work?" },
	},
} as const;
