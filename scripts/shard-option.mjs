/** Separates the option `--shard NAME` of the test commands from the arguments for Vitest. */

/** Vitest has an option of the same name, for values such as 1/4. */
const vitestShard = /^\d+\/\d+$/;

/**
 * @param {readonly string[]} args
 * @returns {{ shards: string[], vitestArguments: string[] }} a missing name is returned as an empty one
 */
export function takeShards(args) {
	const shards = [];
	const vitestArguments = [];
	const remaining = args.flatMap((arg) =>
		arg.startsWith("--shard=") ? ["--shard", arg.slice("--shard=".length)] : arg,
	);
	for (let arg = remaining.shift(); arg !== undefined; arg = remaining.shift()) {
		if (arg === "--shard" && !vitestShard.test(remaining[0] ?? "")) shards.push(remaining.shift() ?? "");
		else vitestArguments.push(arg);
	}
	return { shards, vitestArguments };
}
