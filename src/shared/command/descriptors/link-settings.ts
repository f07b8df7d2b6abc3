/** The command that changes a link's latency, loss or another property. Pure. */

import { required } from "../../errors.ts";
import { linkFaultOf } from "../../events/snapshot.ts";
import { formatBitsPerSecond } from "../../text/quantities.ts";
import { formatDurationText, formatPreciseDuration } from "../../time-text.ts";
import type { LinkAddress } from "../addresses.ts";
import { takeLinks } from "../command-targets.ts";
import type {
	CommandDescriptor,
	FaultCondition,
	FaultContexts,
	LinkContext,
	MenuIcon,
	MenuItem,
	Recount,
	RecountedEvent,
} from "../descriptor.ts";
import {
	changesLinkModel,
	completeLinkProperty,
	formatLinkProperty,
	type LinkProperty,
	type LinkSetting,
	linkProperties,
	takeLinkProperty,
} from "../link-properties.ts";
import { percentText } from "../wording.ts";

type Item = MenuItem<LinkAddress & LinkSetting>;

function settingItems({ link, direction, from, to, view }: LinkContext): readonly Item[] {
	const preset = (id: string, label: string, icon: MenuIcon, setting: LinkSetting): Item => ({
		id,
		label,
		icon,
		command: { link, direction, ...setting },
	});
	const prompt = (id: string, label: string, property: LinkProperty): Item => ({
		id,
		label,
		icon: "command",
		prompt: `${from} ${to} ${property}`,
	});
	const reset = (property: "floorUs" | "lossRatio"): readonly Item[] => {
		if (!view.changes.some((change) => change.startsWith(`${property} `))) return [];
		return [preset(`${property}AsMade`, "Reset to lab value", "heal", { property, value: null })];
	};
	const loss = [
		preset("loss", "Lose 10%", "loss", { property: "lossRatio", value: 0.1 }),
		preset("loss50", "Lose 50%", "loss", { property: "lossRatio", value: 0.5 }),
		preset("noLoss", "No loss", "loss", { property: "lossRatio", value: 0 }),
		...reset("lossRatio"),
		prompt("lossBy", "Other value…", "lossRatio"),
	];
	const latency = [
		preset("latency", "At least 100 ms", "delay", { property: "floorUs", value: 100_000 }),
		preset("latency1s", "At least 1 s", "delay", { property: "floorUs", value: 1_000_000 }),
		...reset("floorUs"),
		prompt("latencyBy", "Other value…", "floorUs"),
		prompt("jitterBy", "Jitter…", "jitterUs"),
	];
	const others = [
		prompt("duplicateRatio", "Duplicate messages…", "duplicateRatio"),
		prompt("corruptRatio", "Corrupt messages…", "corruptRatio"),
		prompt("reorderRatio", "Reorder messages…", "reorderRatio"),
		prompt("bitsPerSecond", "Bandwidth…", "bitsPerSecond"),
		prompt("filter", "Drop messages with a number…", "filter"),
	];
	return [
		{ id: "lossMenu", label: "Loss", icon: "loss", items: loss },
		{ id: "latencyMenu", label: "Latency", icon: "delay", items: latency },
		{ id: "physicsMenu", label: "More link settings", icon: "physics", items: others },
	];
}

const propertyNouns: { readonly [property in LinkProperty]: string } = {
	floorUs: "latency",
	jitterUs: "jitter",
	lossRatio: "message loss",
	duplicateRatio: "share of duplicates",
	corruptRatio: "share of corrupted messages",
	reorderRatio: "share of reordered messages",
	bitsPerSecond: "bandwidth",
	filter: "filter",
};

const filteredMessages = (filter: number): string => `the messages that contain ${filter}`;

function recountChange({ subject, body, duration }: RecountedEvent): Recount | null {
	const change = body as { readonly property?: unknown; readonly value?: unknown; readonly restored?: unknown } | null;
	const property = linkProperties.find((name) => name === change?.property);
	if (property === undefined || typeof change?.value !== "number") return null;
	const topic = "changed links";
	const noun = propertyNouns[property];
	if (property === "filter" && change.value !== 0)
		return {
			topic,
			text: `${subject} began to drop ${filteredMessages(change.value)}`,
			label: `filter ${change.value}`,
		};
	if (property === "filter")
		return { topic, text: `the filter on ${subject} was removed`, label: "link reset", isRepair: true };
	if (change.restored === true)
		return {
			topic,
			text: `the ${noun} on ${subject} returned to the lab's value`,
			label: "link reset",
			isRepair: true,
		};
	const format = property.endsWith("Us") ? duration : property.endsWith("Ratio") ? percentText : formatBitsPerSecond;
	const amount = format(change.value);
	return { topic, text: `the ${noun} on ${subject} was set to ${amount}`, label: `${noun} ${amount}` };
}

