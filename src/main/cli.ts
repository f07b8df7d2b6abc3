/** Entry point of the CLI. Thread: main. */
import { expectedWorkLimits, StandbyPool } from "./cli/standby-pool.ts";

async function main(args: readonly string[]): Promise<void> {
	const standbyPool = new StandbyPool(expectedWorkLimits(args));
	try {
		if (args[0] === "run") (await import("./cli/standby-cluster.ts")).prepareCluster(args.slice(1));
		// Static imports would be loaded before the standby threads start.
		const [{ runCommandLine }, { installSandbox }] = await Promise.all([
			import("./cli/program.ts"),
			import("./threads/install-sandbox.ts"),
		]);
		installSandbox();
		await runCommandLine(args, standbyPool);
	} finally {
		await standbyPool.close();
	}
}

void main(process.argv.slice(2));
