/** The options with which Gossip Glomers and Maelstrom's documentation test a program, without `--bin`. */

const efficiency = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100";
const kafka = (nodeCount: number): string =>
	`-w kafka --node-count ${nodeCount} --concurrency 2n --time-limit 20 --rate 1000`;
const registers = "-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 --consistency-models";

/** By challenge. */
export const challengeOptions = {
	"1": ["-w echo --node-count 1 --time-limit 10"],
	"2": ["-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition"],
	"3a": ["-w broadcast --node-count 1 --time-limit 20 --rate 10"],
	"3b": ["-w broadcast --node-count 5 --time-limit 20 --rate 10"],
	"3c": ["-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition"],
	"3d": [efficiency, `${efficiency} --nemesis partition`],
	"3e": [efficiency],
	"4": ["-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition"],
	"5a": [kafka(1)],
	"5b": [kafka(2)],
	"5c": [kafka(2)],
	"6a": [
		"-w txn-rw-register --node-count 1 --time-limit 20 --rate 1000 --concurrency 2n --consistency-models read-uncommitted --availability total",
	],
	"6b": [`${registers} read-uncommitted`, `${registers} read-uncommitted --availability total --nemesis partition`],
	// The challenge's page has an en dash.
	"6c": [`${registers} read-committed --availability total \u2013-nemesis partition`],
} as const;

const large = "--time-limit 20 --rate 100 --node-count 25";
const raft = "--time-limit 10 --node-count 3 --concurrency 2n";

/** The tutorial, the READMEs of the demos, and the tests of `maelstrom demo`; by workload. */
const documented = {
	echo: [
		"--time-limit 5",
		"--time-limit 10",
		"--nodes n1 --time-limit 10",
		"--nodes n1 --time-limit 10 --log-stderr",
		"--node-count 3 --time-limit 60",
		"--node-count 1 --time-limit 10 --log-stderr",
		"--log-stderr --time-limit 5 --node-count 1",
	],
	"unique-ids": ["--nemesis partition --availability total --rate 1000"],
	broadcast: [
		"--time-limit 5 --log-stderr",
		"--time-limit 5 --rate 10",
		"--time-limit 20 --rate 100",
		"--time-limit 20 --nemesis partition",
		"--time-limit 20 --topology tree4 --nemesis partition",
		"--time-limit 10 --nemesis partition --log-stderr",
		"--node-count 2 --time-limit 20 --rate 10 --log-stderr",
		"--log-stderr --time-limit 20 --rate 100 --node-count 5",
		large,
		`${large} --topology line`,
		`${large} --topology line --latency 10`,
		`${large} --topology grid --latency 10`,
		`${large} --topology grid --latency 100`,
		`${large} --topology grid --latency 100 --latency-dist exponential`,
		`${large} --topology total --latency 100`,
		`${large} --topology tree4 --latency 100`,
	],
	"g-set": [
		"",
		"--time-limit 10",
		"--time-limit 10 --rate 100",
		"--time-limit 20 --rate 10",
		"--time-limit 30 --rate 10 --nemesis partition",
		"--log-stderr --time-limit 20 --nemesis partition --rate 5",
		"--node-count 2 --concurrency 2n --time-limit 20 --rate 10 --log-stderr",
	],
	"g-counter": ["--time-limit 20 --rate 10", "--log-stderr --time-limit 20 --nemesis partition --rate 5"],
	"pn-counter": ["--time-limit 20 --rate 10", "--time-limit 30 --rate 10 --nemesis partition"],
	"lin-kv": [
		"--concurrency 10",
		"--time-limit 10 --rate 10 --node-count 1 --concurrency 2n",
		"--time-limit 10 --node-count 2 --rate 10 --concurrency 2n",
		raft,
		`${raft} --rate 0 --log-stderr`,
		`${raft} --rate 5`,
		`${raft} --rate 10`,
		`${raft} --rate 100`,
		"--time-limit 30 --node-count 3 --concurrency 2n --rate 1 --nemesis partition --nemesis-interval 10",
		"--time-limit 60 --node-count 3 --concurrency 2n --rate 1 --nemesis partition",
		"--time-limit 60 --node-count 3 --concurrency 10n --rate 100 --nemesis partition --nemesis-interval 3 --test-count 5",
		"--node-count 3 --concurrency 4n --rate 30 --time-limit 60 --nemesis partition --nemesis-interval 10 --test-count 10",
		"--node-count 4 --concurrency 2n --time-limit 10 --rate 100 --log-stderr",
		"--node-count 4 --concurrency 2n --time-limit 20 --rate 100 --log-stderr",
	],
	"txn-list-append": [
		"--time-limit 10 --node-count 1",
		"--time-limit 10 --log-stderr --node-count 1",
		"--time-limit 30 --node-count 1 --concurrency 10n --rate 100",
		"--time-limit 10 --node-count 2",
		"--time-limit 10 --node-count 2 --rate 1",
		"--time-limit 10 --node-count 2 --rate 10",
		"--time-limit 10 --node-count 2 --rate 100",
		"--log-stderr --time-limit 10 --node-count 2 --rate 100",
		"--time-limit 10 --node-count 2 --rate 100 --consistency-models serializable",
	],
	"txn-rw-register": [
		"--nemesis partition --consistency-models read-committed --availability total --node-count 2 --rate 100",
	],
} as const;

export const documentedOptions: readonly string[] = Object.entries(documented).flatMap(([workload, lines]) =>
	lines.map((line) => `-w ${workload} ${line}`.trim()),
);
