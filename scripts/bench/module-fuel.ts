/**
 * `node scripts/bench/module-fuel.ts CHECKOUT FILE.wasm OPTION...` runs `quorate test` with the sources of a checkout,
 * and prints the fuel of all steps together. No report has that figure.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Command } from "commander";
import type { ModuleEngine } from "../../src/core/sandbox/sandbox-engine.ts";

const [checkout = "", ...words] = process.argv.slice(2);
const sourceUrl = (path: string): URL => pathToFileURL(join(checkout, "src", path));
const load = (path: string) => import(sourceUrl(path).href);

const { installModuleEngine } = await load("core/sandbox/sandbox-engine.ts");
const { WasiEngine } = await load("main/sandbox/module-engine.ts");
const { addTestOptions } = await load("main/cli/test/test-flags.ts");
const { prepareTest } = await load("main/cli/test/test-subject.ts");
const { testInTurn } = await load("main/maelstrom/test-run.ts");

const engine: ModuleEngine = new WasiEngine({ entry: sourceUrl("main/sandbox/module-thread.ts") });
let fuel = 0;

const openMeasured: ModuleEngine["open"] = (module, options) => {
	const sandbox = engine.open(module, options);
	const call: typeof sandbox.call = (input) => {
		const result = sandbox.call(input);
		fuel += (result as { readonly fuel?: number }).fuel ?? 0;
		return result;
	};
	return { call, peek: (input) => sandbox.peek(input), close: () => sandbox.close() };
};

installModuleEngine(() => ({ open: openMeasured }));
const command = addTestOptions(new Command().argument("[file]")).parse(words, { from: "user" });
await testInTurn(prepareTest({ args: command.args, flags: command.opts() }).setup);
process.stdout.write(`${fuel}\n`);
