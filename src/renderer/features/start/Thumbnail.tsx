/** Thumbnails: a cluster as its run draws it, and for a session also a graph of event density with command markers. */
import type { ReactElement, SVGProps } from "react";
import { type Box, boundingBox, boxAround, inflate } from "../../../drawing/geometry/boxes.ts";
import { shapeForRole } from "../../../drawing/node-state.ts";
import { nodeOutlines, outlineRadius } from "../../../drawing/topology/node-symbol.ts";
import type { LabSummary, SessionView } from "../../state/contract-types.ts";
import { strings } from "../../strings.ts";

const labels = strings.start;
type Content = NonNullable<SessionView["content"]>;

const clusterArea = { x: 2, y: 2, width: 47, height: 42 };
const graph = { left: 52, width: 66, top: 12, height: 30 };
/** Room for outlines, and for the corners of a diamond. */
const marginPx = 6;
const repairVerbs = /^(restart|resume|heal)/;
const harmlessVerbs = ["ask", "skip"];

export function Thumbnail({ content }: { readonly content: Content | null }): ReactElement {
	return (
		<svg className="thumb" viewBox="0 0 122 46" aria-hidden="true">
			{content !== null && content.thumbnail.marksOmitted > 0 && (
				<title>{labels.marksOmitted(content.thumbnail.marksOmitted)}</title>
			)}
			{content !== null && <Cluster cluster={content.thumbnail} {...clusterArea} />}
			{content !== null && <ActivityGraph {...content.thumbnail} />}
		</svg>
	);
}

/** A lab's initial cluster. */
export function ClusterThumbnail({ cluster }: { readonly cluster: LabSummary["cluster"] }): ReactElement {
	return <Cluster cluster={cluster} className="cluster-picture" />;
}

function Cluster({
	cluster: { nodes, links, frames, slots },
	...area
}: { readonly cluster: LabSummary["cluster"] } & SVGProps<SVGSVGElement>): ReactElement | null {
	const circles = nodes.map((circle) => inflate(boxAround(circle, { width: 0, height: 0 }), circle.radius));
	const bounds = boundingBox([...circles, ...frames, ...slots].map((box) => inflate(box, marginPx)));
	if (bounds === undefined) return null;
	const viewBox = `${bounds.left} ${bounds.top} ${bounds.right - bounds.left} ${bounds.bottom - bounds.top}`;
	return (
		<svg {...area} viewBox={viewBox} aria-hidden="true">
			<Boxes className="cluster-frames" boxes={frames} cornerPx={14} />
			<Boxes className="cluster-slots" boxes={slots} cornerPx={4} />
			<path className="cluster-links" d={links.map((points) => `M${points}`).join("")} />
			{nodes.map(({ role, x, y, radius }) => (
				<path
					key={`${x} ${y}`}
					className={`cluster-node is-${shapeForRole(role)}`}
					d={nodeOutlines[shapeForRole(role)]}
					transform={`translate(${x} ${y}) scale(${radius / outlineRadius})`}
				/>
			))}
		</svg>
	);
}

interface BoxesProps {
	readonly className: string;
	readonly boxes: readonly Box[];
	readonly cornerPx: number;
}

function Boxes({ className, boxes, cornerPx }: BoxesProps): ReactElement {
	return (
		<g className={className}>
			{boxes.map(({ left, top, right, bottom }) => (
				<rect
					key={`${left} ${top} ${right}`}
					x={left}
					y={top}
					width={right - left}
					height={bottom - top}
					rx={cornerPx}
				/>
			))}
		</g>
	);
}

/** Area graph of events over time. Commands are triangles: down for a fault, up for a repair. */
function ActivityGraph({
	counts,
	untilUs,
	marks,
}: Pick<Content["thumbnail"], "counts" | "untilUs" | "marks">): ReactElement {
	const countMax = counts.reduce((max, count) => Math.max(max, count), 1);
	const bottom = graph.top + graph.height;
	const x = (ratio: number): number => graph.left + ratio * graph.width;
	const outline = counts
		.map(
			(count, i) =>
				`L${x((i + 0.5) / Math.max(1, counts.length))} ${bottom - (Math.sqrt(count) / Math.sqrt(countMax)) * graph.height}`,
		)
		.join("");
	return (
		<>
			<path
				d={`M${graph.left} ${bottom}${outline}L${graph.left + graph.width} ${bottom}Z`}
				fill="var(--faint)"
				opacity="0.55"
			/>
			<path d={marksPath(marks, x, untilUs, false)} fill="var(--bad)" />
			<path d={marksPath(marks, x, untilUs, true)} fill="var(--good)" />
		</>
	);
}

function marksPath(
	marks: Content["thumbnail"]["marks"],
	x: (ratio: number) => number,
	untilUs: number,
	isRepair: boolean,
): string {
	return marks
		.filter(({ verb }) => !harmlessVerbs.includes(verb) && repairVerbs.test(verb) === isRepair)
		.map(({ atUs }) => {
			const centreX = x(atUs / Math.max(1, untilUs));
			return isRepair
				? `M${centreX - 2.6} 9L${centreX} 4L${centreX + 2.6} 9Z`
				: `M${centreX - 2.6} 4L${centreX + 2.6} 4L${centreX} 9Z`;
		})
		.join("");
}
