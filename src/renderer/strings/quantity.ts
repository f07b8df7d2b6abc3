/** Texts of the input for an amount and its unit. */

export const quantityStrings = {
	unit: "Unit",
	unitName: (unit: string) => (unit === "us" ? "µs" : unit === "d" ? "days" : unit),
} as const;
