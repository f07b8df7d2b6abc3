/**
 * Simulated users of the file system. They save, open and delete files in the same folder at the same time. For
 * commands of real users see the shell.
 */

import type { NodeContext, PlainValue, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { usPerSecond } from "../../shared/units.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { contentFor } from "../common/content.ts";
import { StoreClient } from "../database/store-client.ts";
import { rangeLimitMax } from "../store/contract.ts";
import { blocksServiceName } from "./blocks/block-server.ts";
import { FilesClient, filesClientNames } from "./client.ts";
import type { FilesResult } from "./contract.ts";
import { afterPrefix, keys } from "./records.ts";

export const thinkTimer = "files-user.think";
const savedMeasure = "files-user.savedBytes";
const openedMeasure = "files-user.openedBytes";
const listPauseUs = 250_000;
const drawnMax = 4_294_967_295;

const settings = [
	{
		key: "workers",
		label: "Users",
		help: "The number of users.",
		type: { kind: "integer", from: 1, to: 1_000, unit: "users" },
		default: 1,
		isBasic: true,
	},
	{
		key: "files",
		label: "Files",
		help: "The number of file names.",
		type: { kind: "integer", from: 1, to: 10_000, unit: "files" },
		default: 10,
		isBasic: true,
	},
	{
		key: "bytes",
		label: "Largest file",
		help: "The maximum size of a file.",
		type: { kind: "integer", from: 0, to: 16_777_216, unit: "bytes" },
		default: 20_000,
		isBasic: true,
	},
	{
		key: "think",
		label: "Pause",
		help: "The mean pause between requests.",
		type: { kind: "duration", from: "0us", to: "1000h" },
		default: "100ms",
	},
	{
		key: "saveRatio",
		label: "Share of saves",
		help: "The share of requests that are saves.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0.4,
	},
	{
		key: "removeRatio",
		label: "Share of removals",
		help: "The share of requests that are removals.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0.1,
	},
	{
		key: "codeRatio",
		label: "Share of coded files",
		help: "The share of saves with Reed-Solomon.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0,
	},
	{
		key: "patience",
		label: "Patience",
		help: "A request gives up after this time, but finishes its current call to the store.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "20s",
	},
	{
		key: "readsPerSecond",
		label: "Steady reads",
		help: "Above 0, each file is saved once and then only read, at this rate. Such a read asks each copy once.",
		type: { kind: "number", from: 0, to: 1_000 },
		default: 0,
		neverCures: "all",
	},
	{
		key: "lasts",
		label: "Stop after",
		help: "The users stop after this time.",
		type: { kind: "duration", from: "0us", to: "100000h" },
		default: "100000h",
	},
] as const satisfies readonly Setting[];

type UserConfig = ConfigOf<typeof settings>;

function configure(given: PlainValue): UserConfig {
	return readSettings("files-user", settings, given).config;
}

class User {
	readonly #ctx: NodeContext;
	readonly #config: UserConfig;
	readonly #store: StoreClient;
	readonly #files: FilesClient;
	readonly #tally: { [outcome: string]: number } = {};

	constructor(ctx: NodeContext, config: UserConfig) {
		this.#ctx = ctx;
		this.#config = config;
		const { patienceUs, readsPerSecond } = config;
		this.#store = new StoreClient(ctx, { patienceUs, needsRaft: true });
		this.#files = new FilesClient(ctx, { store: this.#store, patienceUs, retriesReads: readsPerSecond === 0 });
	}

	service(): Service {
		return { boot: () => this.#boot(), inspect: () => ({ ...this.#tally }) };
	}

	#boot(): void {
		if (this.#config.readsPerSecond > 0) this.#ctx.spawn(this.#readSteadily());
		else for (let worker = 0; worker < this.#config.workers; worker++) this.#ctx.spawn(this.#work());
	}

	/** A read does not wait for the one before it, so an outage fails as many reads as it lasts. */
	*#readSteadily(): Task {
		const ctx = this.#ctx;
		const { files, bytes, readsPerSecond, lastsUs } = this.#config;
		const paths = Array.from({ length: files }, (_, index) => `${ctx.self.name}/file-${index}`);
		const saved: string[] = [];
		const save = function* (client: FilesClient, path: string): Task {
			if ((yield* client.save(path, contentFor(path, 0, bytes))).ok) saved.push(path);
		};
		yield* this.#waitForMachines();
		for (const path of paths) ctx.spawn(save(this.#files, path));
		for (let count = 0; ctx.monoUs() < lastsUs; count++) {
			const path = saved[count % files];
			if (path !== undefined) ctx.spawn(this.#openSome(path));
			yield* ctx.sleep(Math.ceil(usPerSecond / readsPerSecond), thinkTimer);
		}
	}

	/** Otherwise all copies would be on the machines that the steward lists first. */
	*#waitForMachines(): Task {
		const count = this.#ctx.nodes.filter(({ services }) => services.includes(blocksServiceName)).length;
		for (;;) {
			const listed = yield* this.#store.range(keys.machines, afterPrefix(keys.machines), rangeLimitMax);
			if (listed.ok && listed.value.length >= Math.min(count, rangeLimitMax)) return;
			yield* this.#ctx.sleep(listPauseUs, thinkTimer);
		}
	}

	*#work(): Task {
		const { random } = this.#ctx;
		const { thinkUs, lastsUs, files } = this.#config;
		for (;;) {
			yield* this.#ctx.sleep(1 + random.exponential(thinkUs), thinkTimer);
			if (this.#ctx.monoUs() >= lastsUs) return;
			const path = `folder/file-${random.below(files)}`;
			const choice = random.ratio();
			if (choice < this.#config.saveRatio) yield* this.#saveSome(path);
			else if (choice < this.#config.saveRatio + this.#config.removeRatio)
				this.#count("remove", yield* this.#files.remove(path));
			else yield* this.#openSome(path);
		}
	}

	*#saveSome(path: string): Task {
		const { random } = this.#ctx;
		const { bytes, codeRatio } = this.#config;
		const content = contentFor(path, random.below(drawnMax), bytes === 0 ? 0 : 1 + random.below(bytes));
		const result = yield* this.#files.save(path, content, random.chance(codeRatio) ? { code: true } : {});
		this.#count("save", result);
		if (result.ok) this.#ctx.measure(savedMeasure, content.length);
	}

	*#openSome(path: string): Task {
		const result = yield* this.#files.open(path);
		this.#count("open", result);
		if (result.ok) this.#ctx.measure(openedMeasure, result.value.bytes);
	}

	#count(what: string, result: FilesResult<unknown>): void {
		const outcome = `${what} ${result.ok ? "ok" : result.error}`;
		this.#tally[outcome] = (this.#tally[outcome] ?? 0) + 1;
	}
}

export const filesUserDefinition: ServiceDefinition = {
	name: "files-user",
	version: 3,
	names: [...filesClientNames, thinkTimer, savedMeasure, openedMeasure],
	settings,
	needs: {
		requires: [{ service: "store", atBoot: "anyNode" }],
		sendsTo: [{ service: "store" }, { service: "files-blocks" }],
		linksTo: [{ to: "store" }, { to: "files-steward" }, { to: "files-blocks" }],
	},
	configure,
	start: (ctx, config: UserConfig) => new User(ctx, config).service(),
};
