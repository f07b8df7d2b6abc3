/** Replaces the `echo` service on this thread for the duration of a synchronous function. */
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
