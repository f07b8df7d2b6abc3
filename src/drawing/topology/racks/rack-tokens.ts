/** What a pointer can ask about in the racks: the copies, the blocks of the file in use, and the tasks. Pure. */
import type { CoreTask } from "../../../shared/view/computer.ts";
import type { Token } from "../../../shared/view/shelves.ts";
import type { Box } from "../../geometry/boxes.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { fillFileCard } from "./file-card.ts";
import { fillRows } from "./row-scene.ts";

type Placed<Thing> = Thing & { readonly box: Box };

/** The copies in the rows, and the tokens on the file's card. */
export function rackTokens(layout: TopologyLayout, scene: TopologyScene): readonly Placed<Token>[] {
	return [...fillRows(layout, scene).flatMap(({ copies }) => copies), ...(fillFileCard(layout, scene)?.tokens ?? [])];
}

export function rackTasks(layout: TopologyLayout, scene: TopologyScene): readonly Placed<CoreTask>[] {
	return fillRows(layout, scene).flatMap(({ pills }) =>
		pills.flatMap(({ box, task }) => (task === undefined ? [] : [{ ...task, box }])),
	);
}
