/** The settings of a web server's calls that `quorate why` tries. A server without dependencies has none. Pure. */
import type { ConfigMap } from "../../shared/lab/settings.ts";
import type { FixAction, ProtectiveSetting } from "../../shared/service/descriptor.ts";
import { formatDurationUs, tryParseDurationUs } from "../../shared/units.ts";
import { listIn } from "../common/story.ts";

const smallPool = 4;
const timeoutFactor = 4;

const hasDependencies = ({ calls, optionalCalls, database, queue }: ConfigMap): boolean =>
	database !== "none" ||
	[calls, optionalCalls, queue].some((nodes) => typeof nodes === "string" || listIn(nodes).length > 0);

function forCalls(
	key: string,
	action: FixAction,
	choose: (config: ConfigMap) => string | number | null,
): ProtectiveSetting {
	return { key, action, safeValue: (config) => (hasDependencies(config) ? choose(config) : null) };
}

const scaledTimeout = (factor: number): ProtectiveSetting =>
	forCalls("callTimeout", factor < 1 ? "Give up on a call sooner" : "Wait longer for each call", ({ callTimeout }) =>
		formatDurationUs(Math.ceil(factor * (tryParseDurationUs(String(callTimeout)) ?? 1))),
	);

/** At most half of the workers get a connection. */
const limitedPool = forCalls("pool", "Limit the connections to each service", ({ pool, concurrency }) => {
	const size = concurrency === 0 ? smallPool : Math.min(smallPool, Math.ceil(Number(concurrency) / 2));
	return pool === 0 || Number(pool) > size ? size : null;
});

export const callProtections: readonly ProtectiveSetting[] = [
	forCalls("healthCheck", "Leave dependencies out of the health check", ({ healthCheck }) =>
		healthCheck === "deep" ? "shallow" : null,
	),
	forCalls("breaker", "Add a circuit breaker", ({ breaker }) => (breaker === "off" ? "on" : null)),
	// A pool alone protects the service. The workers stay free only if they do not wait for a connection.
	limitedPool,
	{ ...limitedPool, action: "Limit the connections, and never wait for one", togetherWith: { poolWait: "0ms" } },
	forCalls("poolWait", "Never wait for a connection", ({ pool, poolWait }) =>
		pool === 0 || tryParseDurationUs(String(poolWait)) === 0 ? null : "0ms",
	),
	// Retries hide a short fault, but can also keep a service overloaded.
	forCalls(
		"retries",
		({ retries }) => (retries === 0 ? "Retry failed calls" : "Stop retrying failed calls"),
		({ retries }) => (retries === 0 ? 2 : 0),
	),
	forCalls("retryRatio", "Limit retries with a budget", ({ retries, retryRatio }) =>
		retries !== 0 && retryRatio === "off" ? 0.1 : null,
	),
	forCalls("backoff", "Back off before retrying", ({ retries, backoff }) =>
		retries !== 0 && backoff === undefined ? "200ms" : null,
	),
	// A short timeout frees the workers, and a long one wastes fewer answers.
	scaledTimeout(1 / timeoutFactor),
	scaledTimeout(timeoutFactor),
];
