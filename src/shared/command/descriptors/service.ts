/** Faults that leave a node running, but make it serve slowly or with errors. Pure. */
import { formatFactorMilli, tryParseFactorMilli, tryParseRatio } from "../../text/quantities.ts";
import { formatThousands } from "../../units.ts";
import { checkRange, takeTargetsAndQuantity } from "../command-targets.ts";
import type { CommandDescriptor, MenuItem, NodesContext } from "../descriptor.ts";

const normalFactorMilli = 1_000;
const factorMilliMax = 1_000_000_000;
const million = 1_000_000;
const ppmPerPercent = 10_000;

type SpeedItem = MenuItem<{ readonly nodes: readonly number[]; readonly factorMilli: number }>;

function speedItem(id: string, label: string, factor: number, { nodes }: NodesContext): SpeedItem {
	return { id, label, icon: "turtle", command: { nodes, factorMilli: factor * normalFactorMilli } };
}

function slowMenu(items: readonly SpeedItem[]): SpeedItem {
	return { id: "slowMenu", label: "Slow down", icon: "turtle", items };
}

const defaultItem = (context: NodesContext): SpeedItem => speedItem("slow", "Slow down 4×", 4, context);
const normalItem = (context: NodesContext): SpeedItem => speedItem("fast", "Normal speed", 1, context);
const otherItems = (context: NodesContext): readonly SpeedItem[] => [
	speedItem("slow2", "Slow down 2×", 2, context),
	speedItem("slow10", "Slow down 10×", 10, context),
	speedItem("overload", "Overload (10,000×)", 10_000, context),
	{ id: "slowBy", label: "Slow down by…", icon: "command", prompt: context.names },
];

/** CPU work takes `factorMilli / 1000` times as long. */
const slow: CommandDescriptor<"nodes", { readonly factorMilli: number }, "nodeSlowed"> = {
	target: "nodes",
	help: "The processor needs more time for its work. Above 100x the node is overloaded. 1x ends this.",
	verbPhrase: (target) => `slow ${target} down`,
	grammar: {
		verb: "slow",
		examples: ["web-3 4x"],
		parse(cursor, plan) {
			const { nodes, token, value } = takeTargetsAndQuantity(cursor, plan, tryParseFactorMilli, "a factor such as 4x");
			checkRange(cursor, token, value, { min: 1, max: factorMilliMax, rangeText: "0.001x to 1000000x" });
			return { nodes, factorMilli: value };
		},
		format: ({ factorMilli }) => formatFactorMilli(factorMilli),
		complete: () => ["2x", "4x", "10x", "10000x", "1x"],
	},
	inverse: { kind: "reset", label: "Reset speed", values: () => ({ factorMilli: normalFactorMilli }) },
	active: {
		nodeLabel: "speed changed",
		node({ view: { factorMilli } }) {
			if (factorMilli === normalFactorMilli) return [];
			const repair = { button: { label: "Reset speed", icon: "turtle" }, fault: { factorMilli } } as const;
			const factor = factorMilli / normalFactorMilli;
			const factorText = Number.isInteger(factor) ? formatThousands(factor) : String(factor);
			const speed = factor > 1 ? `${factorText}× slower` : `in ${factorText}× the usual time`;
			return [{ one: `works ${speed}`, many: `work ${speed}`, repair }];
		},
	},
	describe: (subject, { factorMilli }) => `work on ${subject} takes ${factorMilli / normalFactorMilli} times as long`,
	events: {
		nodeSlowed: {
			role: "fault",
			order: 30,
			noun: ["speed change", "speed changes"],
			text: (event) =>
				event.number("factorMilli") === normalFactorMilli
					? `${event.self} runs at normal speed again`
					: `CPU of ${event.self} now needs ${formatFactorMilli(event.number("factorMilli"))} the time`,
			recount({ subject, number }) {
				const topic = "speed changes";
				const factor = number("factorMilli") / normalFactorMilli;
				if (factor === 1) return { topic, text: `${subject} returned to normal speed`, isRepair: true };
				if (factor > 1) return { topic, text: `${subject} became ${factor} times slower` };
				return { topic, text: `${subject} became ${Number((1 / factor).toFixed(2))} times faster` };
			},
			mark: (name) => `${name} slows down`,
			repairMark: (name) => `${name} at normal speed`,
		},
	},
	menu: {
		section: "load",
		node: (context) =>
			context.factorMilli === normalFactorMilli
				? [slowMenu([{ ...defaultItem(context), key: "s" }, ...otherItems(context)])]
				: [{ ...normalItem(context), key: "s" }],
		group: (context) => [slowMenu([defaultItem(context), ...otherItems(context), normalItem(context)])],
	},
};

