/** The reasons of the database with a primary. They are compared with the servers' own state, not with their facts. */
import { entryAppended, keyArrived, keysHeld, logChanged } from "../../../../src/os/database/fact-names.ts";
import { asMap } from "../../../../src/shared/encoding/plain-value.ts";
import { areSilent, arrived, bodyOf, canAnswer, drawn, facts, isUp, sent, settingOf, wasWiped } from "./history.ts";
import { type Claims, counts, durationUsOf, isDuration, type Oracles, speaks, type Told } from "./oracle.ts";

interface Server {
	readonly role: string;
	readonly epoch: number;
	readonly inSync: readonly string[];
	readonly entries: number;
	readonly applied: number;
}

const service = "db-server";

const stateOf = ({ truth, atUs }: Told, node: string, whenUs = atUs): Server | undefined =>
	truth.inspect<Server>(node, service, whenUs);
const shardOf = (told: Told, node: string): unknown => settingOf(told, node, service, "shard") ?? "main";
const serversOf = (told: Told, shard: unknown): readonly string[] =>
	told.truth.nodesOf(service).filter((node) => shardOf(told, node) === shard);
const peersOf = (told: Told, node: string): readonly string[] =>
	serversOf(told, shardOf(told, node)).filter((other) => other !== node);
const monitorOf = ({ truth }: Told): string | undefined => truth.nodesOf("db-monitor")[0];
const isPrimary = (told: Told, node: string): boolean => isUp(told, node) && stateOf(told, node)?.role === "primary";
const hasMonitor = (told: Told): boolean => isUp(told, monitorOf(told) ?? "");
const durationOf = (told: Told, node: string, of: string, key: string): number =>
	durationUsOf(String(settingOf(told, node, of, key) ?? "1s").replace(/(?=[a-z])/, " "));

/** "The database", or "Shard B". */
const subject = "(?:The database|Shard NODE)";
const serversIn = (told: Told, shard: string): readonly string[] =>
	shard === "" ? told.truth.nodesOf(service) : serversOf(told, shard);

/** A server acts on its role only after it has synced it, so one that has only just been promoted does not count. */
const lacksPrimary = (told: Told, shard: string): Claims => ({
	"no running server has been the primary for 50 ms": !serversIn(told, shard).some(
		(node) => stateOf(told, node, told.atUs - 50_000)?.role === "primary" && isPrimary(told, node),
	),
});

const waits = (told: Told, node: string, replica: string): Claims => ({
	...speaks(told, node),
	[`${node} is a primary`]: isPrimary(told, node),
	"it waits for all replicas in sync": settingOf(told, node, service, "acknowledge") === "in-sync",
	[`${replica} was in its in-sync set`]: [told.atUs - 50_000, told.atUs].some((atUs) =>
		stateOf(told, node, atUs)?.inSync.includes(replica),
	),
	...areSilent(told, [replica]),
});
const silence = "(?:it cannot reach NODE|NODE is (?:down|paused))";

const repliesOf = (told: Told, node: string) =>
	["db.read", "db.write"].flatMap((name) => arrived(told, { name, to: node })).flatMap(({ replies }) => replies);

function staleRead(told: Told, node: string): Claims {
	return { ...speaks(told, node), "its read is drawn": drawn(told, { name: "db.read", to: node }).length > 0 };
}
const answeredUs = (told: Told, node: string): number =>
	drawn(told, { name: "db.read", to: node }).at(-1)?.replies[0]?.atUs ?? 0;

