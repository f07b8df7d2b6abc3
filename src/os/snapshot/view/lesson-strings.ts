/** UI strings for the bank drawing in lessons. */

import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";

export const lessonBankStrings = {
	balance: (coins: number) => pluralise(coins, "coin"),
	records: (coins: number) => `counts ${formatThousands(coins)}`,
	title: "The coins now, and in the latest count",
	columns: ["Coins", "In branches", "In transit", "Total"],
	now: "Now",
	unknown: "unknown after the fault",
	count: "Count",
	snapshot: "Snapshot",
	begun: (time: string) => `begun at ${time}`,
	noCount: "Not counted yet",
	notCounted: "not counted",
	unfinished: (names: readonly string[], branches: number) =>
		`no total: waiting for ${names.length <= 3 ? names.join(", ") : `${names.length} of ${branches} branches`}`,
	markers: (count: number) => `using ${pluralise(count, "marker")}`,
	correct: "correct",
	difference: (coins: number) => `${formatThousands(Math.abs(coins))} ${coins < 0 ? "missing" : "too many"}`,
} as const;
