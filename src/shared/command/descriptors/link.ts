/** Commands that break and heal a link, in one direction or both. Pure. */
import { linkDirections, linkFaultOf } from "../../events/snapshot.ts";
import { takeLinks } from "../command-targets.ts";
import { type CommandDescriptor, type LinkContext, type NoArguments, noArguments } from "../descriptor.ts";

const linkGrammar = { ...noArguments, examples: ["a b", "a -> b for one way"], parse: takeLinks } as const;

/** Ignores a partition, which these commands do not change. */
function isUp({ view, direction }: LinkContext): boolean {
	return (direction === "both" ? linkDirections : [direction]).every((side) => linkFaultOf(view, side) === "up");
}

const addressOf = ({ link, direction }: LinkContext) => ({ link, direction });

/** The item for one direction of a link, such as "Cut a → b only". */
function oneWayItem(icon: "cut" | "hold" | "heal", verb: string, context: LinkContext) {
	const { direction, from, to } = context;
	return { id: `${icon} ${direction}`, label: `${verb} ${from} → ${to} only`, icon, command: addressOf(context) };
}

/** Also resets the link's properties. */
const heal: CommandDescriptor<"link", NoArguments, "linkHealed"> = {
	target: "link",
	help: "Ends a cut or a hold, and gives the link the values of the lab again.",
	verbPhrase: (target) => `heal ${target}`,
	grammar: { verb: "heal", ...linkGrammar, examples: ["a b", "a -> b"] },
	inverse: null,
	describe: (link) => `${link} is healed`,
	events: {
		linkHealed: {
			role: "repair",
			text: (event) => `link ${event.link()} healed`,
			recount({ subject, agree, isUndoing }) {
				const outcome = isUndoing ? "released and stopped holding messages" : "healed";
				const label = isUndoing ? "link released" : "link healed";
				return { topic: "healed links", text: `${subject} ${agree("was", "were")} ${outcome}`, label };
			},
			mark: () => "link healed",
		},
	},
	menu: {
		section: "status",
		link(context) {
			const item = { id: "heal", label: "Heal link", icon: "heal", command: addressOf(context) } as const;
			if (!isUp(context)) return [{ ...item, key: "x" }];
			return context.view.changes.length > 0 ? [item] : [];
		},
		direction: (context) => (isUp(context) ? [] : [oneWayItem("heal", "Heal", context)]),
	},
};

const cut: CommandDescriptor<"link", NoArguments, "linkCut"> = {
	target: "link",
	help: "The link loses the messages in transit on it, and takes no more.",
	verbPhrase: (target) => `cut ${target}`,
	grammar: { verb: "cut", ...linkGrammar },
	inverse: { kind: "repair", command: heal },
	active: {
		link({ view, direction }) {
			const repair = { button: { label: "Heal", icon: "heal" }, fault: {} } as const;
			return linkFaultOf(view, direction) === "cut" ? [{ one: "is cut", many: "are cut", repair }] : [];
		},
	},
	describe: (link) => `${link} is cut`,
	events: {
		linkCut: {
			role: "fault",
			order: 90,
			noun: ["cut link", "cut links"],
			text: (event) => `link ${event.link()} cut`,
			recount: ({ subject, agree }) => ({
				topic: "cut links",
				text: `${subject} ${agree("was", "were")} cut`,
				label: "link cut",
			}),
			mark: () => "link cut",
		},
	},
	menu: {
		section: "status",
		link: (context) =>
			isUp(context) ? [{ id: "cut", label: "Cut link", icon: "cut", key: "x", command: addressOf(context) }] : [],
		direction: (context) => (isUp(context) ? [oneWayItem("cut", "Cut", context)] : []),
	},
};

/** The link buffers its messages until it is healed. */
const hold: CommandDescriptor<"link", NoArguments, "linkClogged"> = {
	target: "link",
	// Recorded as `clog`, because digests cover the recorded line.
	help: "The link holds up to 65,536 messages in each direction until it is healed, and drops the rest.",
	verbPhrase: (target) => `make ${target} hold messages back`,
	grammar: { verb: "clog", alias: "hold", ...linkGrammar },
	inverse: { kind: "repair", command: heal },
	active: {
		link({ view, direction }) {
			const repair = { button: { label: "Release", icon: "heal" }, fault: {} } as const;
			return linkFaultOf(view, direction) === "clogged"
				? [{ one: "holds its messages", many: "hold their messages", repair }]
				: [];
		},
	},
	describe: (link) => `${link} holds its messages`,
	events: {
		linkClogged: {
			role: "fault",
			order: 100,
			noun: ["link that held messages", "links that held messages"],
			text: (event) => `link ${event.link()} now holds its messages`,
			recount: ({ subject }) => ({
				topic: "links that held messages",
				text: `${subject} began to hold messages`,
				label: "link holds messages",
			}),
			mark: () => "link holds messages",
		},
	},
	menu: {
		section: "flow",
		link(context) {
			const isHolding = linkDirections.every((side) => linkFaultOf(context.view, side) === "clogged");
			const disabledReason = isHolding ? "it already holds messages" : undefined;
			return [
				{ id: "hold", label: "Hold messages", icon: "hold", key: "z", command: addressOf(context), disabledReason },
			];
		},
		direction: (context) => (isUp(context) ? [oneWayItem("hold", "Hold", context)] : []),
	},
};

export const linkCommands = { cut, hold, heal };
