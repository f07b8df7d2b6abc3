/** The arrows over the racks: the steps of the latest command, and the tasks and copies that moved. Plain data. Pure. */

import { groupBy } from "../../../shared/group-by.ts";
import type { CommandWay, Handover } from "../../../shared/view/computer.ts";
import { centreOf } from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { taskArrowInsetPx } from "./rack-header.ts";
import { type Port, roundCorners, routeBetween, routeFromBus } from "./rack-routes.ts";
import type { Rack, RackView } from "./rack-view.ts";
import type { Row } from "./row-scene.ts";

export interface RackArrow {
	readonly kind: Handover["kind"] | "command" | "result" | "shuffle";
	readonly points: readonly Point[];
}

/** With more machines, arrows end at their racks. */
const ownArrowsMax = 3;
/** Between rows, only the latest are drawn. More would be a tangle. */
const rowArrowsMax = 6;
const rackArrowsMax = 8;
/** The arrows of a command, of moved tasks and of new copies run side by side in a gutter. */
const offsetsPx = { command: 4.5, tasks: 0, copies: -4.5 };
/** How far the results run beside the arrows that handed out the tasks. */
const besideTasksPx = { x: 14, y: 6 };
const tipGapPx = 1;
/** How far an arrow reaches into a rack: beside its title, and among its cells. */
const rackInsetsPx = { title: 7, cells: 16 };
/** An arrow from above keeps this far from the corners of a rack. */
const rackCornerPx = 30;

type Line = RackArrow["points"];
type Subject = "tasks" | "copies";

interface Board {
	readonly view: RackView;
	readonly rows: ReadonlyMap<number, Row>;
}

function portOf({ view, rows }: Board, node: number, subject: Subject): Port | undefined {
	const place = view.machines.get(node);
	if (place === undefined) return undefined;
	const { box, gutters } = place;
	const row = rows.get(node);
	const leftX = box.left - tipGapPx;
	if (row === undefined) return { y: centreOf(box).y, leftX, rightX: box.right + tipGapPx, gutters };
	const [line, endX] = subject === "tasks" ? [row.place.cores, row.tasksEndX] : [row.place.copies, row.copiesEndX];
	return { y: centreOf(line).y, leftX, rightX: endX + tipGapPx, gutters };
}

function rackPort({ box, title, gutters }: Rack, part: keyof typeof rackInsetsPx): Port {
	const { y } = centreOf(part === "title" ? title : box);
	return { y, leftX: box.left + rackInsetsPx[part], rightX: box.right - rackInsetsPx[part], gutters };
}

function secondStepArrows(board: Board, { subject, machines }: NonNullable<CommandWay["second"]>): readonly Line[] {
	const { header, racks, form } = board.view;
	const { nameServers, laptop, busY } = header;
	const sender = subject === "tasks" ? nameServers : laptop;
	if (sender === undefined) return [];
	const from = { x: subject === "tasks" ? sender.left + taskArrowInsetPx : centreOf(sender).x, y: sender.bottom + 1 };
	const offsetPx = form === "cells" ? 0 : offsetsPx.command;
	if (machines.length <= ownArrowsMax)
		return machines.flatMap((node) => {
			const port = portOf(board, node, subject);
			if (port === undefined) return [];
			const isLeftNearer = form === "cells" && port.leftX - port.gutters.leftX < port.gutters.rightX - port.rightX;
			return [routeFromBus(from, port, { busY, side: isLeftNearer ? "leftX" : "rightX", offsetPx })];
		});
	const targets = new Set(machines.flatMap((node) => board.view.machines.get(node)?.rack ?? []));
	return [...targets].map((rack) => {
		const isStraightBelow = from.x > rack.box.left + rackCornerPx && from.x < rack.box.right - rackCornerPx;
		const { x } = isStraightBelow ? from : centreOf(rack.box);
		const tip = { x, y: rack.box.top + 4 };
		if (rack.box.top === racks[0]?.box.top) return roundCorners([from, { x: from.x, y: busY }, { x, y: busY }, tip]);
		return routeFromBus(from, rackPort(rack, "title"), { busY, side: "leftX", offsetPx });
	});
}

/** From the racks of the first row, along the bus and up into the name servers, and from there to the laptop. */
function resultLines({ view }: Board, machines: readonly number[]): readonly Line[] {
	const { laptop, nameServers, thirdStep, busY } = view.header;
	if (laptop === undefined || nameServers === undefined) return [];
	const toLaptop = [nameServers.right + tipGapPx, laptop.left - tipGapPx].map((x) => ({ x, y: thirdStep.top }));
	const tip = { x: nameServers.left + taskArrowInsetPx - besideTasksPx.x / 1.5, y: nameServers.bottom + tipGapPx };
	const y = busY + besideTasksPx.y;
	const racks = [...new Set(machines.flatMap((node) => view.machines.get(node)?.rack ?? []))];
	const fromRacks = racks
		.filter(({ box }) => box.top === view.racks[0]?.box.top)
		.map(({ box }) => {
			const x = box.right - rackCornerPx;
			return roundCorners([{ x, y: box.top + besideTasksPx.y * 2 }, { x, y }, { x: tip.x, y }, tip]);
		});
	return [...fromRacks, toLaptop];
}

