/** Entry point of the CLI. Thread: main. */
import { runCommandLine } from "./cli/program.ts";

void runCommandLine(process.argv.slice(2));
