/** UI strings for the tools over the topology. The labels of faults are in their descriptors. */
import { pluralise } from "../../../../shared/plural.ts";

const targetNouns = { node: "a node", link: "a link" } as const;
type TargetKind = keyof typeof targetNouns;

export const toolStrings = {
	label: "Tools",
	select: "Select",
	crash: "Crash",
	cut: "Cut",
	partition: "Partition",
	clock: "Clock",
	repair: "Repair",
	reconnect: "Reconnect",
	repairOwnLink: "Repair link",
	cutOff: (name: string) => `Cut ${name} off from everything`,
	links: {
		inspect: "Inspect a link",
		to: (name: string) => `Link to ${name}`,
		regionOf: (region: string, node: string) => `${region} (${node})`,
		inside: (count: number, name: string) => `${pluralise(count, "link")} inside ${name}`,
		betweenSwitches: (count: number) => `${pluralise(count, "link")} between switches`,
		range: ({ first, last }: { readonly first: string; readonly last: string }) => `${first} … ${last}`,
	},
	/** The commands of one click. */
	andMore: (first: string, count: number) => `${first}, and ${count} more`,
	more: "More",
	moreLabel: "More tools",
	allFaults: "Right-click a node, link or message for all its faults.",
	withChoices: (label: string) => `${label}…`,
	typeCommand: "Type a command…",
	hints: {
		crash: { title: "Click a node to crash it", text: "It loses its memory." },
		cut: { title: "Click a link to cut it", text: "A node or a group lists its links." },
		cutInRacks: { title: "Click a machine or a rack", text: "Then choose a link to cut." },
		partition: { title: "Click nodes, or draw around them", text: "Then confirm." },
		clock: { title: "Click a node to change its clock", text: "Then drag its offset or its rate." },
		repair: { title: "Click what is broken", text: "A node, a group, a link or a partition." },
		other: (label: string, target: TargetKind) => ({
			title: `${label.replace(/…$/, "")}: click ${targetNouns[target]}`,
			text: "Shift keeps the tool.",
		}),
		otherInRacks: (label: string) => ({
			title: `${label.replace(/…$/, "")}: click a machine or a rack`,
			text: "Then choose a link.",
		}),
		cancel: "Esc cancels.",
		keys: "Arrow keys move. Enter applies.",
	},
	/** What a click would do. */
	preview: {
		crash: (name: string) => `Crash ${name}`,
		cut: (name: string) => `Cut ${name}`,
		other: (label: string, name: string) => `${label.replace(/…$/, "")}: ${name}`,
		clock: (name: string) => `Clock of ${name}`,
		repair: (name: string) => `Repair ${name}`,
		switchOn: (name: string) => `Switch ${name} on`,
		links: (name: string) => `${name}: select a link`,
		pick: (name: string) => `Select ${name}`,
		unpick: (name: string) => `Deselect ${name}`,
	},
	refusals: {
		needsTarget: (label: string, target: TargetKind) => `“${label}” needs ${targetNouns[target]}`,
		isSpare: (name: string) => `${name} is a spare that is off, and needs no repair`,
		hasNoLinks: (name: string) => `${name} has no links`,
		needsFault: "Select a broken node, a broken link or the wall of a partition",
		notApplicable: (label: string, name: string) => `“${label}” does not apply to ${name}`,
		already: (fault: string) => `${fault} already`,
		notBroken: (name: string) => `${name} is not broken`,
		onlyPartitioned: (name: string) => `${name} is not broken. To heal the partition, select its wall`,
		nothingBroken: "Nothing is broken",
		noLinks: "This lab has no links",
		ended: "The run has ended",
		goBack: "The run has ended. Go back in time first",
		cutOff: {
			everything: "Leave at least one node on the other side",
			already: "The partition already does this",
			inexpressible: "Heal the current partition first, because some nodes are on neither side of it",
		},
	},
	partitionPicked: (count: number) => `Partition ${pluralise(count, "node")} from the rest`,
	clearPicked: "Clear selection",
} as const;
