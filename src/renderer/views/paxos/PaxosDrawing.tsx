/** Lesson drawing of Paxos: what is chosen, above the cluster. The lesson follows single messages, so it has no flows. */
import type { ReactElement } from "react";
import { captionOwnValues, captionProposers, paxosFacts, readPaxos } from "../../../os/paxos/view/model.ts";
import { readShelves } from "../../../os/paxos/view/shelves.ts";
import { withoutLabShelves } from "../../../shared/view/node-shelves.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { ChosenBadge } from "./ChosenBadge.tsx";

export function PaxosDrawing(props: DrawingProps): ReactElement {
	const model = readPaxos(useViewProps(props.run, paxosFacts));
	const byNode = props.isWalkthrough ? captionOwnValues(model) : captionProposers(model);
	const captions = { byNode, shelves: readShelves(props.run.plan, model) };
	return (
		<SummarisedCluster {...props} captions={captions} outlineForLesson={withoutLabShelves} hidesLoad>
			<ChosenBadge chosen={model.chosen} />
		</SummarisedCluster>
	);
}
