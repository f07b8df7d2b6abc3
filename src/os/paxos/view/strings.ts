/** UI strings for the captions and the shelves of Paxos. */
import { joinWithAnd } from "../../../shared/command/wording.ts";
import type { Phase } from "../fact-names.ts";

export const paxosStrings = {
	accepted: (value: string | null) => (value === null ? "no value" : `accepted ${value}`),
	chosen(values: readonly string[]): string {
		if (values.length === 0) return "no value is chosen yet";
		return `${joinWithAnd(values.map((value) => `“${value}”`))} ${values.length === 1 ? "is" : "are"} chosen`;
	},
	proposerCaption: {
		idle: ({ value }) => `wants ${value}`,
		prepare: ({ ballot }) => `prepares ballot ${ballot}`,
		promised: ({ ballot }) => `has prepared ballot ${ballot}`,
		accept: ({ ballot, value }) => `proposes ${ballot}: ${value}`,
		failed: ({ ballot }) => `ballot ${ballot} failed`,
		done: ({ value }) => `learned: ${value}`,
	} satisfies Record<Phase, (proposal: { readonly ballot: number; readonly value: string }) => string>,
} as const;

export const paxosShelfStrings = {
	noun: ["record", "records"],
	valueNoun: ["value", "values"],
	rows: ["promised", "accepted"],
	ballot: (ballot: number) => `ballot ${ballot}`,
	proposal: (ballot: number, value: string) => `${value}, ballot ${ballot}`,
	chosenTitle: (needed: number, count: number) => `Chosen (needs ${needed} of ${count})`,
	noneChosen: "no value yet",
	onlyOne: "only one is allowed",
	legend: {
		promise: "latest promise",
		accepted: "latest accepted proposal",
		new: "chosen value",
		bad: "conflicting chosen values",
	},
	promised: (ballot: number) => `has promised ballot ${ballot}`,
	accepted: (ballot: number, value: string) => `has accepted ${value} in ballot ${ballot}`,
	chosen: (value: string) => `${value} is chosen`,
} as const;
