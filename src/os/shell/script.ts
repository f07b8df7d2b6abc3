/** Types the lines that a lab has given a shell. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import type { StoreClient } from "../database/store-client.ts";
import type { ShellConfig } from "./config.ts";

export const autoTimer = "shell.typing";

export function* typeScript(
	ctx: NodeContext,
	{ endless, pauseUs, lines = [], routine = lines }: ShellConfig,
	store: StoreClient | null,
	ask: (line: string) => Task<string>,
): Task {
	function* type(script: readonly string[]): Task {
		for (const line of script) {
			yield* ctx.sleep(pauseUs, autoTimer);
			ctx.log(`> ${line}\n${yield* ask(line)}`);
		}
	}
	if (endless && store !== null) yield* store.waitForLeader();
	yield* type(lines);
	while (endless && routine.length > 0) yield* type(routine);
}
