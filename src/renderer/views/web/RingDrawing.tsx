/** Lesson drawing of consistent hashing: servers outside the ring and keys inside it, each at its hash. */
import type { ReactElement } from "react";
import { keyPlaced, ringBuilt } from "../../../os/balancer/fact-names.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { readShards } from "./drawing-model.ts";
import { webStrings as labels } from "./lesson-strings.ts";
import "./web-drawings.css";

const ringFacts = [keyPlaced, ringBuilt];
const radius = 225;
const hashCount = 2 ** 32;

/** Hash 0 is at the top. */
function pointAt(hash: number, distance: number): { readonly x: number; readonly y: number } {
	const angle = (2 * Math.PI * hash) / hashCount;
	return { x: distance * Math.sin(angle), y: -distance * Math.cos(angle) };
}

export function RingDrawing({ run }: DrawingProps): ReactElement {
	const props = useViewProps(run, ringFacts);
	const shards = readShards(props);
	const keys = shards.flatMap((shard) => shard.keys);
	const isAlive = (server: string): boolean => shards.some(({ name, isAlive }) => name === server && isAlive);
	const servers = (selectFacts(props, ringBuilt).at(-1)?.value ?? []).map(({ hash, server }) => ({
		hash,
		name: isAlive(server) ? server : labels.down(server),
		className: isAlive(server) ? "ring-server" : "ring-server is-down",
	}));
	const clockwise = [...servers, ...keys.map(({ hash, key }) => ({ hash, name: key }))].sort((a, b) => a.hash - b.hash);
	const label = `${labels.ring}: ${clockwise.map(({ name }) => name).join(", ")}`;
	return (
		<svg className="hash-ring" viewBox="-335 -265 670 530" role="img" aria-label={label}>
			<circle r={radius} className="ring-line" />
			{labels.ringRule.map((line, index) => (
				<text key={line} y={22 * index - 11} className="ring-rule">
					{line}
				</text>
			))}
			{servers.map(({ hash, name, className }) => {
				const { x, y } = pointAt(hash, radius);
				return (
					<g key={hash} className={className}>
						<rect x={x - 11} y={y - 11} width={22} height={22} rx={4} />
						<text {...pointAt(hash, radius + 24)} style={{ textAnchor: x < 0 ? "end" : "start" }}>
							{name}
						</text>
					</g>
				);
			})}
			{keys.map(({ key, hash, server, from }) => {
				const { x, y } = pointAt(hash, radius);
				const text = pointAt(hash, radius - 44);
				return (
					<g key={key} className={from === null ? "ring-key" : "ring-key is-moved"}>
						<circle cx={x} cy={y} r={7} />
						<text x={text.x} y={text.y - 8}>
							{key}
						</text>
						<text x={text.x} y={text.y + 9} className="ring-owner">
							{server}
						</text>
					</g>
				);
			})}
		</svg>
	);
}