function commandArrows(board: Board, { second, third }: CommandWay): readonly RackArrow[] {
	const { laptop, nameServers } = board.view.header;
	const first =
		laptop === undefined || nameServers === undefined
			? []
			: [[laptop.left - tipGapPx, nameServers.right + tipGapPx].map((x) => ({ x, y: centreOf(laptop).y }))];
	const toMachines = second === undefined ? [] : secondStepArrows(board, second);
	const lines = [...first, ...(second?.isRead ? toMachines.map((points) => points.toReversed()) : toMachines)];
	const results =
		third === undefined
			? []
			: resultLines(
					board,
					third.results.map(({ node }) => node),
				);
	return [
		...lines.map((points) => ({ kind: "command" as const, points })),
		...results.map((points) => ({ kind: "result" as const, points })),
	];
}

/** The lines of all flows merge in the gutters, and cross above the reducer's rack. Among cells, they begin at racks. */
function shuffleArrows(board: Board, { flows }: NonNullable<CommandWay["shuffle"]>): readonly RackArrow[] {
	const startOf = (node: number): Port | undefined => {
		const [rack, port] = [board.view.machines.get(node)?.rack, portOf(board, node, "tasks")];
		const cores = board.rows.get(node)?.pills.at(-1)?.box;
		if (port === undefined || cores === undefined) return rack && rackPort(rack, "cells");
		return { ...port, rightX: Math.max(port.rightX, cores.right + tipGapPx) };
	};
	const endOf = (node: number): Port | undefined => {
		const [rack, port] = [board.view.machines.get(node)?.rack, portOf(board, node, "tasks")];
		return rack && port && { ...port, gutters: { ...port.gutters, aboveY: rack.gutters.aboveY } };
	};
	const routes = flows.flatMap(({ from, to }) => {
		const [source, target] = [startOf(from), endOf(to)];
		return source === undefined || target === undefined ? [] : { source, target, to };
	});
	return uniqueBy(routes, ({ source, to }) => `${source.leftX} ${source.y} ${to}`).map(({ source, target }) => ({
		kind: "shuffle",
		points: routeBetween(source, target, offsetsPx.tasks),
	}));
}

function uniqueBy<Value>(values: readonly Value[], keyOf: (value: Value) => string): readonly Value[] {
	return groupBy(values, keyOf).map(([first]) => first);
}

function arrowsBetweenRacks({ racks, machines }: RackView, handovers: readonly Handover[]): readonly RackArrow[] {
	const moves = handovers.flatMap(({ kind, from, to }) => {
		const [source, target] = [from, to].map((node) => machines.get(node)?.rack);
		return source === undefined || target === undefined || source === target ? [] : [{ kind, source, target }];
	});
	return uniqueBy(moves, ({ source, target }) => `${racks.indexOf(source)} ${racks.indexOf(target)}`)
		.slice(0, rackArrowsMax)
		.map(({ kind, source, target }) => ({
			kind,
			points: routeBetween(rackPort(source, "cells"), rackPort(target, "cells"), offsetsPx.tasks),
		}));
}

function handoverArrows(board: Board, all: readonly Handover[], subject: Subject): readonly RackArrow[] {
	const own = all.filter(({ kind }) => (kind === "copy") === (subject === "copies"));
	const handovers = uniqueBy(own, ({ from, to }) => `${from} ${to}`);
	// Many new copies stand out by their own marks.
	if (handovers.length > ownArrowsMax && subject === "copies") return [];
	if (handovers.length > ownArrowsMax && board.view.form === "cells") return arrowsBetweenRacks(board.view, handovers);
	// Their pills name their origin.
	if (handovers.length > ownArrowsMax && handovers.every(({ kind }) => kind === "takeover")) return [];
	return handovers.slice(0, rowArrowsMax).flatMap(({ kind, from, to }) => {
		const [source, target] = [from, to].map((node) => portOf(board, node, subject));
		if (source === undefined || target === undefined) return [];
		return { kind, points: routeBetween(source, target, offsetsPx[subject]) };
	});
}

export function rackArrows(view: RackView, rows: readonly Row[], { computer }: TopologyScene): readonly RackArrow[] {
	if (computer === undefined) return [];
	const board = { view, rows: new Map(rows.map((row) => [row.place.node, row])) };
	return [
		...handoverArrows(board, computer.handovers, "copies"),
		...handoverArrows(board, computer.handovers, "tasks"),
		...(computer.command?.shuffle === undefined ? [] : shuffleArrows(board, computer.command.shuffle)),
		// On top, because a copy often leaves where the command arrives.
		...(computer.command === undefined ? [] : commandArrows(board, computer.command)),
	];
}
