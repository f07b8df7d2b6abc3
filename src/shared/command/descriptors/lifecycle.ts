/** Commands that stop and start nodes. Pure. */

import { parseStopReason, type StopReason } from "../../events/recorded-texts.ts";
import type { Plan } from "../../plan/plan.ts";
import { isSpare } from "../../plan/spares.ts";
import { pluraliseUngrouped } from "../../plural.ts";
import { formatAccountTime } from "../../time-text.ts";
import type { Target } from "../addresses.ts";
import { nodesGrammar } from "../command-targets.ts";
import type { CommandDescriptor, NoArguments, Recount, RecountedEvent } from "../descriptor.ts";
import { agreeing } from "../wording.ts";

/** A shorter boot is one turning point, not two. */
const noticeableBootUs = 2_000_000;

const restartButton = { label: "Restart", icon: "power" } as const;
const restartItem = { id: "restart", ...restartButton } as const;
const switchOnItem = { id: "switchOn", label: "Switch on", icon: "power" } as const;

/** `restart @rack-a` repairs a rack, and must not add its spares. A name, or a pattern for spares alone, does. */
function protectSpares(target: Target, plan: Plan): Target {
	const spareCount = target.vertices.filter((node) => isSpare(node, plan)).length;
	return spareCount > 0 && spareCount < target.vertices.length ? { ...target, skipsOffNodes: true } : target;
}

const restart: CommandDescriptor<"nodes", NoArguments, "nodeRestarting" | "nodeBooted" | "nodeSwitchedOn"> = {
	target: "nodes",
	help: "Starts a crashed node again, or switches a spare on. It is up after its `bootDelay`.",
	verbPhrase: (target) => `restart ${target}`,
	grammar: {
		verb: "restart",
		...nodesGrammar,
		parse: (cursor, plan) => ({
			nodes: nodesGrammar.parse(cursor, plan).nodes.map((target) => protectSpares(target, plan)),
		}),
	},
	inverse: null,
	active: {
		// The first start of a node is no fault.
		node: ({ view }) =>
			view.status === "booting" && view.crashes > 0
				? [{ one: "is starting again", many: "are starting again", repair: null }]
				: [],
	},
	precondition: {
		statuses: ["down", "up", "paused", "off"],
		reasonForOne: (name) => `${name} is already starting`,
		reasonForMany: "all are already starting",
	},
	describe: agreeing("restarts", "restart"),
	events: {
		nodeRestarting: {
			role: "repair",
			text: (event) => `${event.self} is starting and will be up at ${formatAccountTime(event.number("readyUs"))}`,
			recount: ({ subject, atUs, number }) =>
				number("readyUs") - atUs < noticeableBootUs ? null : { topic: "boots", text: `${subject} began to restart` },
			mark: (name) => `${name} restarts`,
		},
		nodeBooted: {
			role: "repair",
			text: (event) => `${event.self} started, incarnation ${event.number("incarnation")}`,
			recount: ({ subject, number }) =>
				number("incarnation") === 1 ? null : { topic: "restarts", text: `${subject} restarted` },
			mark: (name) => `${name} is up`,
		},
		nodeSwitchedOn: {
			role: "start",
			isMomentary: true,
			text: (event) => `${event.self} is switched on and will be up at ${formatAccountTime(event.number("readyUs"))}`,
			recount: ({ subject, agree }) => ({
				topic: "spares that were switched on",
				text: `${subject} ${agree("was", "were")} switched on`,
				label: `${subject} switched on`,
			}),
			mark: (name) => `${name} is switched on`,
		},
	},
	menu: {
		section: "status",
		node({ nodes, status }) {
			if (status === "off") return [{ ...switchOnItem, key: "x", command: { nodes } }];
			return status === "down" ? [{ ...restartItem, key: "x", command: { nodes } }] : [];
		},
		group({ nodes, offNodes }) {
			const others = nodes.filter((node) => !offNodes.includes(node));
			const switchOnSpares = { ...switchOnItem, label: "Switch on spares", command: { nodes: offNodes } };
			return [
				...(others.length > 0 ? [{ ...restartItem, command: { nodes: others } }] : []),
				...(offNodes.length > 0 ? [switchOnSpares] : []),
			];
		},
	},
};

/** The predicate for one node, and for several if it differs. */
type CrashWording = readonly [one: string, many?: string];

const crashWordings: { readonly [reason: string]: CrashWording } = {
	exception: ["crashed because of a program error"],
	hung: ["was stopped because its program did not respond", "were stopped because the program did not respond"],
	outOfMemory: ["was stopped because it used too much memory", "were stopped because they used too much memory"],
};

function stopReasonOf(reason: string, errorText: string): StopReason | null {
	return reason === "exception" ? parseStopReason(errorText) : null;
}

function crashWording(reason: string, stop: Exclude<StopReason, { code: "powerCut" }> | null): CrashWording {
	if (stop === null) return crashWordings[reason] ?? ["crashed"];
	if (stop.code === "playbackStopped")
		return ["stopped because its output cannot be played back", "stopped because the output cannot be played back"];
	if (stop.code === "diskError" && stop.error === "full")
		return ["stopped because its disk is full", "stopped because the disk is full"];
	return ["stopped because of a disk error"];
}

export function crashText(reason: string, errorText: string): string {
	const stop = stopReasonOf(reason, errorText);
	if (stop?.code === "powerCut") return `was switched off: power cut by ${stop.controller}`;
	const [predicate] = crashWording(reason, stop);
	return errorText === "" ? predicate : `${predicate}: ${errorText}`;
}

