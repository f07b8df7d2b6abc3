/** Entry point of the CLI. Thread: main. */
import { runCommandLine } from "./cli/program.ts";
import { installSandbox } from "./threads/install-sandbox.ts";

installSandbox();
void runCommandLine(process.argv.slice(2));
