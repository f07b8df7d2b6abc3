/**
 * Renders the cluster at one point in time as SVG: regions, links, nodes with state and load, partitions and in-flight messages.
 * Uses the same geometry and icons as the window's canvas. Pure.
 */
import type { Plan } from "../../plan.ts";
import { planIndexOf } from "../../plan-index.ts";
import type { NodeRoles } from "../../projection/node-roles.ts";
import type { NodeView, ProjectionSnapshot } from "../../projection/snapshot.ts";
import { type FlightInfo, InFlightPositions, isCopy, type MessageForm } from "../flights.ts";
import { drawingLabels } from "../labels.ts";
import type { Point } from "../message-path.ts";
import { estimateQueueLength, type LinkState, linkStateOf, linkTones, type NodeState, nodeStateOf, shapeForRole } from "../node-state.ts";
import type { DrawingPalette } from "../palette.ts";
import { element, escapeXml, type Heading, headingPx, headingSvg, monoFontFamily, polylinePath, svgDocument, svgNumber, svgText, textWidth } from "../svg.ts";
import { clockText } from "../time-scale.ts";
import type { Line, PlacedLabel } from "./label-placement.ts";
import { type NodeSignals, notableNodes, prioritiseLabels } from "./label-priority.ts";
import { linkTexts } from "./link-labels.ts";
import { type NodeLabelData, nodeLabelLines, runGapRatio } from "./node-labels.ts";
import { nodeRadius } from "./node-radius.ts";
import { nodeSvg } from "./node-svg.ts";
import { groupDashes, groupLetter, groupOutlines } from "./partition-shapes.ts";
import { placeSkewTags, skewTagCorners, skewTagText, skewTipPx } from "./skew-tags.ts";
import { crossIcon, messageIcon, octagonPath, pauseIcon } from "./topology-icons.ts";
import { layOutTopology, linkIconPosition, placeLinkLabels, type TopologyLayout } from "./topology-layout.ts";

export type TopologyMessage = FlightInfo;

export interface TopologySvgInput {
	readonly plan: Plan;
	/** Vertex positions in layout units, in which a node is 60 wide. */
	readonly positions: ReadonlyMap<number, Point>;
	readonly view: ProjectionSnapshot;
	readonly flights: readonly TopologyMessage[];
	readonly nodeRoles: NodeRoles;
	/** Clock skew of each node; empty if unknown. */
	readonly skewsUs: readonly number[];
	readonly heading: Heading;
	readonly palette: DrawingPalette;
	readonly isInline?: boolean;
	readonly id?: string;
}

const marginPx = { side: 56, top: 46, bottom: 30 };
const legendHeightPx = 44;
const flightsDrawnMax = 400;
const linkLabelPx = 12;
/** From this many links on, lines are thinner. */
const thinLinksMin = 24;
const linkDashes: { readonly [state in LinkState]: string | undefined } = { up: undefined, changed: "12 4 3 4", oneWay: "9 6", clogged: "2 5", cut: "9 6" };

class TopologyDrawing {
	readonly #input: TopologySvgInput;
	readonly #layout: TopologyLayout;
	readonly #width: number;
	readonly #height: number;

