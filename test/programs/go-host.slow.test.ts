/** Go's runtime on the WebAssembly host: time, faults, crashes and limits. One module serves every test. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { packModule } from "../../src/main/sandbox/packed-module.ts";
import { ThreadsExecutor } from "../../src/main/threads/nodes/threads-executor.ts";
import { toWasmText } from "../../src/shared/program/wasm-text.ts";
import { buildGoProgram, goSkipReason } from "../support/programs/go.ts";
import { runPlan } from "../support/runs/lab-run.ts";
import { builtThreads } from "../support/threads/built-threads.ts";
import { type ProgramRunOptions, runProgram, withNode } from "./program-run.ts";

const main = `package main

import (
	"context"
	crand "crypto/rand"
	"log"
	"math/rand"
	"os"
	"os/signal"
	"sync"
	"time"
)

var kept [][]byte
var isSet bool

func recurse(depth int) int { return recurse(depth+1) + 1 }

func main() {
	node := NewNode()
	start := time.Now()
	if start.Year() > 2026 { select {} }
	on := func(name string, action func()) { node.Handle(name, func(Message) Body { action(); return nil }) }
	on("tick", func() {
		for range time.Tick(500 * time.Millisecond) {
			log.Println(time.Since(start).Milliseconds(), time.Now().UnixMilli()-start.UnixMilli())
		}
	})
	on("timeout", func() {
		ctx, cancel := context.WithTimeout(context.Background(), 250*time.Millisecond)
		defer cancel()
		<-ctx.Done()
	})
	on("random", func() {
		bytes := make([]byte, 8)
		crand.Read(bytes)
		log.Printf("%x\\n%d\\n%d", bytes, rand.Int63(), rand.New(rand.NewSource(start.UnixNano())).Int63())
	})
	on("collect", func() {
		live := map[int]*[4]int{}
		for key := 0; key < 400000; key++ {
			live[key%100000] = &[4]int{key}
		}
	})
	on("panic", func() { var counts map[int]int; counts[1]++ })
	on("late", func() { time.Sleep(time.Millisecond); panic("late") })
	on("unlock", func() { var mutex sync.Mutex; mutex.Unlock() })
	on("exit", func() { log.Fatal("no handler") })
	on("file", func() { if _, err := os.Create("node.db"); err != nil { panic(err) } })
	on("home", func() { if _, err := os.UserHomeDir(); err != nil { panic(err) } })
	on("log", func() {
		for _, path := range []string{"node.log", "/tmp/node.log"} {
			file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0666)
			if err != nil { panic(err) }
			log.New(file, "", 0).Println(path, file.Sync())
			file.Close()
		}
	})
	on("spin", func() { go func() { isSet = true }(); for !isSet {} })
	on("clock", func() { for time.Since(start) < time.Second {} })
	on("signal", func() { signal.Notify(make(chan os.Signal, 1), os.Interrupt) })
	on("hoard", func() { for { kept = append(kept, make([]byte, 1<<20)) } })
	on("recurse", func() { recurse(0) })
	node.Run()
}
`;

const lineOf = (type: string): number => main.split("\n").findIndex((line) => line.includes(`on("${type}"`)) + 1;

describe.skipIf(goSkipReason !== null)("a Go program", () => {
	let module = "";
	beforeAll(() => {
		const folder = mkdtempSync(join(tmpdir(), "quorate-go-"));
		module = toWasmText(packModule(readFileSync(buildGoProgram(folder, { main }))));
		return () => rmSync(folder, { recursive: true });
	}, 200_000);

	const runClient = (body: string, options: Omit<ProgramRunOptions, "files"> = {}) =>
		runProgram({ duration: "2s", ...options, files: { "node.wasm": module, "client.js": withNode(body) } });
	/** The request arrives at 10 ms. */
	const request = (type: string, options: Omit<ProgramRunOptions, "files"> = {}) =>
		runClient(`await node.call("n1", "${type}", {}, "1s");`, options);

	test("has tickers and timeouts in simulation time", () => {
		expect(request("tick").log("n1")).toEqual(["510 510", "1010 1010", "1510 1510"]);
		expect(request("timeout").list.of("messageSent", "n1")[0]?.atUs).toBe(260_000);
	});

	test("misses ticks during a pause, and sees steps and drift of its clock", () => {
		const paused = request("tick", { story: ["600ms pause n1", "1800ms resume n1"] });
		expect(paused.log("n1")).toEqual(["510 510", "1800 1800"]);
		const stepped = request("tick", { story: ["600ms clock n1 -5s"] });
		expect(stepped.log("n1")).toEqual(["510 510", "1010 -3990", "1510 -3490"]);
		const drifting = request("tick", { story: ["10ms drift n1 250000ppm"] });
		expect(drifting.list.of("logLine", "n1")[0]?.atUs).toBe(410_000);
	});

	test("draws other random numbers on each node and after a restart, and the same under both executors", async () => {
		const client = `for (;;) { for (const to of ["n1", "n2"]) await node.call(to, "random", {}, "1s"); await node.sleep(1000); }`;
		const run = runClient(client, {
			count: 2,
			story: ["300ms crash n1", "400ms restart n1"],
		});
		// Only n2 repeats a number: the one that it derives from the time of its start.
		expect([run.log().length, new Set(run.log()).size]).toEqual([12, 11]);
		const executor = new ThreadsExecutor({ files: builtThreads });
		expect(runPlan(run.plan, 1, { executor }).fingerprint).toContain(run.digest);
		await executor.closed;
	});

	test("has one digest under both executors through pauses and clock faults", async () => {
		const story = ["10ms drift n1 250000ppm", "600ms pause n1", "1200ms resume n1", "1300ms clock n1 -5s"];
		const run = request("tick", { story });
		const executor = new ThreadsExecutor({ files: builtThreads });
		expect(runPlan(run.plan, 1, { executor }).fingerprint).toContain(run.digest);
		await executor.closed;
	});

	test("writes its log files to the node's log", () => {
		expect(request("log").log("n1")).toEqual(["node.log <nil>", "/tmp/node.log <nil>"]);
	});

	test("may collect garbage with a large heap in one step", () => {
		const run = request("collect");
		expect([run.crashes, run.sent("n1").length]).toEqual([[], 1]);
	});

	test.each([
		["panic", "panic: assignment to entry in nil map"],
		["unlock", "fatal error: sync: unlock of unlocked mutex"],
		["file", expect.stringMatching(/^panic: open node.db.*no files/)],
		["home", expect.stringMatching(/HOME.*no environment variables/)],
	])("is blamed for %s at its line, in the step of the request", (type, message) => {
		const { error, list } = request(type);
		const context = expect.stringContaining(`while handling ${type} from c1`);
		expect(error).toMatchObject({ path: "main.go", line: lineOf(type), message, context });
		expect(list.of("nodeCrashed")[0]?.atUs).toBe(10_000);
	});

	test("is told of a deadlock", () => {
		const { error } = request("none", { story: ["100ms clock n1 +9000h", "200ms crash n1", "300ms restart n1"] });
		const message = "fatal error: all goroutines are asleep - deadlock!";
		expect(error).toMatchObject({ path: "main.go", message, context: "while starting" });
	});

	test("really sleeps for the millisecond that a panic skips", () => {
		const { error, list } = request("late");
		expect([error?.context, list.of("nodeCrashed")[0]?.atUs]).toEqual(["after a sleep or a timer", 11_000]);
	});

	test.each([
		["exit", /^the program exited with status 1. Its last line on stderr was: no handler$/],
		["spin", /checks a flag.*It was stopped in main\.main\.func/],
		["clock", /reads the clock again and again/],
		["signal", /signal\.Notify/],
		["hoard", /more than 128 MiB/],
		["recurse", /endless recursion/],
	])("is stopped and told why: %s", (type, message) => {
		expect(request(type).error?.message).toMatch(message);
	});
});
