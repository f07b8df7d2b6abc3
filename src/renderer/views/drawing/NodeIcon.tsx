/** The topology's symbols as SVG elements, for the drawings of services. */
import type { ReactElement } from "react";
import type { Point } from "../../../drawing/geometry/points.ts";
import type { NodeState } from "../../../drawing/node-state.ts";
import { pagePalette } from "../../../drawing/palette.ts";
import { paintNodeSymbol } from "../../../drawing/topology/node-symbol.ts";
import { paintMessage } from "../../../drawing/topology/small-symbols.ts";
import { Painted } from "../../drawing/Painted.tsx";
import type { LinkTraffic } from "./traffic.ts";

interface NodeIconProps extends Point {
	readonly radius: number;
	readonly nodeRole: string;
	readonly state: NodeState;
}

export function NodeIcon({ nodeRole, ...symbol }: NodeIconProps): ReactElement {
	return <Painted paint={(surface) => paintNodeSymbol(surface, { ...symbol, role: nodeRole }, pagePalette)} />;
}

export const messageForms = { request: "message", answer: "reply", lost: "lost" } as const;

export const messageIconPx = 9.5;

/** Centred on the origin. */
export function MessageIcon({ kind }: { readonly kind: LinkTraffic["kind"] }): ReactElement {
	return (
		<Painted
			paint={(surface) =>
				paintMessage(
					surface,
					{ form: messageForms[kind], isCopy: false },
					{ x: 0, y: 0, sizePx: messageIconPx },
					pagePalette,
				)
			}
		/>
	);
}
