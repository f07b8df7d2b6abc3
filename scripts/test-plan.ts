/** Decides from the arguments of scripts/check.ts what it runs. The tiers are defined in test/tiers/tiers.ts. */

const tiersOfModes: { readonly [mode: string]: readonly string[] } = {
	fast: ["fast"],
	full: ["fast", "gate", "slow"],
	// What `.ci/run` adds to `npm test`.
	gate: ["gate"],
	// scripts/wine/test.ts runs this mode in Windows' Node.
	wine: ["wine"],
};

const ownOptions = ["--deep", "--wine", "--timings"] as const;

export interface TestPlan {
	readonly tiers: readonly string[];
	readonly paths: readonly string[];
	/** Lint and the type checks. */
	readonly hasStaticChecks: boolean;
	readonly startsWine: boolean;
	readonly hasTimings: boolean;
	readonly hasOwnReporter: boolean;
	/** `-t` skips tests on purpose. */
	readonly skipsByName: boolean;
	readonly vitestArguments: readonly string[];
}

export async function planTests(mode: string, args: readonly string[], env: NodeJS.ProcessEnv): Promise<TestPlan> {
	const modeTiers = tiersOfModes[mode];
	if (modeTiers === undefined)
		throw new Error(`unknown mode ${mode}; expected one of: ${Object.keys(tiersOfModes).join(", ")}`);
	// Without a `--` before it, npm keeps an option for itself and passes it on as a variable.
	const isGiven = (option: (typeof ownOptions)[number]): boolean =>
		args.includes(option) || env[option.replace("--", "npm_config_")] === "true";
	const vitestArguments = args.filter((argument) => !ownOptions.some((option) => option === argument));
	// Imported late, so that missing packages are reported first.
	const { parseCLI } = await import("vitest/node");
	const { filter: paths, options } = parseCLI(["vitest", "run", ...vitestArguments]);
	const isDeep = isGiven("--deep");
	const hasPaths = paths.length > 0;
	const isFirstShard = options.shard === undefined || options.shard.startsWith("1/");
	// Most tests of a subject are in the gate, so a path must find them.
	const tiers = mode === "fast" && hasPaths ? ["fast", "gate"] : modeTiers;
	return {
		tiers: isDeep ? ["deep"] : tiers,
		paths,
		hasStaticChecks: tiers.includes("fast") && !isDeep && !hasPaths && isFirstShard,
		startsWine: isGiven("--wine") && mode !== "wine",
		hasTimings: isGiven("--timings"),
		hasOwnReporter: options.reporter !== undefined,
		skipsByName: options.testNamePattern !== undefined,
		vitestArguments,
	};
}
