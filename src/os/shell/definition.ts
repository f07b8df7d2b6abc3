/**
 * The service `shell`, which is one of two shells. With `unix: on` it is the one computer's (unix/), and new commands
 * belong there. Otherwise it is the basic shell (basic/), with one fixed command for each service of its lab.
 */
import type { ServiceDefinition } from "../../core/node-api.ts";
import { cartClientNames } from "../carts/client.ts";
import { endlessConfig } from "../common/config/endless.ts";
import { playerClientNames } from "../edge/player-client.ts";
import { filesClientNames } from "../files/client.ts";
import { jobsClientNames } from "../jobs/client.ts";
import { storeClientNames } from "../store/client-names.ts";
import { basicSpanNames, Shell } from "./basic/shell.ts";
import { readShellConfig, type ShellConfig, shellSettings } from "./config.ts";
import { commandsKnown, lineTyped, withUnix } from "./fact-names.ts";
import { shellInvariants } from "./invariants.ts";
import { autoTimer } from "./script.ts";
import { UnixShell, unixNames } from "./unix/unix-shell.ts";

export const shellDefinition: ServiceDefinition = {
	name: "shell",
	version: 6,
	faultRequests: [{ word: "rm" }, { word: "kill" }],
	names: [
		...new Set([
			...storeClientNames,
			...filesClientNames,
			...jobsClientNames,
			...cartClientNames,
			...playerClientNames,
			...basicSpanNames,
			lineTyped,
			commandsKnown,
			autoTimer,
		]),
	],
	optionalNames: (config) =>
		readShellConfig(config).unix ? [...unixNames, ...shellInvariants.map(({ name }) => name)] : [],
	invariants: shellInvariants,
	settings: shellSettings,
	needs: {
		requires: [
			{ service: "store", atBoot: "anyNode", onlyWith: withUnix },
			{ service: "files-steward", onlyWith: withUnix },
			{ service: "files-blocks", onlyWith: withUnix },
			{ service: "jobs", onlyWith: withUnix },
		],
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
			{ title: "Save a file", request: "save notes.txt", unless: withUnix },
			{ title: "Open the file", request: "open notes.txt", unless: withUnix },
			{ title: "Write a text", request: "echo milk and eggs >> notes.txt", onlyWith: withUnix },
			{ title: "Read the text", request: "cat notes.txt", onlyWith: withUnix },
		],
	},
	configure: readShellConfig,
	start: (ctx, config: ShellConfig) => (config.unix ? new UnixShell(ctx, config) : new Shell(ctx, config)).service(),
};
