/** Actions for a link, covering every link command. Pure. */
import type { LinkDirection, LinkProperty } from "../../../../shared/command/command.ts";
import { formatCommand } from "../../../../shared/command/command-grammar.ts";
import { linkStateOf } from "../../../../shared/drawing/node-state.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import type { LinkView } from "../../../../shared/projection/snapshot.ts";
import { strings } from "../../../strings.ts";
import type { Action } from "./actions.ts";

const labels = strings.actions;

export function linkActions(plan: Plan, link: number, view: LinkView | undefined): readonly Action[] {
	const names = planIndexOf(plan).vertexNames;
	const { a, b, forward } = plan.links[link] as Plan["links"][number];
	const nameA = names[a] ?? "";
	const nameB = names[b] ?? "";
	const commandFor = (kind: "cut" | "clog" | "heal", direction: LinkDirection = "both"): string =>
		formatCommand({ kind, link, direction }, plan);
	const setCommand = (property: LinkProperty, value: number): string =>
		formatCommand({ kind: "setLink", link, direction: "both", property, value }, plan);
	const prefixFor = (property: LinkProperty): string => `set link ${nameA} ${nameB} ${property} `;
	const isUp = view === undefined || linkStateOf(view) === "up" || linkStateOf(view) === "changed";
	const isClogged = view?.forward === "clogged" && view.backward === "clogged";
	const isChanged = (property: LinkProperty): boolean =>
		view?.changes.some((change) => change.startsWith(`${property} `)) ?? false;
	const resetActions = (property: "floorUs" | "lossRatio"): readonly Action[] =>
		isChanged(property)
			? [
					{
						id: `${property}AsMade`,
						label: labels.resetToLab,
						icon: "heal",
						line: setCommand(property, forward[property]),
					},
				]
			: [];
	return [
		isUp
			? { id: "cut", label: labels.cut, icon: "cut", key: "x", line: commandFor("cut") }
			: { id: "heal", label: labels.heal, icon: "heal", key: "x", line: commandFor("heal") },
		...(isUp && (view?.changes.length ?? 0) > 0
			? [{ id: "heal", label: labels.heal, icon: "heal" as const, line: commandFor("heal") }]
			: []),
		{
			id: "clog",
			label: labels.clog,
			icon: "clog",
			key: "z",
			line: commandFor("clog"),
			disabledReason: isClogged ? labels.disabledReasons.clog : undefined,
		},
		{
			id: "oneWayMenu",
			label: labels.oneWay,
			icon: "oneWay",
			items: oneWayActions({ from: nameA, to: nameB, view, commandFor }),
		},
		{
			id: "lossMenu",
			label: labels.losses,
			icon: "loss",
			hasSeparator: true,
			items: [
				{ id: "loss", label: labels.lossOf("10%"), icon: "loss", line: setCommand("lossRatio", 0.1) },
				{ id: "loss50", label: labels.lossOf("50%"), icon: "loss", line: setCommand("lossRatio", 0.5) },
				{ id: "noLoss", label: labels.noLoss, icon: "loss", line: setCommand("lossRatio", 0) },
				...resetActions("lossRatio"),
				{ id: "lossBy", label: labels.otherValue, icon: "command", commandPrefix: prefixFor("lossRatio") },
			],
		},
		{
			id: "latencyMenu",
			label: labels.latencies,
			icon: "delay",
			items: [
				{ id: "latency", label: labels.latencyOf("100 ms"), icon: "delay", line: setCommand("floorUs", 100_000) },
				{ id: "latency1s", label: labels.latencyOf("1 s"), icon: "delay", line: setCommand("floorUs", 1_000_000) },
				...resetActions("floorUs"),
				{ id: "latencyBy", label: labels.otherValue, icon: "command", commandPrefix: prefixFor("floorUs") },
				{ id: "jitterBy", label: labels.jitter, icon: "command", commandPrefix: prefixFor("jitterUs") },
			],
		},
		{
			id: "physicsMenu",
			label: labels.moreLinkSettings,
			icon: "physics",
			items: (["duplicateRatio", "corruptRatio", "reorderRatio", "bitsPerSecond"] as const).map((property) => ({
				id: property,
				label: labels.properties[property],
				icon: "command",
				commandPrefix: prefixFor(property),
			})),
		},
		{ id: "inspect", label: labels.inspect, icon: "inspect", key: "Enter", hasSeparator: true },
		{ id: "more", label: labels.more, icon: "command", key: "/" },
	];
}

interface LinkContext {
	readonly from: string;
	readonly to: string;
	readonly view: LinkView | undefined;
	commandFor(kind: "cut" | "clog" | "heal", direction: LinkDirection): string;
}

/** Actions per direction: cut or hold a working direction, heal a broken one. */
function oneWayActions({ from, to, view, commandFor }: LinkContext): readonly Action[] {
	const directions = [
		["forward", from, to],
		["backward", to, from],
	] as const;
	return directions.flatMap(([direction, a, b], index): readonly Action[] => {
		const hasSeparator = index > 0;
		if ((view?.[direction] ?? "up") !== "up")
			return [
				{
					id: `heal ${direction}`,
					label: labels.healOneWay(a, b),
					icon: "heal",
					line: commandFor("heal", direction),
					hasSeparator,
				},
			];
		return [
			{
				id: `cut ${direction}`,
				label: labels.cutOneWay(a, b),
				icon: "cut",
				line: commandFor("cut", direction),
				hasSeparator,
			},
			{ id: `clog ${direction}`, label: labels.clogOneWay(a, b), icon: "clog", line: commandFor("clog", direction) },
		];
	});
}