/** The node answers this share of requests, in millionths, with an immediate error. */
const failRequests: CommandDescriptor<"nodes", { readonly errorPpm: number }, "errorRateChanged"> = {
	target: "nodes",
	help: "The node answers this share of its HTTP requests at once with status 500. 0% ends this.",
	verbPhrase: (target) => `make ${target} answer with errors`,
	grammar: {
		verb: "fail",
		keyword: "requests",
		examples: ["web-3 50%"],
		parse(cursor, plan) {
			const expected = "a share of the requests, such as 50%";
			const { nodes, token, value } = takeTargetsAndQuantity(cursor, plan, tryParseRatio, expected);
			if (value !== 0)
				checkRange(cursor, token, value, { min: 1 / million, max: 1, rangeText: "0%, or 0.0001% to 100%" });
			return { nodes, errorPpm: Math.round(value * million) };
		},
		format: ({ errorPpm }) => `${errorPpm / ppmPerPercent}%`,
		complete: () => ["50%", "100%", "0%"],
	},
	inverse: { kind: "reset", label: "Reset errors", values: () => ({ errorPpm: 0 }) },
	active: {
		nodeLabel: "returns errors",
		node({ view }) {
			const errorPpm = view.faults?.errorPpm ?? 0;
			if (errorPpm === 0 || view.ignoresErrorRate === true) return [];
			const repair = { button: { label: "Reset errors", icon: "heal" }, fault: { errorPpm } } as const;
			const share = `${errorPpm / ppmPerPercent}% of requests with an error`;
			return [{ one: `answers ${share}`, many: `answer ${share}`, repair }];
		},
	},
	describe: () => null,
	events: {
		errorRateChanged: {
			role: "fault",
			order: 60,
			noun: ["error rate change", "error rate changes"],
			text: (event) =>
				event.number("errorPpm") === 0
					? `${event.self} answers requests normally again`
					: `${event.self} now answers ${event.number("errorPpm") / ppmPerPercent}% of requests with an error`,
			recount({ subject, number }) {
				const topic = "error rate changes";
				const percent = number("errorPpm") / ppmPerPercent;
				if (percent === 0) return { topic, text: `${subject} stopped failing requests`, isRepair: true };
				return {
					topic,
					text: `${subject} began to fail ${percent}% of requests`,
					label: `${subject}: ${percent}% errors`,
				};
			},
			mark: (name) => `${name} fails requests`,
			repairMark: (name) => `${name} stops failing`,
			activeLabel: ({ errorPpm }) => (errorPpm === 0 ? null : `errors ${errorPpm / ppmPerPercent}%`),
		},
	},
	menu: {
		section: "requests",
		node({ plan, node, nodes, names, faults }) {
			const share = (errorPpm: number) => ({ icon: "loss", command: { nodes, errorPpm } }) as const;
			if (faults.errorPpm > 0)
				return [{ id: "serveRequests", label: "Stop failing requests", ...share(0), icon: "heal" }];
			// Only the servers of a lab that uses HTTP have error replies.
			if (!plan.names.includes("http.request") || plan.nodes[node]?.role === "client") return [];
			const items = [
				{ id: "failAllRequests", label: "Fail all requests", ...share(million) },
				{ id: "failHalfOfRequests", label: "Fail half of requests", ...share(million / 2) },
				{ id: "failRequestsBy", label: "Fail a share…", icon: "command", prompt: names },
			] as const;
			return [{ id: "requestMenu", label: "Fail requests", icon: "loss", items }];
		},
	},
};

export const serviceCommands = { slow, failRequests };
