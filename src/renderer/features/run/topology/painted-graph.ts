/** The shapes and lines that the painters have given to Cytoscape, in the order of their painting. */
import { distance, endOf, type Point, startOf } from "../../../../drawing/geometry/points.ts";
import type { ShapeStyle } from "../../../../drawing/surface.ts";
import type { GraphPart, GraphPiece, LineEnds } from "../../../../drawing/topology/graph-part.ts";
import { shapeLook, strokeLook } from "../../../drawing/graph-looks.ts";
import type { Look } from "../../../drawing/graph-shapes.ts";

export const vertexId = (vertex: number): string => `n${vertex}`;

/** The lowest `z-index` of each kind of part. Within a layer, it counts up. */
export const layers = { floor: 0, frame: 0, line: 1e5, label: 2e5, node: 3e5 } as const;
/** Each part has its own range, so that a new ring restyles no other node. */
const shapesPerPart = 16;

export interface PaintedShape {
	readonly id: string;
	readonly position: Point;
	readonly form: Look;
	readonly zIndex: number;
	style: ShapeStyle;
	/** Its icon and its name. */
	contents: Look;
}

export interface PaintedLine {
	readonly id: string;
	readonly ends: LineEnds | undefined;
	readonly points: readonly Point[];
	readonly form: Look;
	style: ShapeStyle;
}

interface Paint {
	/** `#rrggbb` */
	readonly colour: string;
	readonly opacity: number;
}

/** The paint that looks like `top` over `under`. */
function blend(under: Paint, top: Paint): Paint {
	const opacity = top.opacity + under.opacity * (1 - top.opacity);
	const topRatio = opacity === 0 ? 1 : top.opacity / opacity;
	const channelOf = ({ colour }: Paint, at: number): number => Number.parseInt(colour.slice(at, at + 2), 16);
	const channels = [1, 3, 5].map((at) => channelOf(under, at) * (1 - topRatio) + channelOf(top, at) * topRatio);
	return { colour: `#${channels.map((value) => Math.round(value).toString(16).padStart(2, "0")).join("")}`, opacity };
}

const isSamePoint = (a: Point, b: Point | undefined): boolean => a.x === b?.x && a.y === b.y;

export class PaintedPart {
	readonly shapes: PaintedShape[] = [];
	readonly lines: PaintedLine[] = [];
	readonly id: string;
	readonly #part: GraphPart;
	readonly #zIndex: number;
	/** Has the part's own id. */
	body: PaintedShape | undefined;

	constructor(part: GraphPart, id: string, index: number) {
		this.#part = part;
		this.id = id;
		this.#zIndex = layers[part.kind] + index * shapesPerPart;
	}

	get kind(): GraphPart["kind"] {
		return this.#part.kind;
	}

	/** A shape that is painted over its own fill stays one node. */
	addShape(position: Point, form: Look, style: ShapeStyle, piece?: GraphPiece): void {
		const last = this.shapes.at(-1);
		const isRepeated =
			isSamePoint(position, last?.position) && form.width === last?.form.width && form.shape === last?.form.shape;
		if (!isRepeated || last?.style.fill === undefined || last.style.stroke !== undefined || style.fill === undefined) {
			this.#push({ position, form, style, contents: {} }, piece === "body");
			return;
		}
		const under = { colour: last.style.fill, opacity: last.style.fillOpacity ?? 1 };
		const { colour, opacity } = blend(under, { colour: style.fill, opacity: style.fillOpacity ?? 1 });
		last.style = { ...style, fill: colour, fillOpacity: opacity };
	}

	/** A solid line that is painted over itself stays one edge. */
	addLine(points: readonly Point[], style: ShapeStyle, form: Look = {}): void {
		if (distance(startOf(points), endOf(points)) === 0) return;
		const same = this.lines.findLast((line) => points.every((point, index) => isSamePoint(point, line.points[index])));
		const isSolid = !style.dash?.length && !same?.style.dash?.length;
		if (
			!isSolid ||
			same?.style.stroke === undefined ||
			same.style.widthPx !== style.widthPx ||
			style.stroke === undefined
		) {
			const ends = this.#part.kind === "line" ? this.#part.ends : undefined;
			this.lines.push({ id: `${this.id} line ${this.lines.length}`, ends, points, form, style });
			return;
		}
		const under = { colour: same.style.stroke, opacity: same.style.strokeOpacity ?? 1 };
		const { colour, opacity } = blend(under, { colour: style.stroke, opacity: style.strokeOpacity ?? 1 });
		same.style = { ...style, stroke: colour, strokeOpacity: opacity };
	}

	/** In the middle of the latest shape. */
	addIcon(look: Look): void {
		const shape = this.shapes.at(-1);
		if (shape !== undefined) shape.contents = { ...shape.contents, ...look };
	}

	/** A node has one label, so each further one gets a clear node. */
	addName({ x, y }: Point, lookFrom: (node: Point) => Look): void {
		const { body } = this;
		if (body !== undefined && !("label" in body.contents))
			body.contents = { ...body.contents, ...lookFrom(body.position) };
		else this.#push({ position: { x, y }, form: {}, style: {}, contents: lookFrom({ x, y }) }, false);
	}

	#push(shape: Omit<PaintedShape, "id" | "zIndex">, isBodyPiece: boolean): void {
		const isBody = isBodyPiece && this.body === undefined;
		const index = this.shapes.length;
		const added = { ...shape, id: isBody ? this.id : `${this.id} shape ${index}`, zIndex: this.#zIndex + index };
		this.shapes.push(added);
		if (isBody) this.body = added;
	}
}

export const lookOfShape = ({ form, style, contents, zIndex }: PaintedShape): Look => ({
	...form,
	...shapeLook(style),
	...contents,
	"z-index": zIndex,
	events: "no",
});

export const lookOfLine = ({ form, style }: PaintedLine): Look => ({ ...strokeLook(style), ...form, events: "no" });

export class PaintedGraph {
	/** By id. */
	readonly parts = new Map<string, PaintedPart>();
	/** By their first vertex. */
	readonly #frames = new Map<number | undefined, { readonly part: PaintedPart; readonly size: number }[]>();
	readonly #counts = new Map<string | number, number>();

	/** A node can be opened again, for its name. */
	open(part: GraphPart): PaintedPart {
		const id = this.#idOf(part);
		const opened = this.parts.get(id) ?? new PaintedPart(part, id, this.#count(layers[part.kind]));
		this.parts.set(id, opened);
		if (part.kind === "frame") {
			const [first] = part.vertices;
			this.#frames.set(first, [...(this.#frames.get(first) ?? []), { part: opened, size: part.vertices.length }]);
		}
		return opened;
	}

	/** The frame around exactly these vertices, if they are several. */
	frameOf(vertices: readonly number[]): PaintedShape | undefined {
		return this.#frames.get(vertices[0])?.find(({ size }) => size > 1 && size === vertices.length)?.part.body;
	}

	#count(key: string | number): number {
		const count = this.#counts.get(key) ?? 0;
		this.#counts.set(key, count + 1);
		return count;
	}

	/** The same from one painting to the next, as far as possible, so that Cytoscape keeps the element. */
	#idOf(part: GraphPart): string {
		if (part.kind === "node") return vertexId(part.vertex);
		if (part.kind === "frame") return `frame ${part.id}`;
		const name = part.kind === "line" && part.ends ? `${part.ends[0][0]} to ${part.ends[1][0]}` : part.kind;
		return `${name} ${this.#count(name)}`;
	}
}
