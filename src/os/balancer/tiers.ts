/** The rules for a balancer that is a server of another balancer. Pure. */
import type { HealthReport } from "../common/http/contract.ts";
import type { Backend } from "./backend.ts";

/**
 * A balancer's answer to a health check. It stands for its servers, so the tier above sends it as much work as they
 * can take. A panic does not count, because another tier may have servers that are really up.
 */
export function reportHealth(backends: readonly Backend[]): HealthReport {
	const [firstUp] = backends.filter(({ isUp }) => isUp);
	let cores = 0;
	for (const { state, budget } of backends) {
		// At the start, the first answer is reported before the others arrive.
		if (state === "unknown") cores += firstUp?.budget.cores ?? 0;
		if (state === "up") cores += budget.cores;
	}
	const report: HealthReport = { status: firstUp === undefined ? 503 : 200, cpuUs: 0, cores: Math.max(1, cores) };
	const isDraining = cores === 0 && backends.some(({ state }) => state === "draining" || state === "drained");
	return isDraining ? { ...report, draining: true } : report;
}

/** A cookie names one server of each tier, so that the tiers do not overwrite each other's choice. */
export const cookieNames = (cookie: string | undefined): readonly string[] => cookie?.split(" ") ?? [];
