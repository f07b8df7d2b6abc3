/** The layouts of the mounted topologies, for exports. */
import type { TopologyLayout } from "../../../../drawing/topology/topology-layout.ts";
import { ViewRegistry } from "../../../drawing/view-registry.ts";

export type LayoutBySpares = (offSpares: readonly number[]) => TopologyLayout;

export const layoutRegistry = new ViewRegistry<LayoutBySpares>();