export const databaseOracles: Oracles = {
	"db.noServer": {
		[`${subject} has no running server: TEXT(, and it has no replica)?.`]: (told, shard, _stops, alone) => ({
			"none of its servers runs": serversIn(told, shard).every((node) => !isUp(told, node)),
			"it has one server, if it has no replica": (alone !== "") === (serversIn(told, shard).length === 1),
		}),
	},
	"db.noPrimary": {
		[`${subject} has no primary: (?:TEXT, and )?NODE has not taken up that role yet.`]: (told, shard) =>
			lacksPrimary(told, shard),
		[`${subject} has no primary: (?:TEXT, and )?the monitor waits DURATION before it promotes a replica.`]: (
			told,
			shard,
			_stops,
			timeout,
		) => ({
			...lacksPrimary(told, shard),
			"the monitor runs": hasMonitor(told),
			"that is its timeout": isDuration(timeout, durationOf(told, monitorOf(told) ?? "", "db-monitor", "timeout")),
		}),
	},
	"db.noMonitor": {
		[`${subject} has no primary, and no monitor to promote one: TEXT.`]: (told, shard) => ({
			...lacksPrimary(told, shard),
			"no monitor runs": !hasMonitor(told),
		}),
	},
	"db.noCandidate": {
		[`${subject} has no primary, and no replica that the monitor can promote: (?:TEXT, and )?no replica that answers is in sync.`]:
			(told, shard) => {
				const views = told.truth.inspect<{ views: { [shard: string]: Server } }>(told.node, "db-monitor", told.atUs);
				const { inSync = [] } = views?.views[shard || "main"] ?? {};
				const promote = settingOf(told, told.node, "db-monitor", "promote");
				return {
					...lacksPrimary(told, shard),
					...areSilent(told, inSync),
					"it promotes only a member of a known set": promote === "in-sync" && inSync.length > 0,
				};
			},
		[`${subject} has no primary, and no replica that the monitor can promote: (?:TEXT, and )?the other servers are out of its reach.`]:
			(told, shard) => ({ ...lacksPrimary(told, shard), ...areSilent(told, serversIn(told, shard)) }),
		[`${subject} has no primary, and no replica that the monitor can promote: (?:TEXT, and )?it may not promote one in another region.`]:
			(told, shard) => ({
				...lacksPrimary(told, shard),
				"it keeps to the region": settingOf(told, told.node, "db-monitor", "acrossRegions") === "off",
			}),
	},
	"db.outOfReach": {
		"NODE has no connection to the primary NODE: TEXT.": (told, client, primary, detail) => {
			const isWatched = hasMonitor(told) && canAnswer(told, { from: monitorOf(told) ?? "", to: primary });
			const watching = isWatched ? "still reaches it" : "has not replaced it yet";
			const shardOf = (node: string): unknown =>
				told.truth.settingsOf<{ readonly shard?: string }>(node, service).shard;
			const isAlone = told.truth.nodesOf(service).filter((node) => shardOf(node) === shardOf(primary)).length === 1;
			const part = hasMonitor(told) ? watching : "no monitor is running";
			return {
				...speaks(told, client),
				...areSilent(told, [primary]),
				[`${primary} is a primary`]: isPrimary(told, primary),
				"it tells the monitor's part, if there is a replica": detail.includes(isAlone ? "no other server" : part),
			};
		},
	},
	"db.awaitsReplica": {
		[`NODE has to wait for a replica: ${silence}, and a silent replica stays in the in-sync set for DURATION.`]: (
			told,
			node,
			far,
			stopped,
			timeout,
		) => ({
			...waits(told, node, far || stopped),
			"the monitor can answer": canAnswer(told, { from: node, to: monitorOf(told) ?? "" }),
			"that is its timeout": isDuration(timeout, durationOf(told, node, service, "replicaTimeout")),
		}),
	},
	"db.cannotRemove": {
		[`NODE has to wait for a replica that only the monitor can remove from the in-sync set: ${silence}, and TEXT.`]: (
			told,
			node,
			far,
			stopped,
		) => ({ ...waits(told, node, far || stopped), ...areSilent(told, told.truth.nodesOf("db-monitor")) }),
	},
	"db.noConfirmation": {
		"NODE has to wait for a replica: one replica must confirm each write, and none can answer.": (told, node) => ({
			...speaks(told, node),
			...areSilent(told, peersOf(told, node)),
			"it needs one replica": settingOf(told, node, service, "acknowledge") === "one-replica",
		}),
	},
	"db.tooFewReplicas": {
		"NODE has too few replicas to accept writes: it needs NUMBER replicas? to have answered in the last DURATION.": (
			told,
			node,
			count,
			timeout,
		) => ({
			...counts("replicasMin", count, Number(settingOf(told, node, service, "replicasMin"))),
			"that is its timeout": isDuration(timeout, durationOf(told, node, service, "replicaTimeout")),
			"it has refused a write": repliesOf(told, node).some((reply) => bodyOf(reply).why === "tooFewReplicas"),
		}),
	},
	"db.oldMap": {
		"NODE has an old shard map: it has not heard of the change that NODE knows.": (told, node, from) => ({
			"it has answered with an older map": sent(told, { from, to: node }).some(
				(call) => Number(asMap(bodyOf(call.replies[0]).map).version) < Number(bodyOf(call).mapVersion),
			),
		}),
	},
	"db.keyMoving": {
		"NODE has to wait for this key: it still expects keys from TEXT.": (told, node, sources) => ({
			"it has refused a key": repliesOf(told, node).some((reply) => bodyOf(reply).kind === "moved"),
			"it awaits these shards":
				String(sources.replaceAll("shard ", "").split(" and ").sort()) ===
				String(facts(told, keysHeld, node).at(-1)?.body.awaited.toSorted()),
		}),
	},
	"db.promotedWithout": {
		"NODE becomes the primary without the write to TEXT, and its log replaces the logs of the other servers.": (
			told,
			node,
			key,
		) => {
			const { history = [] } = facts(told, logChanged, node).at(-1)?.body ?? {};
			const { epoch = 0 } = stateOf(told, node) ?? {};
			const entries = facts(told, entryAppended).filter(({ body }) => body.about === key && body.epoch < epoch);
			return {
				...speaks(told, node),
				[`${node} is a primary`]: stateOf(told, node)?.role === "primary",
				"its log lacks an earlier write to that key": entries.some(
					({ body }) => body.index > (history.find((last) => last.epoch === body.epoch)?.index ?? 0),
				),
			};
		},
	},
	"db.onlyCopy": {
		"NODE has lost its keys: its disk was wiped, and it has no replica.": (told, node) => ({
			"it was wiped": wasWiped(told, node),
			"it is alone in its shard": peersOf(told, node).length === 0,
		}),
		"NODE has lost its keys: its disk was wiped, and so (?:was that|were those) of TEXT.": (told, node) => ({
			"all servers of its shard were wiped": [node, ...peersOf(told, node)].every((one) => wasWiped(told, one)),
		}),
	},
	"db.replicaBehind": {
		"NODE answers without the newer value: it is a replica, and is (?:NUMBER entr(?:y|ies) )?behind the primary NODE.":
			(told, node, count, primary) => {
				const atUs = answeredUs(told, node);
				const own = stateOf(told, node, atUs);
				const appended = facts(told, entryAppended, primary).findLast((fact) => fact.atUs <= atUs);
				const seen = asMap(bodyOf(drawn(told, { name: "db.read", to: node }).at(-1)?.replies[0]).at);
				return {
					...staleRead(told, node),
					"it is a replica": own?.role === "replica",
					...(count !== "" && counts("its lag", count, (appended?.body.index ?? 0) - Number(seen.index))),
				};
			},
	},
	"db.deposedPrimary": {
		"NODE answers without the newer value: it does not know that NODE has replaced it as the primary, and does not ask its replicas.":
			(told, node, successor) => {
				const [own, other] = [node, successor].map((one) => stateOf(told, one, answeredUs(told, node)));
				const setting = (key: string): unknown => settingOf(told, node, service, key);
				return {
					...staleRead(told, node),
					"it is the primary of an older epoch": own?.role === "primary" && own.epoch < (other?.epoch ?? own.epoch + 1),
					"it confirms no reads":
						setting("confirmReads") === "off" || (setting("acknowledge") ?? "primary") === "primary",
				};
			},
	},
	"db.executedTwice": {
		"NODE answers without the newer value: an older write was repeated, and was executed again after the newer one.": (
			told,
			node,
		) => {
			const values = facts(told, entryAppended).flatMap(({ body }) => body.value ?? []);
			return { ...staleRead(told, node), "a value was logged twice": new Set(values).size < values.length };
		},
	},
	"db.modulo": {
		"NODE has to fetch TEXT: a key's shard is its hash modulo the number of shards, and that number has changed.": (
			told,
			node,
			key,
		) => ({
			"the key has arrived": facts(told, keyArrived, node).some(({ body }) => body.key === key),
			"the placement is modulo": settingOf(told, monitorOf(told) ?? "", "db-monitor", "placement") === "modulo",
		}),
	},
};
