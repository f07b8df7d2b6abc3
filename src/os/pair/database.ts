/**
 * The database that both servers use: records on a drive. It accepts every write, unless it checks tokens. Then each
 * server that opens it gets a higher token than all before, and a write with an older token is refused.
 *
 * @source Gray and Cheriton, Leases (SOSP 1989); Burrows, The Chubby Lock Service (OSDI 2006), section 2.4, sequencers:
 * the resource itself must check, because no other node knows which writes are still in transit
 */

import type { Message, NodeContext, PlainValue, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import type { Inspected } from "../common/inspection.ts";
import { Journal } from "../common/journal/journal.ts";
import {
	databaseService,
	isCountBody,
	type JournalRecord,
	journalFolder,
	type OpenAnswer,
	openMessage,
	readWrite,
	recordName,
	type WriteAnswer,
	writeMessage,
} from "./contract.ts";
import { type Content, type databaseInspection, recordWritten, writeRefused } from "./fact-names.ts";
import { pairInvariants } from "./invariants.ts";

/** More than the number of tokens that a disk ever assigns. */
const tokensPerDisk = 1_000_000;

const settings = [
	{
		key: "tokens",
		label: "Fencing tokens",
		help: "Whether the database compares the tokens of writes.",
		type: {
			kind: "choice",
			choices: ["checked", "ignored"],
			labels: { checked: "writes with older tokens are refused" },
		},
		default: "checked",
		isBasic: true,
	},
] as const satisfies readonly Setting[];

type DatabaseConfig = ConfigOf<typeof settings>;

function configure(given: PlainValue): DatabaseConfig {
	return readSettings(databaseService, settings, given).config;
}

class Database {
	readonly #ctx: NodeContext;
	readonly #config: DatabaseConfig;
	readonly #journal: Journal;
	readonly #records = new Map<number, Content>();
	#newestToken = 0;
	#isReady = false;
	#refused = 0;

	constructor(ctx: NodeContext, config: DatabaseConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#journal = new Journal(ctx, journalFolder);
	}

	*boot(): Task {
		for (const stored of yield* this.#journal.load()) {
			const record = stored as JournalRecord;
			this.#newestToken = Math.max(this.#newestToken, record[0]);
			if (record.length === 1) continue;
			const [token, number, order, by] = record;
			this.#records.set(number, { order, by, token });
		}
		this.#isReady = true;
	}

	open(message: Message): void {
		if (!this.#isReady || message.copy > 0 || !isCountBody(message.body)) return;
		// After an election, a server's token is its term; otherwise it is the next number.
		const token = message.body > 0 ? message.body : Math.max(this.#newestToken, this.#tokenBase) + 1;
		if (this.#isStale(token)) {
			this.#refuse(message, token);
			return;
		}
		// The old server is fenced from here on. If that waited for the new server's first write, a late write of the old
		// one could still take the number in `next`, and one of the two orders would be overwritten.
		this.#newestToken = Math.max(this.#newestToken, token);
		const next = 1 + [...this.#records.keys()].reduce((last, number) => Math.max(last, number), 0);
		// If a restart lost the token, the old server could write again.
		this.#journal.append([token]);
		const answer: OpenAnswer = { kind: "opened", token, next };
		this.#ctx.reply(message, answer);
	}

	write(message: Message): void {
		const request = readWrite(message.body);
		if (!this.#isReady || message.copy > 0 || request === null) return;
		const { token, number, order } = request;
		if (this.#isStale(token)) {
			this.#refuse(message, token);
			return;
		}
		this.#newestToken = Math.max(this.#newestToken, token);
		const before = this.#records.get(number);
		const content: Content = { order, by: message.from, token };
		this.#records.set(number, content);
		this.#journal.append([token, number, order, message.from]);
		const was = before === undefined || before.order === order ? null : before;
		this.#ctx.fact(recordWritten, { key: recordName(number), ...content, was });
		const answer: WriteAnswer = { kind: "written" };
		this.#ctx.reply(message, answer);
	}

	/**
	 * Tokens after a wipe are higher than all earlier ones. If they began at 1 again, a server with an old token would
	 * not be fenced.
	 */
	get #tokenBase(): number {
		return (required(this.#ctx.drives[0], "the journal's drive").generation - 1) * tokensPerDisk;
	}

	/**
	 * Fencing: a server that was paused or cut off still believes that it is active, and its write would overwrite the
	 * order to which its successor gave the same number.
	 */
	#isStale(token: number): boolean {
		return this.#config.tokens === "checked" && token < this.#newestToken;
	}

	#refuse(message: Message, token: number): void {
		this.#refused++;
		this.#ctx.fact(writeRefused, { by: message.from, token, newest: this.#newestToken });
		this.#ctx.reply(message, { kind: "fenced" });
	}

	inspect(): Inspected<typeof databaseInspection> {
		return {
			tokens: this.#config.tokens,
			newestToken: this.#newestToken,
			records: this.#records.size,
			refused: this.#refused,
		};
	}
}

export const databaseDefinition: ServiceDefinition = {
	name: databaseService,
	version: 2,
	names: [openMessage, writeMessage, recordWritten, writeRefused, ...pairInvariants.map(({ name }) => name)],
	invariants: pairInvariants,
	settings,
	needs: { needsDrive: true, isPassive: true },
	configure,
	start(ctx, config: DatabaseConfig): Service {
		const database = new Database(ctx, config);
		return {
			boot: () => database.boot(),
			on: {
				[openMessage]: (message: Message) => database.open(message),
				[writeMessage]: (message: Message) => database.write(message),
			},
			inspect: () => database.inspect(),
		};
	},
};
