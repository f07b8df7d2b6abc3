/** A node in a lesson drawing: outline and icon by role, with a state badge in the corner. */
import { Database, Laptop, type LucideIcon, Network, ScanEye, Server, Split, Users, Vote } from "lucide-react";
import type { ReactElement } from "react";
import type { Point } from "../../../shared/drawing/message-path.ts";
import { nodeIcons } from "../../../shared/drawing/node-icons.ts";
import { type NodeShape, type NodeState, nodeTones } from "../../../shared/drawing/node-state.ts";
import { nodeOutlinePath } from "../../../shared/drawing/topology/topology-icons.ts";

const roleIcons: { readonly [shape in NodeShape]: LucideIcon } = {
	circle: Users,
	diamond: Split,
	square: Server,
	cylinder: Database,
	hexagon: ScanEye,
	octagon: Network,
};

interface NodeIconProps extends Point {
	readonly radius: number;
	readonly shape: NodeShape;
	readonly nodeRole: string;
	readonly state: NodeState;
}

export function NodeIcon({ x, y, radius, shape, nodeRole, state }: NodeIconProps): ReactElement {
	const tone = nodeTones[state];
	const RoleIcon = /witness|vote/.test(nodeRole) ? Vote : nodeRole === "laptop" ? Laptop : roleIcons[shape];
	const size = radius * 1.08;
	const badgeRadius = Math.max(8, radius * 0.32);
	const badgeOffsetRatio = shape === "circle" || shape === "diamond" ? 0.72 : 0.9;
	const [badgeX, badgeY] = [x + radius * badgeOffsetRatio, y - radius * badgeOffsetRatio];
	return (
		<g className={`face tone-${tone}`}>
			<path className={state === "down" || state === "booting" ? "face-outline is-down" : "face-outline"} d={nodeOutlinePath(shape, { x, y }, radius)} />
			<RoleIcon className="face-picture" x={x - size / 2} y={y - size / 2} width={size} height={size} strokeWidth={1.8} aria-hidden="true" />
			<circle className="face-badge" cx={badgeX} cy={badgeY} r={badgeRadius} />
			<path
				className="face-sign"
				d={nodeIcons[state]}
				transform={`translate(${badgeX - badgeRadius * 0.72} ${badgeY - badgeRadius * 0.72}) scale(${(badgeRadius * 1.44) / 24})`}
			/>
		</g>
	);
}
