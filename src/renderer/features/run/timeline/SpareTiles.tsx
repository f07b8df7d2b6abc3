/** The buttons that switch spares on, in the rows that the timeline leaves for them below their groups. */
import { Plus } from "lucide-react";
import type { ReactElement } from "react";
import { spareGroupOf } from "../../../../drawing/topology/spare-tiles.ts";
import { useApp, useRun } from "../../../parts/context.ts";
import { switchOnOrInspect } from "../tools/apply-tool.ts";
import type { Diagram } from "./diagram.ts";

export function SpareTiles({ diagram }: { readonly diagram: Diagram }): ReactElement {
	const app = useApp();
	const run = useRun();
	const { scale } = diagram.size;
	const tiles = diagram.isEveryEvent ? [] : (diagram.states.layout?.spareTiles ?? []);
	return (
		<>
			{tiles.map(({ node, text, box }) => (
				<button
					key={spareGroupOf(run.plan, node)}
					type="button"
					className="spare-tile"
					style={{ left: box.left * scale, top: box.top * scale, height: (box.bottom - box.top) * scale }}
					onClick={({ currentTarget }) => switchOnOrInspect({ app, run }, node, currentTarget.getBoundingClientRect())}
				>
					<Plus size="1em" aria-hidden="true" /> {text}
				</button>
			))}
		</>
	);
}
