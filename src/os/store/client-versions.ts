/** Tells the labs in which a client with few tries acts differently since it remembers failures. Pure. */

import { asMap } from "../../shared/encoding/plain-value.ts";
import type { NamedNode } from "../../shared/lab/lab-context.ts";
import { listInstances } from "../../shared/plan/plan.ts";
import { tryParseDurationUs } from "../../shared/units.ts";
import { serverService } from "../database/fact-names.ts";
import { defaultTryTimeoutUs, hasFewTries } from "./connection.ts";

export const hasSeveralDatabaseServers = (nodes: readonly NamedNode[]): boolean =>
	listInstances(nodes, serverService).length > 1;

/** For a service whose setting `patience` has a default that leaves enough tries. */
export function hasShortPatience(nodes: readonly NamedNode[], service: string): boolean {
	const store = listInstances(nodes, "store").length > 0 ? "raft" : "database";
	return listInstances(nodes, service).some(({ config }) => {
		const { patience } = asMap(config);
		const patienceUs = typeof patience === "string" ? tryParseDurationUs(patience) : patience;
		return typeof patienceUs === "number" && hasFewTries(store, { tryTimeoutUs: defaultTryTimeoutUs, patienceUs });
	});
}
