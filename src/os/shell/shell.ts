/**
 * The shell: a command line on a laptop of the cluster. A user types a line and gets an answer. Which nodes executed
 * the command, and which of them crashed, is not visible. Each command is a span, and everything that it caused is
 * below this span.
 *
 * Must not know: which nodes there are, and where files are stored.
 */

import type { NodeContext, PlainValue, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { cartClientNames, defaultShopTargets } from "../carts/client.ts";
import { endlessConfig, endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { StoreClient } from "../database/store-client.ts";
import { hasShortPatience } from "../database/store-client-versions.ts";
import { playerClientNames } from "../edge/player-client.ts";
import { blocksServiceName } from "../files/blocks/block-server.ts";
import { filesClientNames } from "../files/client.ts";
import { checkpointFolder } from "../files/fact-names.ts";
import { JobsClient, jobsClientNames } from "../jobs/client.ts";
import { storeClientNames } from "../store/client-names.ts";
import { BlockFiles } from "./block-files.ts";
import { type Answer, bad, type Command, good } from "./command.ts";
import { helpOf, helpText, parseLine } from "./command-line.ts";
import { databaseCommands } from "./database-commands.ts";
import { commandsKnown, type KnownCommand, lineTyped } from "./fact-names.ts";
import { FileCommands } from "./file-commands.ts";
import { JobCommands } from "./job-commands.ts";
import { cartCommand, filmCommands } from "./shop-commands.ts";
import { StoreFiles } from "./store-files.ts";
import { clockText } from "./texts.ts";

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
const autoTimer = "shell.typing";

const historyMax = 200;
const lineShownMax = 200;
const answerShownMax = 4_096;

const settings = [
	{
		key: "patience",
		label: "Patience",
		help: 'The time until the answer is "try again".',
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "10s",
		isBasic: true,
	},
	{
		key: "jobPatience",
		label: "Patience with jobs",
		help: "How long run waits for the end of a job.",
		type: { kind: "duration", from: "1ms", to: "100h" },
		default: "10min",
	},
	{
		key: "lines",
		label: "Lines",
		help: "Lines that the shell types itself.",
		type: { kind: "texts" },
		defaultText: "none",
		isBasic: true,
	},
	{
		key: "routine",
		label: "Routine",
		help: "Lines that the shell types again and again, after the others.",
		onlyWith: { key: "endless", choices: ["on"] },
		type: { kind: "texts" },
		defaultText: "the same lines",
	},
	{
		key: "pause",
		label: "Pause",
		help: "The pause before each of these lines.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "1s",
		isBasic: true,
	},
	{
		key: "target",
		label: "Shop",
		help: "The node that receives the requests of the command cart. If there are several, the next one is tried when one fails.",
		type: { kind: "node", allowsMany: true },
		defaultText: "the first balancer",
	},
	endlessSetting("The shell waits until the store has a leader, and repeats its routine for ever."),
] as const satisfies readonly Setting[];

type ShellConfig = ConfigOf<typeof settings>;

function configure(given: PlainValue, lab?: LabContext): ShellConfig {
	return readSettings("shell", settings, given, lab).config;
}

class Shell {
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
		const { endless, lines = [], routine = lines } = this.#config;
		if (endless && this.#store !== null) yield* this.#store.waitForLeader();
		yield* this.#type(lines);
		while (endless && routine.length > 0) yield* this.#type(routine);
	}

	*#type(lines: readonly string[]): Task {
		for (const line of lines) {
			yield* this.#ctx.sleep(this.#config.pauseUs, autoTimer);
			this.#ctx.log(`> ${line}\n${yield* this.#ask(line)}`);
		}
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

export const shellDefinition: ServiceDefinition = {
	name: "shell",
	version: 3,
	// Version 3 forgot between requests which servers had failed. The next version for all labs is 5.
	versionIn: (nodes) => (hasShortPatience(nodes, "shell") ? 4 : 3),
	faultRequests: [{ word: "rm" }, { word: "kill" }],
	names: [
		...new Set([
			...storeClientNames,
			...filesClientNames,
			...jobsClientNames,
			...cartClientNames,
			...playerClientNames,
			...allWords.map(spanOf),
			lineTyped,
			commandsKnown,
			autoTimer,
		]),
	],
	settings,
	needs: {
		sendsTo: [
			{ service: "store" },
			{ service: "files-blocks" },
			{ service: "jobs" },
			{ service: "balancer", nodes: "first", onlyBeside: "cart-server" },
		],
		linksTo: [{ to: "store" }, { to: "jobs" }, { to: "files-steward" }, { to: "files-blocks" }, { to: "balancer" }],
	},
	freePlay: {
		config: endlessConfig,
		actions: [
			{ title: "Save a file", request: "save notes.txt" },
			{ title: "Open the file", request: "open notes.txt" },
		],
	},
	configure,
	start: (ctx, config: ShellConfig) => new Shell(ctx, config).service(),
};
