/** The small cluster at the top of the side column, outside the Cluster tab. */
import type { ReactElement } from "react";

export function SmallCluster(): ReactElement {
	return <section className="small-cluster" />;
}
