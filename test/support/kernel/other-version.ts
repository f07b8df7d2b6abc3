/** Replaces the `echo` service on this thread. */
import { registry } from "../../../src/os/registry.ts";

type Definition = NonNullable<ReturnType<typeof registry.get>>;

const echo = registry.get("echo") as Definition;

function withEcho<Result>(changes: Partial<Definition>, work: () => Result): Result {
	const services = registry as Map<string, Definition>;
	services.set("echo", { ...echo, ...changes });
	try {
		return work();
	} finally {
		services.set("echo", echo);
	}
}

/** Runs `work` as if this build had another version of `echo`, which produces the same or different events. */
export function withChangedEchoService<Result>(events: "same" | "different", work: () => Result): Result {
	return withEcho({ version: 99, ...(events === "different" && { start: () => ({ on: {} }) }) }, work);
}

/** Makes this build a later one, in which `echo` has other events and gives its labs another plan, until `undo`. */
export function updateEchoService(): { undo(): void } {
	const services = registry as Map<string, Definition>;
	services.set("echo", { ...echo, version: 99, names: ["added", ...echo.names], start: () => ({ on: {} }) });
	return { undo: () => void services.set("echo", echo) };
}

/** Counts starts of `echo` during `work`. That equals the number of `ping` runs, unless the server restarts. */
export function countEchoStarts(work: () => void): number {
	let count = 0;
	const start: Definition["start"] = (...parameters) => {
		count++;
		return echo.start(...parameters);
	};
	withEcho({ start }, work);
	return count;
}
