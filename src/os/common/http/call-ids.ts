/**
 * A call's id is made by its first caller, and nobody alters it. It names that caller only if the calls of several can
 * reach a server through one sender. Pure.
 */
import type { NodeContext } from "../../../core/node-api.ts";
import { asMap, type PlainValue } from "../../../shared/encoding/plain-value.ts";

type Cluster = Pick<NodeContext, "nodesWith">;

export interface CallPaths {
	/** The crowds whose calls have ids. */
	readonly callerCount: number;
	readonly balancerCount: number;
	/** A web server calls other services, or appends to a queue. */
	readonly hasApplication: boolean;
}

const isOn = (value: PlainValue | undefined): boolean => value === "on" || value === true;

export function callPathsOf(cluster: Cluster): CallPaths {
	const configsOf = (service: "crowd" | "web-server") => cluster.nodesWith(service).map(({ config }) => asMap(config));
	return {
		callerCount: configsOf("crowd").filter(({ callIds }) => isOn(callIds)).length,
		balancerCount: cluster.nodesWith("balancer").length,
		hasApplication: configsOf("web-server").some(
			(config) => (config.calls ?? config.optionalCalls ?? config.queue) != null,
		),
	};
}

/** Whether a request can come from another node than its first caller. */
export const isRelayed = ({ balancerCount, hasApplication }: CallPaths): boolean => balancerCount > 0 || hasApplication;

export const namesCaller = (paths: CallPaths): boolean => paths.callerCount > 1 && isRelayed(paths);
