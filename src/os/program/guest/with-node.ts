/** Entry of the runtime for programs that use Node's modules or globals. */
import { host } from "./host.ts";
import { installNodeGlobals, loadBuiltin } from "./node/builtins.ts";
import { runTicks } from "./node/next-tick.ts";
import { stdin } from "./node/streams.ts";
import { installRuntime } from "./runtime.ts";

installRuntime({ loadBuiltin, receiveLine: (line) => stdin.push(`${line}\n`), runTicks });
installNodeGlobals();
host.onIdle = runTicks;