	constructor(input: TopologySvgInput) {
		const { plan } = input;
		this.#input = input;
		const positions = Array.from({ length: plan.nodes.length + plan.switches.length }, (_, vertex) => input.positions.get(vertex) ?? { x: 0, y: 0 });
		const names = planIndexOf(plan).vertexNames;
		const notable = notableNodes(input.view.nodes.map((nodeView, node) => this.#nodeSignals(node, nodeView)));
		const layOut = (vertexPositions: readonly Point[]): TopologyLayout =>
			prioritiseLabels(layOutTopology(plan, vertexPositions, nodeRadius, names, textWidth), names, notable, textWidth);
		const { circles, labels, regions, headings } = layOut(positions);
		const boxes = [
			...regions,
			...headings.map(({ box }) => box),
			...labels.flatMap((label) => (label === undefined ? [] : [label.box])),
			...circles.map(({ x, y, radius }) => ({ left: x - radius, right: x + radius, top: y - radius, bottom: y + radius })),
		];
		const outermost = (coordinate: (box: (typeof boxes)[number]) => number, pick: (...values: number[]) => number): number =>
			boxes.length === 0 ? 0 : pick(...boxes.map(coordinate));
		const [left, right] = [outermost((box) => box.left, Math.min), outermost((box) => box.right, Math.max)];
		const [top, bottom] = [outermost((box) => box.top, Math.min), outermost((box) => box.bottom, Math.max)];
		this.#width = Math.max(760, right - left + marginPx.side * 2);
		this.#height = Math.max(360, headingPx + marginPx.top + (bottom - top) + marginPx.bottom) + legendHeightPx;
		const shift = { x: this.#width / 2 - (left + right) / 2, y: headingPx + marginPx.top - top };
		this.#layout = layOut(positions.map(({ x, y }) => ({ x: x + shift.x, y: y + shift.y })));
	}

	draw(): string {
		const { palette, heading, isInline, id } = this.#input;
		const content = [
			headingSvg(heading, palette, this.#width),
			this.#regions(),
			this.#partition(),
			this.#links(),
			this.#switches(),
			this.#nodes(),
			this.#messages(),
			this.#legend(),
		].join("\n");
		return svgDocument(
			{ widthPx: this.#width, heightPx: this.#height, title: heading.title, description: this.#description(), background: palette.paper, id: id ?? "topology" },
			content,
			isInline,
		);
	}

	/** Accessible description of the drawing. */
	#description(): string {
		const { plan, view, heading } = this.#input;
		const nodes = view.nodes.map((node, index) => `${node.name} ${drawingLabels.nodeStates[this.#stateOf(index, node)]}`);
		const links = view.links.flatMap((link, index) => {
			const state = linkStateOf(link);
			return state === "up" ? [] : [drawingLabels.linkChange(plan.links[index]?.name ?? `#${index}`, drawingLabels.linkStates[state])];
		});
		return [heading.details.join(", "), nodes.join(", "), links.join(", ")].filter((part) => part !== "").join(". ");
	}

	#stateOf(node: number, view: NodeView): NodeState {
		const { leaders, suspicionCounts } = this.#input.nodeRoles;
		return nodeStateOf(view, { isLeader: leaders.has(node), isSuspected: suspicionCounts.has(node) });
	}

	#nodeSignals(node: number, nodeView: NodeView): NodeSignals {
		const { nodeRoles, skewsUs } = this.#input;
		const { utilisationRatio } = nodeView;
		const [state, isSuspected, skewUs] = [this.#stateOf(node, nodeView), nodeRoles.suspicionCounts.has(node), skewsUs[node] ?? 0];
		return { state, isSuspected, utilisationRatio, skewUs, isFocused: false, isPicked: false };
	}

	#regions(): string {
		const { palette } = this.#input;
		return this.#layout.regions
			.map(
				({ left, top, right, bottom, name }) =>
					element("rect", {
						x: left,
						y: top,
						width: right - left,
						height: bottom - top,
						rx: 14,
						fill: palette.surface,
						stroke: palette.line,
						"stroke-width": 1.5,
					}) + svgText(name, { x: left + 12, y: top + 20, size: 14, weight: 700, fill: palette.soft }),
			)
			.join("");
	}

	#partition(): string {
		const { view, palette } = this.#input;
		return groupOutlines(view.partition ?? [], this.#layout.circles, this.#layout.labels)
			.map(({ corners, groupIndex, letterPosition }) => {
				return (
					element("path", {
						d: polylinePath(corners, true),
						fill: groupIndex === 0 ? palette.bad : palette.accent,
						"fill-opacity": 0.06,
						stroke: palette.bad,
						"stroke-width": 3,
						"stroke-linejoin": "round",
						"stroke-dasharray": groupDashes(groupIndex).join(" "),
					}) +
					element("circle", { cx: letterPosition.x, cy: letterPosition.y, r: 11, fill: palette.bad }) +
					svgText(groupLetter(groupIndex), { x: letterPosition.x, y: letterPosition.y + 4.5, size: 13, weight: 700, anchor: "middle", fill: palette.raised })
				);
			})
			.join("");
	}

	#links(): string {
		const { plan, view, palette } = this.#input;
		const { lines } = this.#layout;
		const stateOf = (link: number): LinkState => {
			const linkView = view.links[link];
			return linkView === undefined ? "up" : linkStateOf(linkView);
		};
		const texts = linkTexts(plan, view.links);
		const icons = lines.map((line, link) => line && linkIconPosition(line, stateOf(link), view.links[link]?.forward === "cut"));
		const iconPositions = icons.filter((at) => at !== undefined);
		const labelElements = placeLinkLabels(this.#layout, texts, iconPositions, linkLabelPx, textWidth).map((at, link) => {
			if (at === undefined) return "";
			const text = texts[link] ?? "";
			const width = textWidth(text, linkLabelPx) + 8;
			const fill = stateOf(link) === "up" ? palette.soft : palette[linkTones[stateOf(link)]];
			const background = element("rect", { x: at.x - width / 2, y: at.y - 9, width, height: 18, rx: 4, fill: palette.paper, "fill-opacity": 0.92 });
			return background + svgText(text, { x: at.x, y: at.y + 4, size: linkLabelPx, weight: 600, anchor: "middle", fill });
		});
		const lineElements = lines.map((line, link) => (line === undefined ? "" : this.#line(line, stateOf(link))));
		return [...lineElements, ...labelElements, ...icons.map((at, link) => (at === undefined ? "" : this.#linkIcon(at, stateOf(link))))].join("");
	}

	#line({ from, to }: Line, state: LinkState): string {
		const { palette, plan } = this.#input;
		const isThin = plan.links.length >= thinLinksMin;
		return element("line", {
			x1: from.x,
			y1: from.y,
			x2: to.x,
			y2: to.y,
			stroke: state === "up" ? palette.faint : palette[linkTones[state]],
			"stroke-width": state === "up" ? (isThin ? 1.2 : 2) : 3.2,
			"stroke-opacity": state === "up" && isThin ? 0.6 : undefined,
			"stroke-dasharray": linkDashes[state],
		});
	}

	#linkIcon(at: Point, state: LinkState): string {
		const { palette } = this.#input;
		const background = element("circle", { cx: at.x, cy: at.y, r: 10.5, fill: palette.paper });
		return background + (state === "clogged" ? pauseIcon(at, palette.warning) : crossIcon(at, 6, 3.2, palette.bad));
	}

	#switches(): string {
		const { plan, palette } = this.#input;
		const { circles, labels } = this.#layout;
		const names = planIndexOf(plan).vertexNames;
		return plan.switches
			.map((planSwitch, index) => {
				const vertex = plan.nodes.length + index;
				const [circle, label] = [circles[vertex], labels[vertex]];
				if (circle === undefined) return "";
				const icon = element("path", { d: octagonPath(circle, circle.radius), fill: palette.surface, stroke: palette.soft, "stroke-width": 2.2 });
				if (label === undefined || label.overlap > 0) return icon;
				const x = (label.box.left + label.box.right) / 2;
				return icon + svgText(names[vertex] ?? planSwitch.name, { x, y: label.box.top + 12.5, size: 11.5, weight: 600, anchor: "middle", fill: palette.soft });
			})
			.join("");
	}

	#nodes(): string {
		const { plan, view, palette } = this.#input;
		const { circles, labels } = this.#layout;
		const nodeInfo = (node: number): { readonly at: Point; readonly nodeView: NodeView; readonly state: NodeState } | undefined => {
			const [at, nodeView] = [circles[node], view.nodes[node]];
			return at === undefined || nodeView === undefined ? undefined : { at, nodeView, state: this.#stateOf(node, nodeView) };
		};
		const { levels, insideNumbers, headings } = this.#layout;
		const nodeElements = plan.nodes.map(({ role }, node) => {
			const info = nodeInfo(node);
			const inside = levels[node] === 0 ? insideNumbers[node] : undefined;
			return info === undefined ? "" : nodeSvg(info.at, shapeForRole(role), info.state, info.nodeView, inside, palette);
		});
		const labelElements = plan.nodes.map((_, node) => {
			const [info, label] = [nodeInfo(node), labels[node]];
			return info === undefined || label === undefined ? "" : this.#nodeLabel(node, info.state, info.nodeView, label);
		});
		const headingElements = headings.map(({ text, sizePx, box }) =>
			svgText(text, {
				x: (box.left + box.right) / 2,
				y: (box.top + box.bottom) / 2 + sizePx * 0.36,
				size: sizePx,
				weight: 700,
				anchor: "middle",
				fill: this.#input.palette.soft,
			}),
		);
		return [...nodeElements, ...headingElements, this.#skewTagElements(), ...labelElements].join("\n");
	}

	#skewTagElements(): string {
		const { plan, view, palette } = this.#input;
		const { levels, hasSpareLine } = this.#layout;
		const texts = plan.nodes.map((_, node) => {
			const nodeView = view.nodes[node];
			if (nodeView === undefined) return "";
			const level = levels[node] ?? 0;
			return skewTagText(this.#labelData(node, this.#stateOf(node, nodeView), nodeView), level, level > 1 || hasSpareLine[node] === true);
		});
		const queuedNodes = new Set(view.nodes.flatMap((nodeView, node) => (estimateQueueLength(nodeView) > 0 ? [node] : [])));
		return placeSkewTags(this.#layout, texts, queuedNodes, textWidth)
			.map((tag) => {
				const { left, right, top, bottom } = tag.box;
				const x = (left + right) / 2 + (tag.isAhead ? -1 : 1) * (skewTipPx / 2);
				return (
					element("path", { d: polylinePath(skewTagCorners(tag), true), fill: palette.raised, stroke: palette.warning, "stroke-width": 1.5 }) +
					svgText(tag.text, { x, y: (top + bottom) / 2 + tag.sizePx * 0.36, size: tag.sizePx, weight: 700, anchor: "middle", fill: palette.warning })
				);
			})
			.join("");
	}

	#labelData(node: number, state: NodeState, nodeView: NodeView): NodeLabelData {
		const { skewsUs, nodeRoles, view } = this.#input;
		const skewUs = skewsUs[node] ?? 0;
		return {
			name: this.#layout.texts[node] ?? nodeView.name,
			state,
			queueLength: estimateQueueLength(nodeView),
			suspicionCount: nodeRoles.suspicionCounts.get(node) ?? 0,
			clockText: skewsUs.length === 0 ? "" : clockText(view.virtualUs + skewUs).main,
			skewUs,
		};
	}

	#nodeLabel(node: number, state: NodeState, nodeView: NodeView, { side, box, overlap, crossedLength }: PlacedLabel): string {
		const { plan, palette } = this.#input;
		const { typography, levels, hasSpareLine } = this.#layout;
		const level = levels[node] ?? 0;
		if (level === 0) return "";
		const lines = nodeLabelLines(this.#labelData(node, state, nodeView), level, level > 1 || hasSpareLine[node] === true);
		const isInRegion = (plan.nodes[node]?.region ?? -1) >= 0;
		const height = lines.length * typography.lineHeight;
		const top = side === "below" ? box.top : side === "above" ? box.bottom - height : (box.top + box.bottom - height) / 2;
		const [x, anchor] = side === "right" ? [box.left, "start"] : side === "left" ? [box.right, "end"] : [(box.left + box.right) / 2, "middle"];
		const background =
			crossedLength > 0 || overlap > 0
				? element("rect", {
						x: box.left,
						y: top,
						width: box.right - box.left,
						height,
						rx: 4,
						fill: isInRegion ? palette.surface : palette.paper,
						"fill-opacity": 0.86,
					})
				: "";
		const texts = lines.map(({ face, runs }, row) => {
			const size = typography[face];
			const family = face === "digits" ? monoFontFamily : undefined;
			const weight = face === "digits" ? 500 : 650;
			const y = top + typography.lineHeight * (row + 0.78);
			const common = { x, y, "font-size": size, "font-weight": weight, "font-family": family, "text-anchor": anchor };
			const [first] = runs;
			if (runs.length === 1 && first !== undefined) return element("text", { ...common, fill: palette[first.tone] }, escapeXml(first.text));
			const parts = runs.map(({ text, tone }, i) => element("tspan", { fill: palette[tone], dx: i === 0 ? undefined : size * runGapRatio }, escapeXml(text)));
			return element("text", common, ...parts);
		});
		return background + texts.join("");
	}

	#messages(): string {
		const { plan, flights, view, palette } = this.#input;
		const positions = new InFlightPositions(plan);
		return flights
			.slice(0, flightsDrawnMax)
			.map((flight) => {
				const at = positions.at(flight, this.#layout.circles, nodeRadius, view.virtualUs);
				return at === undefined ? "" : messageIcon(positions.styleOf(flight), at, palette);
			})
			.join("");
	}

	#legend(): string {
		const { palette } = this.#input;
		const y = this.#height - 20;
		let x = 28;
		const entry = (icon: string, text: string, iconWidth: number): string => {
			const markup = icon + svgText(text, { x: x + iconWidth, y: y + 4, size: 12, fill: palette.soft });
			x += iconWidth + textWidth(text, 12) + 26;
			return markup;
		};
		const iconFor = (form: MessageForm, isDuplicate = false): string => messageIcon({ form, isCopy: isDuplicate }, { x: x + 2, y }, palette);
		return (
			element("path", { d: `M20 ${svgNumber(y - 20)}H${svgNumber(this.#width - 20)}`, stroke: palette.line }) +
			entry(iconFor("message"), drawingLabels.request, 17) +
			entry(iconFor("reply"), drawingLabels.reply, 15) +
			entry(iconFor("lost"), drawingLabels.lost, 14) +
			entry(iconFor("held"), drawingLabels.held, 15) +
			(this.#input.flights.slice(0, flightsDrawnMax).some(isCopy) ? entry(iconFor("message", true), drawingLabels.copy, 20) : "") +
			entry(
				element("rect", { x: x - 4, y: y - 4, width: 26, height: 8, fill: palette.surface, stroke: palette.soft }) +
					element("rect", { x: x - 4, y: y - 4, width: 14, height: 8, fill: palette.good }) +
					element("path", { d: `M${svgNumber(x + 17)} ${svgNumber(y - 7)}v14`, stroke: palette.ink, "stroke-width": 1.8 }),
				drawingLabels.loadLimit,
				32,
			)
		);
	}
}

/** @returns a document, or with `isInline` an element for a page */
export function topologySvg(input: TopologySvgInput): string {
	return new TopologyDrawing(input).draw();
}
