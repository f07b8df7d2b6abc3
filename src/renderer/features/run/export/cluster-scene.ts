/** Loads what an exported drawing of the cluster shows at one time. It does not move the time cursor. */
import { captionFactNames, captionScene, readCaptions } from "../../../../drawing/run-captions.ts";
import { fromSavedPositions, type TopologyLayout } from "../../../../drawing/topology/topology-layout.ts";
import { describeScene } from "../../../../drawing/topology/topology-scene.ts";
import type { ClusterInput } from "../../../../drawing/topology/topology-svg.ts";
import { captionsByName, roleResolver } from "../../../../os/profiles.ts";
import type { NodeRoles } from "../../../../shared/projection/node-roles.ts";
import type { ServiceConclusion } from "../../../../shared/view/view.ts";
import type { StateSnapshot } from "../../../state/contract-types.ts";
import type { RunController } from "../state/run-controller.ts";
import { layOutView } from "../topology/graph.ts";
import { type LayoutBySpares, layoutRegistry } from "../topology/layout-registry.ts";
import { savedView } from "../topology/view-cache.ts";

export interface ClusterScene extends ClusterInput {
	readonly scene: ReturnType<typeof describeScene>;
	readonly conclusion: ServiceConclusion | undefined;
}

/** About the room that the drawing has in a window of 1280 × 720. */
const hiddenStage = { width: 820, height: 480 };

/** Those of the screen. Behind another tab, the drawing keeps its wiring, its expanded groups and its moved nodes. */
export function layoutsOf({ id, plan, state: { run, positions } }: RunController): LayoutBySpares {
	const options = { size: hiddenStage, pinned: fromSavedPositions(positions) };
	const layOutHidden: LayoutBySpares = (offSpares) =>
		layOutView(plan, { ...savedView(run.session), offSpares })(options);
	const layouts = new Map<string, TopologyLayout>();
	return (offSpares) => {
		const layout = layouts.get(offSpares.join()) ?? (layoutRegistry.read(id) ?? layOutHidden)(offSpares);
		layouts.set(offSpares.join(), layout);
		return layout;
	};
}

export async function loadNodeRoles({ id, plan, client }: RunController, { view }: StateSnapshot): Promise<NodeRoles> {
	const names = [...roleResolver.factNameIndexes(plan)];
	const facts = names.length === 0 ? null : await client.call("log.facts", { runId: id, atUs: view.virtualUs, names });
	return roleResolver.resolve(plan, facts?.entries ?? [], view.nodes);
}

/** @throws QuorateError if the log cannot be read */
export async function loadClusterScene(
	run: RunController,
	{ view, flights, clocks }: StateSnapshot,
	known: { readonly nodeRoles: NodeRoles; readonly isLoadKnown: boolean },
): Promise<ClusterScene> {
	const { plan } = run;
	const { entries: facts, traffic } = await run.client.call("log.facts", {
		runId: run.id,
		atUs: view.virtualUs,
		names: [...captionFactNames(plan, captionsByName)],
		withTraffic: true,
	});
	const source = {
		...known,
		plan,
		view,
		skewsUs: clocks.map(({ skewUs }) => skewUs),
		showsClocks: run.selection.tool.kind === "clock",
	};
	const captions = readCaptions({ ...source, facts, cluster: view, traffic }, captionsByName);
	return { ...source, flights, scene: captionScene(describeScene(source), captions), conclusion: captions.conclusion };
}
