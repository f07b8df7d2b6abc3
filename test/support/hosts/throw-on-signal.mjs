/** Preload module for tests: makes the process throw an uncaught exception on SIGUSR2. */
import { isMainThread } from "node:worker_threads";

if (isMainThread) {
	process.on("SIGUSR2", () => {
		throw new Error("a fault that nobody caught");
	});
}