function recountCrash({ subject, body, text, agree }: RecountedEvent): Recount {
	const errorText = typeof body === "string" ? body : "";
	const stop = stopReasonOf(text("reason"), errorText);
	if (stop?.code === "powerCut") {
		const sentence = `${subject} ${agree("was", "were")} switched off by ${stop.controller}`;
		return { topic: "power cuts", text: sentence, label: `${subject} switched off` };
	}
	const [one, many = one] = crashWording(text("reason"), stop);
	const [firstLine = ""] = errorText.split("\n", 1);
	return {
		topic: "crashes",
		text: `${subject} ${agree(one, many)}`,
		detail: firstLine === "" ? "" : `: ${firstLine}`,
		label: `${subject} crashed`,
	};
}

const crashItem = { id: "crash", label: "Crash", icon: "powerOff" } as const;

const crash: CommandDescriptor<"nodes", NoArguments, "nodeCrashed" | "diskLost"> = {
	target: "nodes",
	help: "The node stops and loses its memory, but keeps what was synced to disk.",
	verbPhrase: (target) => `crash ${target}`,
	grammar: { verb: "crash", ...nodesGrammar },
	inverse: { kind: "repair", command: restart },
	active: {
		node: ({ view }) =>
			view.status === "down"
				? [{ one: "is down", many: "are down", repair: { button: restartButton, fault: {} } }]
				: [],
		repairAllLabel: "Restart all",
		isListedWhileDown: true,
	},
	precondition: {
		statuses: ["booting", "up", "paused"],
		reasonForOne: (name, status) => `${name} is already ${status}`,
		reasonForMany: "all are already down",
	},
	describe: agreeing("crashes", "crash"),
	describeLasting: agreeing("crashes and stays down", "crash and stay down"),
	// The node is up only after its boot time.
	describeTimed: (subject, { nodes }, duration) =>
		`${subject} ${nodes.length > 1 ? "crash, and begin" : "crashes, and begins"} to restart ${duration} later`,
	events: {
		nodeCrashed: {
			role: "fault",
			order: 10,
			noun: ["crash", "crashes"],
			text: (event) => `${event.self} ${crashText(event.text("reason"), event.error())}`,
			recount: recountCrash,
			mark: (name) => `${name} crashes`,
		},
		diskLost: {
			role: "consequence",
			isMomentary: true,
			text(event) {
				const torn = event.number("torn") > 0 ? `, and ${event.number("torn")} more half written` : "";
				return `${event.self} lost ${pluraliseUngrouped(event.number("lost"), "disk operation")} not synced${torn}`;
			},
			recount: ({ subject }) => ({
				topic: "crashes that lost writes",
				text: `${subject} lost writes that were not yet synced`,
				label: `${subject} lost writes`,
			}),
			mark: (name) => `${name} loses writes`,
		},
	},
	menu: {
		section: "status",
		node: ({ nodes, status }) =>
			status === "down" || status === "off" ? [] : [{ ...crashItem, key: "x", command: { nodes } }],
		group: ({ nodes }) => [{ ...crashItem, command: { nodes } }],
	},
};

const resumeButton = { label: "Resume", icon: "play" } as const;
const resumeItem = { id: "resume", ...resumeButton } as const;

const resume: CommandDescriptor<"nodes", NoArguments, "nodeResumed"> = {
	target: "nodes",
	help: "A paused node continues.",
	verbPhrase: (target) => `resume ${target}`,
	grammar: { verb: "resume", ...nodesGrammar },
	inverse: null,
	precondition: {
		statuses: ["paused"],
		reasonForOne: (name) => `${name} is not paused`,
		reasonForMany: "none is paused",
	},
	describe: agreeing("resumes", "resume"),
	events: {
		nodeResumed: {
			role: "repair",
			text: (event) => `${event.self} resumed`,
			recount: ({ subject }) => ({ topic: "resumptions", text: `${subject} resumed` }),
			mark: (name) => `${name} resumes`,
		},
	},
	menu: {
		section: "status",
		node: ({ nodes, status }) => (status === "paused" ? [{ ...resumeItem, key: "z", command: { nodes } }] : []),
		group: ({ nodes }) => [{ ...resumeItem, command: { nodes } }],
	},
};

const pauseItem = { id: "pause", label: "Pause", icon: "pause" } as const;

const pause: CommandDescriptor<"nodes", NoArguments, "nodePaused"> = {
	target: "nodes",
	help: "The node stops and keeps its memory. Its messages wait.",
	verbPhrase: (target) => `pause ${target}`,
	grammar: { verb: "pause", ...nodesGrammar },
	inverse: { kind: "repair", command: resume },
	active: {
		node: ({ view }) =>
			view.status === "paused"
				? [{ one: "is paused", many: "are paused", repair: { button: resumeButton, fault: {} } }]
				: [],
		repairAllLabel: "Resume all",
	},
	precondition: {
		statuses: ["up"],
		reasonForOne: (name, status) => `${name} is ${status}. Only a running node can be paused`,
		reasonForMany: "none is running",
	},
	describe: agreeing("pauses", "pause"),
	events: {
		nodePaused: {
			role: "fault",
			order: 20,
			noun: ["pause", "pauses"],
			text: (event) => `${event.self} paused`,
			recount: ({ subject, agree }) => ({
				topic: "pauses",
				text: `${subject} ${agree("was", "were")} paused`,
				label: `${subject} paused`,
			}),
			mark: (name) => `${name} pauses`,
		},
	},
	menu: {
		section: "status",
		node: ({ nodes, status }) => (status === "paused" ? [] : [{ ...pauseItem, key: "z", command: { nodes } }]),
		group: ({ nodes }) => [{ ...pauseItem, command: { nodes } }],
	},
};

export const lifecycleCommands = { crash, restart, pause, resume };
