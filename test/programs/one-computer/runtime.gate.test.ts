/** Where the runtime of Python processes cannot or must not do what CPython does on a laptop. */
import { describe, expect, test } from "vitest";
import { workersMax } from "../../../src/os/jobs/python/system-calls.ts";
import { changeBegun } from "../../../src/os/shell/fact-names.ts";
import { OneComputer } from "../../support/services/one-computer.ts";
import { python } from "../python-run.ts";

function runProgram(source: string, files: { readonly [path: string]: string } = {}) {
	const computer = new OneComputer();
	for (const [path, text] of Object.entries({ "main.py": source, ...files }))
		computer.run(`save ${path}`, python(text));
	const { answer, status = 0 } = computer.run("python main.py");
	expect(computer.problems).toEqual([]);
	return { computer, status, lines: answer.split("\n") };
}

describe("a missing feature", () => {
	test.each([
		["import threading; threading.Thread(target=print).start()", /no threads. Use multiprocessing.Pool/],
		["from concurrent.futures import *; ThreadPoolExecutor().submit(print)", /no threads/],
		["import multiprocessing.pool; multiprocessing.pool.ThreadPool()", /no threads/],
		["import asyncio; asyncio.run(asyncio.to_thread(print))", /no threads/],
		["from multiprocessing import Process; Process(target=print).start()", /single Process. Use .*Pool/],
		["from multiprocessing import Queue; Queue()", /there is no Queue. Pass data to a Pool/],
		["import multiprocessing; multiprocessing.get_context('spawn').Manager()", /there is no Manager/],
		["import subprocess; subprocess.run(['ls'])", /cannot start other programs here. Run them in the shell/],
		["import os; os.system('ls')", /cannot start other programs/],
		["import socket; socket.socket()", /no sockets and no Internet. Bring in a file/],
		["import numpy", /standard library and your own .py files, but no packages/],
		["from turtle import *", /turtle cannot open a window. Print the result/],
		["import tkinter as tk\nclass App(tk.Tk): pass\nApp()", /tkinter cannot open a window/],
		["import sqlite3; sqlite3.connect('a.db')", /no sqlite3. Keep your data in a file/],
		["import zoneinfo; zoneinfo.ZoneInfo('Europe/Oslo')", /no time zones. Use datetime.timezone/],
		["import queue; queue.Queue().get()", /waits for something that cannot happen/],
		["open('big.txt', 'w').write('x' * 2_000_000)", /at most 1,600 KB. Split the data/],
	])("%s says what to use instead", (source, message) => {
		const { lines, status } = runProgram(source);
		expect(lines.at(-1)).toMatch(message);
		expect(lines.join("\n")).not.toContain("<quorate>");
		expect(status).toBe(1);
	});

	test("does not stop a program that only imports it, or clears the screen", () => {
		const { lines } = runProgram(`
			import os, readline, socket, sqlite3, subprocess, threading, turtle
			from multiprocessing import Manager, Process, Queue
			from tkinter import messagebox, ttk
			os.system("cls" if os.name == "nt" else "clear")
			with threading.Lock():
			    print("fine")`);
		expect(lines).toEqual(["fine"]);
	});
});

describe("a file", () => {
	test("can be as large as the shell allows", () => {
		const { computer, status } = runProgram("open('big.txt', 'wb').write(bytes(1600 * 1024))");
		expect(status).toBe(0);
		expect(computer.type("ls -l big.txt")).toMatch(/^1638400 /);
		expect(computer.run("echo >> big.txt").state).toBe("refused");
	});

	test("that is flushed after each line is saved in few changes", () => {
		const { computer } = runProgram(`
			log = open("log.txt", "w")
			for number in range(300):
			    print(number, file=log, flush=True)`);
		expect(computer.type("wc -l log.txt")).toMatch(/^\s*300 /);
		expect(computer.facts.count(changeBegun)).toBeLessThan(5);
	});

	test("has the flushed lines while the program sleeps", () => {
		const computer = new OneComputer();
		const source = `
			import time
			log = open("log.txt", "w", buffering=1)
			log.write("one\\n")
			log.write("two\\n")
			time.sleep(1000)`;
		computer.run("save main.py", python(source));
		computer.run("python main.py &");
		computer.wait(10);
		expect(computer.type("cat log.txt")).toBe("one\ntwo");
	});
});

