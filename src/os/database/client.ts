/** `db-client`: reads and writes keys at a fixed rate, without waiting for the answers, and publishes their history. */
import type { Inspection, NodeContext, PlainValue, Service, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { recordRequest } from "../store/recorded-request.ts";
import { onOff } from "./config.ts";
import { primaryReads } from "./connection.ts";
import { clientService, keyMissing, keysAudited, requestEnded, serverService } from "./fact-names.ts";
import { StoreClient, storeRegister } from "./store-client.ts";

export const periodTimer = "db-client.period";
export const readSpan = "db-client.read";
export const writeSpan = "db-client.write";

const wordLengthMax = 40;
/** The client remembers this many of the keys that it has written. */
const writtenKeysMax = 10_000;
/** Number of reads that an audit has in flight. */
const auditReaders = 20;
/** With this many requests in flight, the client skips its next one. */
const pendingMax = 1_000;
const triesPerTimeout = 6;
/** Without a pause, the check of linearizability would count the write and the read as concurrent. */
const readBackPauseUs = 1_000;

export const clientSettings = [
	{
		key: "period",
		label: "Request every",
		help: "The time between two requests; 0us: only when asked.",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "100ms",
		isBasic: true,
	},
	{
		key: "readRatio",
		label: "Share of reads",
		help: "The share of its own requests that are reads.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0.5,
		isBasic: true,
	},
	{
		key: "readFrom",
		label: "Read from",
		help: "Where reads go. If a replica gives no answer, the client asks the primary.",
		type: { kind: "choice", choices: ["primary", "replica"], labels: { primary: "the primary", replica: "a replica" } },
		default: "primary",
		isBasic: true,
	},
	{
		key: "readOwnWrites",
		label: "Read own writes",
		help: "A server answers a read only if it has this client's last write.",
		type: onOff,
		default: "off",
		isBasic: true,
		neverCures: ["off"],
	},
	{
		key: "monotonicReads",
		label: "Monotonic reads",
		help: "A server answers a read only if it is not behind this client's last read.",
		type: onOff,
		default: "off",
		neverCures: ["off"],
	},
	{
		key: "replica",
		label: "Replica",
		help: "The server that gets the reads for its shard.",
		onlyWith: { key: "readFrom", choices: ["replica"] },
		type: { kind: "node" },
		defaultText: "a random replica for each read",
	},
	{
		key: "keys",
		label: "Keys",
		help: "The keys, each with its popularity.",
		type: { kind: "weights" },
		defaultText: "each write has a new key, and reads ask for those written",
	},
	{
		key: "fill",
		label: "Fill at the start",
		help: "The client writes each of its keys at its first start.",
		type: onOff,
		default: "off",
	},
	{
		key: "readBack",
		label: "Read after writing",
		help: "The client reads a key 1 ms after its own regular write is acknowledged.",
		type: onOff,
		default: "off",
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "How long the client tries a request. It waits a sixth of this for one server.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "3s",
	},
	{
		key: "lasts",
		label: "Stop after",
		help: "The client's own requests end after this time.",
		type: { kind: "duration", from: "0us", to: "100000h" },
		default: "100000h",
	},
	endlessSetting("The client never stops."),
] as const satisfies readonly Setting[];

export type ClientConfig = ConfigOf<typeof clientSettings>;

export function readClientConfig(given: PlainValue, lab?: LabContext): ClientConfig {
	const { config, refuse } = readSettings(clientService, clientSettings, given, lab);
	if (config.keys?.some(([key]) => key.length === 0 || key.length > wordLengthMax))
		refuse("keys", `names of 1 to ${wordLengthMax} characters`);
	if (config.fill && config.keys === undefined) refuse("fill", "off unless the client has keys");
	const replica = lab?.nodes.find(({ name }) => name === config.replica);
	if (replica?.services.every(({ service }) => service !== serverService))
		lab?.remark("replica", `${replica.name} does not run ${serverService}, so reads go to a random replica`);
	return config;
}

export class Client {
	readonly #ctx: NodeContext;
	readonly #config: ClientConfig;
	readonly #store: StoreClient;
	/** Reads from the primary, whatever the settings. */
	readonly #auditor: StoreClient;
	/** The keys of acknowledged writes, oldest first. */
	readonly #written = new Set<string>();
	#lastKey: string | undefined;
	#requestCount = 0;
	#writeCount = 0;
	#pendingCount = 0;

	constructor(ctx: NodeContext, config: ClientConfig) {
		const timeouts = { tryTimeoutUs: Math.ceil(config.timeoutUs / triesPerTimeout), patienceUs: config.timeoutUs };
		this.#ctx = ctx;
		this.#config = config;
		this.#store = new StoreClient(ctx, { ...timeouts, database: config });
		this.#auditor = new StoreClient(ctx, { ...timeouts, database: primaryReads });
	}

	service(): Service {
		return {
			boot: () => this.#run(),
			commands: ["read", "write", "audit"],
			ask: (line) => this.#ask(line),
			inspect: (): Inspection => ({ requests: this.#requestCount, keysWritten: this.#written.size }),
		};
	}

	*#run(): Task {
		const { periodUs, lastsUs, endless, fill, keys = [] } = this.#config;
		if (fill && this.#ctx.incarnation === 1) {
			let unfinished = keys.length;
			const filled = this.#ctx.signal<null>();
			for (const [key] of keys) this.#ctx.spawn(this.#fill(key, () => --unfinished === 0 && filled.fire(null)));
			yield* filled.wait();
		}
		if (periodUs === 0) return;
		const timer = this.#ctx.every(periodUs, periodTimer, () =>
			endless || this.#ctx.monoUs() < lastsUs ? this.#sendNext() : timer.cancel(),
		);
	}

	*#fill(key: string, onEnd: () => void): Task {
		yield* this.#request(key, this.#nextValue());
		onEnd();
	}

	*#sendNext(): Task {
		if (this.#pendingCount >= pendingMax) return;
		const { readRatio, readBack } = this.#config;
		const known = this.#ctx.random.chance(readRatio) ? (this.#drawKey() ?? this.#drawWrittenKey()) : undefined;
		if (known !== undefined) {
			yield* this.#request(known, null);
			return;
		}
		const value = this.#nextValue();
		const key = this.#drawKey() ?? value;
		if ((yield* this.#request(key, value)) === undefined || !readBack) return;
		yield* this.#ctx.sleep(readBackPauseUs, periodTimer);
		yield* this.#request(key, null);
	}

	/** No two writes of a run have the same value. */
	#nextValue(): string {
		const { self, incarnation } = this.#ctx;
		return `${self.name}-${incarnation === 1 ? "" : `${incarnation}.`}${++this.#writeCount}`;
	}

	#drawKey(): string | undefined {
		const { keys } = this.#config;
		if (keys === undefined) return undefined;
		let rest = this.#ctx.random.ratio() * keys.reduce((sum, [, weight]) => sum + weight, 0);
		for (const [key, weight] of keys) {
			rest -= weight;
			if (rest < 0) return key;
		}
		return keys.at(-1)?.[0];
	}

	#drawWrittenKey(): string | undefined {
		return this.#written.size === 0 ? undefined : this.#ctx.random.pick([...this.#written]);
	}

	/** @param written null for a read */
	*#request(key: string, written: string | null, store = this.#store): Task<string | null | undefined> {
		const id = `${this.#ctx.incarnation}.${++this.#requestCount}`;
		const spanName = written === null ? readSpan : writeSpan;
		this.#pendingCount++;
		const value = yield* recordRequest(this.#ctx, storeRegister(store, key), { id, key, spanName, written });
		this.#pendingCount--;
		const isOk = value !== undefined;
		this.#ctx.fact(requestEnded, {
			key: written === null ? "read" : "write",
			about: key,
			value: value ?? written,
			isOk,
		});
		if (written === null || !isOk) return value;
		this.#lastKey = key;
		this.#written.add(key);
		const [oldest = key] = this.#written;
		if (this.#written.size > writtenKeysMax) this.#written.delete(oldest);
		return value;
	}

	*#ask(line: string): Task<string> {
		const [command, ...words] = line.trim().split(/\s+/);
		const [key = this.#lastKey ?? this.#config.keys?.[0]?.[0] ?? "x", given] = words;
		if (words.some((word) => word.length > wordLengthMax))
			return `a key or value has at most ${wordLengthMax} characters`;
		if (command === "audit" && words.length === 0) return yield* this.#audit();
		if (command === "read" && words.length <= 1) {
			const value = yield* this.#request(key, null);
			if (value === undefined) return `The read of ${key} got no answer.`;
			return value === null ? `${key} has no value.` : `${key} has the value “${value}”.`;
		}
		if (command !== "write" || words.length > 2) return "unknown command; use read [KEY], write [KEY [VALUE]] or audit";
		const written = given ?? this.#nextValue();
		const target = words.length === 0 && this.#config.keys === undefined ? written : key;
		if ((yield* this.#request(target, written)) !== undefined)
			return `The value “${written}” was written to ${target}.`;
		return `The write to ${target} was not acknowledged. It may still take effect.`;
	}

	/** Reads back every key that it has written, as Jepsen does at the end of a test. */
	*#audit(): Task<string> {
		const unread = [...this.#written];
		const tally = { written: unread.length, missing: 0, unreadable: 0 };
		const readers = Array.from({ length: auditReaders }, () => this.#ctx.signal<null>());
		for (const done of readers) this.#ctx.spawn(this.#readAll(unread, tally, () => done.fire(null)));
		for (const done of readers) yield* done.wait();
		this.#ctx.fact(keysAudited, tally);
		return `Keys written: ${tally.written}. Missing: ${tally.missing}. Without an answer: ${tally.unreadable}.`;
	}

	*#readAll(unread: string[], tally: { missing: number; unreadable: number }, onEnd: () => void): Task {
		for (let key = unread.pop(); key !== undefined; key = unread.pop()) {
			const value = yield* this.#request(key, null, this.#auditor);
			if (value === undefined) tally.unreadable++;
			if (value !== null) continue;
			tally.missing++;
			this.#ctx.fact(keyMissing, { about: key });
		}
		onEnd();
	}
}
