/** UI strings for the lesson drawings of a server's queue and remembered replies, of a cache and of shards. */
import { pluralise } from "../../../shared/plural.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";

export const webStrings = {
	calls: "Calls",
	executions: (count: number) => `${formatThousands(count)} executed`,
	executionsTotal: (count: number) => `${pluralise(count, "execution")} so far`,
	replies: "The replies that the server remembers",
	replyColumns: ["Call id", "Reply in the server's memory", "Retries recognised"],
	call: (client: string, callId: string) => `${callId}, from ${client}`,
	executing: "none yet: executing",
	done: "done",
	retries: (count: number) => `${formatThousands(count)}, not executed again`,
	noReplies: "The server's table of replies is empty.",
	repliesLost: "The table is empty: the server lost it in the crash.",
	version: (version: number) => `version ${version}`,
	outdated: (version: number) => `version ${version}: stale`,
	empty: "empty",
	expired: "The cached copy has expired.",
	expires: (us: number) => `The cached copy expires in ${formatShortDuration(us)}.`,
	shards: "Keys by server",
	shardColumns: ["Server", "Keys"],
	keys: (count: number) => pluralise(count, "key"),
	moved: (from: string) => `from ${from}`,
	ringRule: ["A key belongs to", "the next server", "clockwise ↻"],
	down: (server: string) => `${server} (down)`,
} as const;
