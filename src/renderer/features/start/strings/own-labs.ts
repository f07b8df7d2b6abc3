/** UI strings for custom labs, which teachers add to the labs folder. */
import { pluralise } from "../../../../shared/plural.ts";

const listedFilesMax = 3;

export const ownLabStrings = {
	ownLabs: {
		fallbackGuide: "This session has no guide of its own. You see the guide of the same lab in Quorate.",
		invalid: (files: readonly string[]) => {
			const others = files.length > listedFilesMax ? ` and ${files.length - listedFilesMax} more` : "";
			return `${pluralise(files.length, "lab file")} cannot be used: ${files.slice(0, listedFilesMax).join(", ")}${others}`;
		},
	},
} as const;
