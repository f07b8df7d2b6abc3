import { expect, test } from "vitest";
import { runModuleSteps } from "../../../../test/support/programs/module-steps.ts";
import { buildModule } from "../../../../test/support/programs/wasm-builder.ts";

function messageOfLoop({ caller, callee }: { caller: string; callee: string }): string | undefined {
	const functions = { _start: `call $${caller}`, [caller]: `call $${callee}`, [callee]: "loop br 0 end" };
	return runModuleSteps(buildModule({ functions }), { limits: { loadFuel: 1_000 } }).steps[0]?.stop?.message;
}

test.each([
	["main.__server_.run", "runtime.mallocgc", "main.(*server).run"],
	["gossip_internal.retry.func1", "encoding_json.Marshal", "gossip_internal.retry.func1"],
	["main.main", "github.com_jepsen_io_maelstrom_demo_go.__Node_.SyncRPC", "main.main"],
	["main.main", "type_.eq.main.entry", "main.main"],
	["node::main", "_RNvCs1_4core5write.llvm.67", "node::main"],
	["_ZN4node4spin17h3daaa86c2fe128e0E", "_ZN4core3fmt5write17h3daaa86c2fe128e0E", "node::spin"],
])("a limit names the program's %s, not the library's %s", (caller, callee, shown) => {
	expect(messageOfLoop({ caller, callee })).toContain(`It was stopped in ${shown}.`);
});

test("a Rust channel that spins is blamed on the missing threads, not on a loop", () => {
	const callee = "_ZN3std4sync4mpmc7context7Context4with17h453d105fe37c7209E";
	expect(messageOfLoop({ caller: "main", callee })).toMatch(/^The program waits on a channel.*only one thread/);
});
