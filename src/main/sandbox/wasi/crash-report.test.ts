import { expect, test } from "vitest";
import { CrashReport } from "./crash-report.ts";

function describeStderr(text: string) {
	const report = new CrashReport();
	for (const line of text.split("\n")) report.add(line);
	return report.describe("it ended");
}

test("a Go panic has the program's own frames of the first goroutine", () => {
	const { message, stack } = describeStderr(`got a message
panic: no such key

goroutine 7 [running]:
panic({0x1, 0x2})
	/usr/lib/go/src/runtime/panic.go:785 +0x1
encoding/json.Marshal({0x1})
	/usr/lib/go/src/encoding/json/encode.go:10 +0x1
gossip/store.(*Log).Get(0x1, {0x2, 0x3})
	C:/Users/Ada Lovelace/gossip/store/log.go:31 +0x2
github.com/google/uuid.Must(...)
	/home/ada/go/pkg/mod/github.com/google/uuid@v1.6.0/uuid.go:5
main.main.func1({0x1})
	/home/ada/gossip/main.go:12 +0x3
created by github.com/jepsen-io/maelstrom/demo/go.(*Node).Run in goroutine 1
	/home/ada/maelstrom/node.go:100 +0x4

goroutine 1 [IO wait]:
main.main()
	/home/ada/gossip/main.go:40 +0x5`);
	expect([message, stack]).toEqual(["panic: no such key", "    at log.go:31\n    at main.go:12"]);
});

test.each([
	"thread 'main' panicked at 'no such key', src/main.rs:9:5\nnote: run with RUST_BACKTRACE=1",
	"thread 'main' panicked at src/main.rs:9:5:\nno such key\nnote: run with RUST_BACKTRACE=1",
	"thread 'main' (1) panicked at src/main.rs:9:5:\nno such key",
])("a Rust panic has its message and line (%#)", (text) => {
	expect(describeStderr(text)).toMatchObject({ message: "panic: no such key", stack: "    at main.rs:9" });
});

test("Rust's panic for a thread names the way that works, and no line of the standard library", () => {
	const { message, stack } = describeStderr(
		"thread 'main' panicked at /usr/src/rustc-1.85.0/library/std/src/thread/mod.rs:729:29:\nfailed to spawn thread: Error { kind: Unsupported }",
	);
	expect(message).toMatch(/only one thread.*one loop/);
	expect(stack).toBe("");
});

test("without a report, the last line is quoted without Go's date", () => {
	expect(describeStderr("a\n2026/01/01 00:00:03 no handler\n").message).toBe(
		"it ended. Its last line on stderr was: no handler",
	);
});

test.each([
	["panic: $HOME is not defined", "no environment variables"],
	["Error: NotPresent", "no environment variables"],
	["panic: seek wal.log: Illegal seek", "no files"],
	['Error: Os { code: 8, kind: Uncategorized, message: "Bad file descriptor" }', "no files"],
	['Error: Error { kind: Unsupported, message: "operation not supported on this platform" }', "sockets"],
])("%s is explained by what the sandbox lacks", (text, explanation) => {
	expect(describeStderr(text).message).toContain(explanation);
});