describe("a pool", () => {
	test("repeats no print and no change of the top level, or of an own module, in its workers", () => {
		const source = `
			import os, tools
			from multiprocessing import Pool
			print("top")
			os.mkdir("out")
			log = open("out/log.txt", "w")
			log.write("header\\n")
			log.flush()
			def work(n):
			    log.write(f"call {n}\\n")
			    return tools.double(n)
			if __name__ == "__main__":
			    import late
			    with Pool(3) as pool:
			        print(pool.map(work, range(3)), pool.map(late.negate, [1]))`;
		const { computer, lines } = runProgram(source, {
			"tools.py": "print('tools')\ndef double(n): return 2 * n",
			"late.py": "print('late')\ndef negate(n): return -n",
		});
		expect(lines).toEqual(["tools", "top", "late", "[0, 2, 4] [-1]"]);
		expect(computer.type("cat out/log.txt").split("\n").sort()).toEqual(["call 0", "call 1", "call 2", "header"]);
	});

	test.each(["multiprocessing.Pool(2)", "concurrent.futures.ProcessPoolExecutor(2)"])(
		"%s without a guard gets one short message",
		(pool) => {
			const { lines, status } = runProgram(`
				import concurrent.futures, multiprocessing
				print(list(${pool}.map(abs, [1, 2])))`);
			expect(lines.filter((line) => line.startsWith("Traceback"))).toHaveLength(1);
			expect(lines.at(-1)).toMatch(/^RuntimeError: .* under: if __name__ == "__main__":$/);
			expect(status).toBe(1);
		},
	);

	test.each([
		["sys.exit(3)", /terminated abruptly/],
		["bytes(200_000_000)", /terminated abruptly/],
		["Pool(2)", /A worker cannot start a pool of its own/],
	])("ends with an error if a worker runs %s", (statement, message) => {
		const { lines, status } = runProgram(`
			import sys
			from multiprocessing import Pool
			def work(n):
			    ${statement}
			if __name__ == "__main__":
			    Pool(2).map(work, range(2))`);
		expect(lines.at(-1)).toMatch(message);
		expect(status).toBe(1);
	});

	test("runs as many calls at once as it has workers, and each worker's initializer prints once", () => {
		const { lines } = runProgram(`
			import time
			from multiprocessing import Pool
			def work(n):
			    start = time.time()
			    time.sleep(3)
			    return start, time.time()
			if __name__ == "__main__":
			    with Pool(3, print, ["ready"]) as pool:
			        results = []
			        for n in range(8):
			            results.append(pool.apply_async(work, [n]))
			            time.sleep(0.1)
			        spans = [result.get() for result in results]
			    print(max(sum(start <= time < end for start, end in spans) for time, _ in spans))`);
		expect(lines).toEqual(["ready", "ready", "ready", "3"]);
	});

	test("delivers each result when it is ready, after the call's output", () => {
		const { lines } = runProgram(`
			import time
			from multiprocessing import Pool
			def work(n):
			    time.sleep(2)
			    print("call", n)
			    return n
			if __name__ == "__main__":
			    for n in Pool(1).imap(work, range(3)):
			        print("result", n)`);
		expect(lines).toEqual([0, 1, 2].flatMap((number) => [`call ${number}`, `result ${number}`]));
	});

	test("takes from an endless iterator only as much as the program reads", () => {
		const { lines } = runProgram(`
			import itertools
			from multiprocessing import Pool
			if __name__ == "__main__":
			    with Pool(2) as pool:
			        print(next(n for n in pool.imap(abs, itertools.count()) if n > 10_050))`);
		expect(lines).toEqual(["10051"]);
	});

	test("does not count the start of its workers against a timeout", () => {
		const { lines } = runProgram(`
			from multiprocessing import Pool
			if __name__ == "__main__":
			    print(Pool(1).apply_async(abs, [-1]).get(timeout=0.3))`);
		expect(lines).toEqual(["1"]);
	});

	test("ends a worker whose remaining calls are cancelled", () => {
		const { lines } = runProgram(`
			import time
			from concurrent.futures import ProcessPoolExecutor
			if __name__ == "__main__":
			    start = time.time()
			    executor = ProcessPoolExecutor(1)
			    futures = [executor.submit(time.sleep, 5) for _ in range(100)]
			    futures[0].result()
			    executor.shutdown(cancel_futures=True)
			    print(sum(future.cancelled() for future in futures), time.time() - start < 20)`);
		expect(lines).toEqual(["98 True"]);
	});

	test("has no more workers than the system allows", () => {
		const { lines } = runProgram("import multiprocessing\nprint(multiprocessing.Pool(1000))");
		expect(lines).toEqual([`<multiprocessing.pool.Pool state=RUN pool_size=${workersMax}>`]);
	});
});
