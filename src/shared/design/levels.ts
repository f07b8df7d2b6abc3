/** The levels of every design task. Pure. */

/** Each level needs those before it. */
export const designLevels = [
	{ id: "works", title: "Works at all", text: "All checks pass when nothing fails." },
	{
		id: "one-fault",
		title: "Survives the first fault",
		text: "They also pass under the task's first fault, wherever it hits.",
	},
	{ id: "all-faults", title: "Survives all faults", text: "They pass under each of its faults, also at random times." },
	{
		id: "budget",
		title: "Survives within the budget",
		text: "The design survives all faults, and costs no more than the budget.",
	},
] as const;

export const levelsBefore = (id: (typeof designLevels)[number]["id"]): number =>
	designLevels.findIndex((level) => level.id === id);
