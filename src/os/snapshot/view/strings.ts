/** UI strings for the snapshot view, which shows a bank. */
import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";
export const snapshotStrings = {
	title: "Bank",
	description: "Bank branches send each other money. Each snapshot must find the correct total.",
	totalMoney: (total: string) => `${total} at the start`,
	unknownInFlight: "After a crash or a lost message, the money in transit is unknown.",
	allCorrect: (count: number) =>
		count === 1 ? "The snapshot has the correct total" : `All ${count} snapshots have the correct total`,
	someWrong: (numbers: readonly number[]) => `Different total: snapshot ${numbers.join(", ")}`,
	noSnapshots: "No finished snapshots yet",
	accounts: "Accounts and money in transit",
	inAccounts: "in accounts",
	inFlight: "in transit",
	snapshots: "Snapshots, latest first",
	snapshotColumn: "No.",
	columns: { accounts: "in accounts", inFlight: "in transit", sum: "total", result: "result" },
	correct: "correct",
	missing: (money: string) => `${money} missing`,
	surplus: (money: string) => `${money} too much`,
	incomplete: (parts: number, total: number) => `${parts} of ${total} parts`,
	markers: (snapshot: number) => `Markers of snapshot ${snapshot}`,
	formula: "N (N − 1)",
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const snapshotCaptionStrings = {
	coins: (count: number) => pluralise(count, "coin"),
	wrong: (count: number) => `${pluralise(count, "snapshot differs", "snapshots differ")} from the opening total`,
	right: (count: number) => `${pluralise(count, "snapshot has", "snapshots have")} the correct total`,
} as const;

export const snapshotOutlineStrings = {
	legend: "coins at the branch",
	coins: (count: number) => [pluralise(count, "coin"), formatThousands(count)],
} as const;

export const snapshotShelfStrings = {
	noun: ["snapshot", "snapshots"],
	partNoun: ["count", "counts"],
	totals: "Coins in each snapshot",
	part: (balance: number, inTransit: number) =>
		`counted ${formatThousands(balance)}${inTransit > 0 ? ` + ${formatThousands(inTransit)}` : ""}`,
	notAsked: "has not counted",
	noPart: "waits for a marker",
	total: (snapshot: number, coins: number) => `#${snapshot}: ${formatThousands(coins)}`,
	noTotal: (snapshot: number) => `#${snapshot}: no total`,
	legend: {
		part: "its part of the total",
		pending: "in progress",
		missing: "held up",
		new: "correct total",
		bad: "wrong total",
	},
	describePart: ({ snapshot, balance, underway }: Readonly<Record<"snapshot" | "balance" | "underway", number>>) =>
		`counted ${pluralise(balance, "coin")} of its own and ${formatThousands(underway)} in transit for snapshot ${snapshot}`,
	describeNoPart: (snapshot: number) => `has not finished its part of snapshot ${snapshot}`,
	describeTotal: (snapshot: number, coins: number) => `snapshot ${snapshot} found ${pluralise(coins, "coin")}`,
	describeNoTotal: (snapshot: number) => `snapshot ${snapshot} has not finished`,
} as const;
