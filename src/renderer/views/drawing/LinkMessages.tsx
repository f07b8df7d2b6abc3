/**
 * Message icons on a link of a lesson drawing. They show the kind and direction of recent traffic, not single messages.
 */
import type { ReactElement } from "react";
import { type Point, pointAlong, polylineLength } from "../../../drawing/geometry/points.ts";
import { polylinePath } from "../../../drawing/svg.ts";
import { MessageIcon } from "./NodeIcon.tsx";
import type { LinkTraffic } from "./traffic.ts";

interface LinkMessagesProps {
	/** From the link's end a to b. */
	readonly route: readonly Point[];
	readonly traffic: readonly LinkTraffic[];
	readonly isAnimated: boolean;
	/** Where an icon that stands still is drawn instead of `at`. */
	settle(kind: LinkTraffic["kind"], at: Point, route: readonly Point[]): Point;
}

/** Above this message count, a link shows several icons per direction and kind. */
const heavyTrafficCount = 12;
/** Link length needed for one request and one reply icon. */
const iconSpacing = 64;
/** Keeps the icons clear of the nodes. */
const endMargin = 26;
/** Animation duration; real latencies are too short to follow. */
const crossingSeconds = 1.8;
const pathSteps = 12;
/** Requests and replies are staggered so that they do not overlap. */
const staggers = { request: 0.3, answer: 0.72, lost: 0.86 };

export function LinkMessages({ route, traffic, isAnimated, settle }: LinkMessagesProps): ReactElement {
	const length = polylineLength(route) + 1;
	const marginRatio = Math.min(0.4, endMargin / length);
	const pointAt = (ratio: number): Point => pointAlong(route, marginRatio + ratio * (1 - 2 * marginRatio));
	const icons = traffic.flatMap(({ kind, isBackward, count, loss }) => {
		const iconCount =
			count > heavyTrafficCount && kind !== "lost"
				? Math.min(3, Math.max(1, Math.floor((length - 2 * endMargin) / iconSpacing)))
				: 1;
		const points = Array.from({ length: pathSteps + 1 }, (_, step) =>
			pointAt(isBackward ? 1 - step / pathSteps : step / pathSteps),
		);
		return Array.from({ length: iconCount }, (_, index) => {
			const key = `${kind} ${isBackward} ${loss?.reason} ${index}`;
			const ratio = (index + staggers[kind]) / iconCount;
			const { x, y } = settle(kind, pointAt(kind === "answer" || !isBackward ? ratio : 1 - ratio), route);
			return isAnimated && kind !== "lost" ? (
				<g key={key}>
					<animateMotion
						dur={`${crossingSeconds}s`}
						begin={`${-crossingSeconds * ratio}s`}
						repeatCount="indefinite"
						path={polylinePath(points)}
					/>
					<MessageIcon kind={kind} />
				</g>
			) : (
				<g key={`${key} still`} transform={`translate(${x} ${y})`}>
					<MessageIcon kind={kind} />
				</g>
			);
		});
	});
	return <>{icons}</>;
}
