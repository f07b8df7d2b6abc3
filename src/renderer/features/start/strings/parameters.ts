/** UI strings for the parameter fields of the new-run dialog. */
export const parameterStrings = {
	parameters: {
		changed: (defaultText: string) => `Changed from ${defaultText}`,
		reset: (title: string) => `Reset ${title}`,
		byVariant: (defaultText: string) => `Set by the variant. In the lab: ${defaultText}`,
		unused: "Not used in this variant",
		range: (min: string | number, max: string | number) => `${min} to ${max}`,
		warningsHeading: "Before you start",
		startAnyway: "Start anyway",
		randomSeed: "random",
	},
} as const;
