/** Tells the labs in which a client with few tries acts differently since it remembers failures. Pure. */

import { asMap } from "../../shared/encoding/plain-value.ts";
import type { NamedNode } from "../../shared/lab/lab-context.ts";
import { listInstances } from "../../shared/plan/plan.ts";
import { tryParseDurationUs } from "../../shared/units.ts";
import { defaultTryTimeoutUs, hasFewTries } from "../store/connection.ts";
import { serverService } from "./fact-names.ts";

export const hasSeveralDatabaseServers = (nodes: readonly NamedNode[]): boolean =>
	listInstances(nodes, serverService).length > 1;

/** The setting that gives a service's patience, and how many times its value that is. */
interface PatienceSetting {
	readonly key: string;
	readonly factor: number;
}

/** For a service whose default patience leaves enough tries. */
export function hasShortPatience(
	nodes: readonly NamedNode[],
	service: string,
	{ key, factor }: PatienceSetting = { key: "patience", factor: 1 },
): boolean {
	const store = listInstances(nodes, "store").length > 0 ? "raft" : "database";
	return listInstances(nodes, service).some(({ config }) => {
		const given = asMap(config)[key];
		const givenUs = typeof given === "string" ? tryParseDurationUs(given) : given;
		if (typeof givenUs !== "number") return false;
		return hasFewTries(store, { tryTimeoutUs: defaultTryTimeoutUs, patienceUs: factor * givenUs });
	});
}