interface SettingWording {
	/** For the button, "Reset loss". */
	readonly noun: string;
	readonly verb: readonly [one: string, many: string];
	object(value: number): string;
}

const shareOfMessages = (ratio: number): string => `${Number((ratio * 100).toPrecision(4))}% of messages`;
const has = ["has", "have"] as const;

const settingWordings: { readonly [property in LinkProperty]: SettingWording } = {
	floorUs: {
		noun: "latency",
		verb: has,
		object: (us) => `a latency of at least ${formatDurationText(Math.round(us))}`,
	},
	jitterUs: { noun: "jitter", verb: has, object: (us) => `a jitter of up to ${formatDurationText(Math.round(us))}` },
	lossRatio: { noun: "loss", verb: ["loses", "lose"], object: shareOfMessages },
	duplicateRatio: { noun: "link", verb: ["duplicates", "duplicate"], object: shareOfMessages },
	corruptRatio: { noun: "link", verb: ["corrupts", "corrupt"], object: shareOfMessages },
	reorderRatio: { noun: "link", verb: ["reorders", "reorder"], object: shareOfMessages },
	bitsPerSecond: {
		noun: "bandwidth",
		verb: has,
		object: (rate) => (rate === 0 ? "unlimited bandwidth" : `a bandwidth of ${formatBitsPerSecond(Math.round(rate))}`),
	},
	filter: { noun: "filter", verb: ["drops", "drop"], object: filteredMessages },
};

function findChangedSettings({
	plan,
	link,
	direction,
	view,
}: FaultContexts["link"]): readonly FaultCondition<LinkSetting>[] {
	const overrides = view.overrides?.[direction];
	// A cut link carries no message that its settings could affect.
	if (overrides === undefined || linkFaultOf(view, direction) === "cut") return [];
	const model = required(plan.links[link], "the link of a snapshot")[direction];
	return linkProperties.flatMap((property) => {
		const value = overrides[property];
		if (value === undefined || !changesLinkModel(model, property, value)) return [];
		const { noun, verb, object } = settingWordings[property];
		const repair = { button: { label: `Reset ${noun}`, icon: "heal" }, fault: { property, value } } as const;
		return [{ one: `${verb[0]} ${object(value)}`, many: `${verb[1]} ${object(value)}`, repair }];
	});
}

const setLink: CommandDescriptor<"link", LinkSetting, "linkChanged"> = {
	target: "link",
	help: "Changes one property of a link. The value `default` restores that of the lab.",
	grammar: {
		verb: "set",
		keyword: "link",
		examples: ["a b lossRatio 0.1", "a -> b lossRatio 0.1 for one way"],
		parse: (cursor, plan) => ({ ...takeLinks(cursor, plan), ...takeLinkProperty(cursor, plan) }),
		format: formatLinkProperty,
		complete: completeLinkProperty,
	},
	inverse: { kind: "reset", values: () => ({ value: null }) },
	active: { link: findChangedSettings },
	describe(link, { property, value }) {
		if (property === "filter" && value !== null && value !== 0) return `${link} drops ${filteredMessages(value)}`;
		if (property === "floorUs" && value !== null) return `${link} gets a latency of ${formatPreciseDuration(value)}`;
		if (value === null || (property !== "lossRatio" && property !== "duplicateRatio")) return null;
		return `${link} ${property === "lossRatio" ? "loses" : "duplicates"} ${percentText(value)} of its messages`;
	},
	events: {
		linkChanged: {
			role: "fault",
			order: 110,
			noun: ["changed link", "changed links"],
			text: (event) => `link ${event.link()} changed: ${event.linkChange()}`,
			recount: recountChange,
			mark: () => "link changed",
			repairMark: () => "link reset",
		},
	},
	menu: { section: "properties", link: settingItems },
};

export const linkSettingCommands = { setLink };
