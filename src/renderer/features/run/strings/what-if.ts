/** UI strings for "What if?": its panel, and the comparison that it opens. */
import { joinWithAnd } from "../../../../shared/command/wording.ts";

type Names = readonly string[];

const namedNodesMax = 4;
const list = (names: Names): string =>
	names.length > namedNodesMax ? `${names[0]} and ${names.length - 1} more nodes` : joinWithAnd(names);
const agree = (names: Names, singular: string, plural: string): string =>
	`${list(names)} ${names.length === 1 ? singular : plural}`;
const leaderNow = (names: Names): string =>
	names.length === 0 ? "the new run had none" : `in the new run ${agree(names, "was", "were")}`;

export const whatIfStrings = {
	intro: "Change a setting to repeat this run with the same seed and your faults.",
	compare: "Repeat and compare",
	variants: "Or try a variant",
	variantsInFreePlay: "A variant changes only the settings here. Cause any fault that its name mentions yourself.",
	noVariant: "Without a variant",
	nothingToChange: "This lab has no parameters or variants. You can add them in the lab editor.",
	notRepeatable: "This run has real processes, so it cannot be repeated.",
	name: (title: string, value: string) => `${title}: ${value}`,
	names: ["Original", "New run"],
	actions: "What you do on the left happens in both runs.",
	command: (line: string, at: string) => `“${line}” at ${at}.`,
	remarksLabel: "Commands that act differently in the new run",
	fixNames: ["Your run", "With the fix"],
	keep: "Keep the new run",
	keepFix: "Keep the fix",
	otherSaved: "The other run is saved in your list of sessions.",
	remarks: {
		leftOut: "Left out: ",
		afterEnd: "Left out: the new run ends before this time.",
		message: "the new run has other messages.",
		linkGone: "the new run does not have this link.",
		invalid: "it does not fit the new settings.",
		nodesGone: (names: Names) => `${agree(names, "does", "do")} not exist in the new run.`,
		matched: (names: Names) => `In the new run it also applies to ${list(names)}.`,
		ungrouped: (names: Names) => `${agree(names, "is", "are")} in no group, and can reach all nodes.`,
		joined: (names: Names, member: string) =>
			`It does not name ${list(names)}, so ${names.length === 1 ? "that node joins" : "they join"} the side of ${member}.`,
		refused: (reason: string) => `No effect in the new run: ${reason}.`,
		notLeader: (before: Names, now: Names) => `${agree(before, "was", "were")} the leader then, but ${leaderNow(now)}.`,
		notAmongLeaders: (names: Names) => `${agree(names, "was", "were")} among the leaders then, but not in the new run.`,
		otherLeader: (before: Names, now: Names) =>
			`“The leader” is ${list(now) || "no node"} in the new run, but was ${list(before) || "no node"}.`,
	},
} as const;
