/**
 * The basic shell: a command line on a laptop of the cluster. A user types a line and gets an answer. Which nodes executed
 * the command, and which of them crashed, is not visible. Each command is a span, and everything that it caused is
 * below this span.
 *
 * Must not know: which nodes there are, and where files are stored.
 */

import type { NodeContext, Service, Task } from "../../../core/node-api.ts";
import { defaultShopTargets } from "../../carts/client.ts";
import { StoreClient } from "../../database/store-client.ts";
import { blocksServiceName } from "../../files/blocks/block-server.ts";
import { checkpointFolder } from "../../files/fact-names.ts";
import { JobsClient } from "../../jobs/client.ts";
import type { ShellConfig } from "../config.ts";
import { commandsKnown, type KnownCommand, lineTyped } from "../fact-names.ts";
import { typeScript } from "../script.ts";
import { clockText } from "../texts.ts";
import { BlockFiles } from "./block-files.ts";
import { type Answer, bad, type Command, good } from "./command.ts";
import { helpOf, helpText, parseLine } from "./command-line.ts";
import { databaseCommands } from "./database-commands.ts";
import { FileCommands } from "./file-commands.ts";
import { JobCommands } from "./job-commands.ts";
import { cartCommand, filmCommands } from "./shop-commands.ts";
import { StoreFiles } from "./store-files.ts";

/** All commands; a shell has only those that its lab can execute. */
const allWords = [
	"save",
	"open",
	"ls",
	"rm",
	"whereis",
	"put",
	"get",
	"run",
	"ps",
	"kill",
	"move",
	"cart",
	"play",
	"stop",
	"date",
	"history",
	"help",
] as const;
const spanOf = (word: string): string => `shell.${word}`;
export const basicSpanNames: readonly string[] = allWords.map(spanOf);

const historyMax = 200;
const lineShownMax = 200;
const answerShownMax = 4_096;

export class Shell {
	readonly #ctx: NodeContext;
	readonly #config: ShellConfig;
	readonly #store: StoreClient | null;
	readonly #commands: readonly Command[];
	readonly #history: string[] = [];
	#typed = 0;

	constructor(ctx: NodeContext, config: ShellConfig) {
		this.#ctx = ctx;
		this.#config = config;
		const hasStore = ctx.nodes.some(({ services }) => services.includes("store"));
		this.#store = hasStore ? new StoreClient(ctx, { patienceUs: config.patienceUs }) : null;
		this.#commands = this.#availableCommands();
	}

	service(): Service {
		return {
			boot: () => this.#begin(),
			commands: this.#commands.map(({ word }) => word),
			ask: (line) => this.#ask(line),
			inspect: () => ({ history: this.#history.slice(-20) }),
		};
	}

	/** The commands that this lab can execute. */
	#availableCommands(): readonly Command[] {
		const ctx = this.#ctx;
		const has = (service: string): boolean => ctx.nodes.some(({ services }) => services.includes(service));
		const { patienceUs, jobPatienceUs, target } = this.#config;
		const store = this.#store;
		const files =
			store === null
				? null
				: has(blocksServiceName)
					? new BlockFiles(ctx, store, patienceUs)
					: new StoreFiles(ctx, store);
		const jobs = store === null ? null : new JobsClient(ctx, store);
		const entryPoints = has("cart-server") ? (target ?? defaultShopTargets(ctx)) : [];
		return [
			...(files === null ? [] : new FileCommands(files, jobs?.available ? [checkpointFolder] : []).commands()),
			...(store === null ? [] : databaseCommands(store)),
			...(jobs?.available ? new JobCommands(jobs, jobPatienceUs).commands() : []),
			...(entryPoints.length === 0 ? [] : [cartCommand(ctx, entryPoints)]),
			...(ctx.self.services.includes("player") ? filmCommands(ctx, patienceUs) : []),
			{
				word: "date",
				usage: "",
				means: "show the time of this node's clock",
				argumentsMax: 0,
				run: () => this.#date(),
			},
			{
				word: "history",
				usage: "",
				means: "list the lines that were typed here",
				argumentsMax: 0,
				run: () => this.#showHistory(),
			},
			{
				word: "help",
				usage: "[COMMAND]",
				means: "list all commands, or explain one",
				argumentsMax: 1,
				run: ([word]) => this.#help(word),
			},
		];
	}

	*#begin(): Task {
		this.#ctx.fact(commandsKnown, { words: this.#commands.map(knownCommand) });
		yield* typeScript(this.#ctx, this.#config, this.#store, (line) => this.#ask(line));
	}

	*#ask(line: string): Task<string> {
		const shown = line.slice(0, lineShownMax);
		const key = String(++this.#typed);
		if (this.#history.push(shown) > historyMax) this.#history.shift();
		const parsed = parseLine(line, this.#commands);
		if (!parsed.ok) {
			this.#ctx.fact(lineTyped, { key, line: shown, answer: parsed.why, ok: false, span: 0, tookUs: 0 });
			return parsed.why;
		}
		const span = this.#ctx.startSpan(spanOf(parsed.word.word));
		this.#ctx.fact(lineTyped, { key, line: shown, answer: null, ok: true, span: span.sequence, tookUs: 0 });
		const typedUs = this.#ctx.monoUs();
		const result = parsed.word.run(parsed.given, parsed.options);
		const answer: Answer = "next" in result ? yield* result : result;
		const shownAnswer = answer.text.slice(0, answerShownMax);
		this.#ctx.fact(lineTyped, {
			key,
			line: shown,
			answer: shownAnswer,
			ok: answer.ok,
			span: span.sequence,
			tookUs: this.#ctx.monoUs() - typedUs,
		});
		span.finish(answer.ok ? "ok" : "error", { line: shown });
		return answer.text;
	}

	#date(): Answer {
		return good(`${clockText(this.#ctx.wallUs())} on this node's clock`);
	}

	#help(name: string | undefined): Answer {
		if (name === undefined) return good(helpText(this.#commands));
		const parsed = parseLine(name, this.#commands);
		return parsed.ok ? good(helpOf(parsed.word)) : bad(parsed.why);
	}

	#showHistory(): Answer {
		return good(this.#history.map((line, index) => `${index + 1}  ${line}`).join("\n"));
	}
}

function knownCommand({ word, usage, means, options = [] }: Command): KnownCommand {
	return { word, usage, means, options: options.map(({ name, values }) => ({ name, values })) };
}
